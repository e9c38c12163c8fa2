package io.e3fx.app.cluster.auth;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.cluster.auth.AccountSelection.DisabledReason;
import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Role;
import io.e3fx.icons.Icon;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** A list of a cluster's users or roles, with the permissions and actions of the selected one. */
final class AccountsView extends BorderPane {

    /** A user with the names of its roles, or a role with the names of its users. */
    private record Entry(String name, List<String> related) {}

    private static final String V2_GUEST_ROLE = "guest";

    private final Page page;
    private final Controls ui;
    private final Poll<Accounts> poll;
    private final Optional<String> currentUser;
    private final BiConsumer<Action, AccountSelection> start;
    private final Map<Action, Button> buttons = new EnumMap<>(Action.class);
    private final ToggleButton users;
    private final ToggleButton roles;
    private final TextField filter;
    private final Table<Entry> list;
    private final Table<Line> permissions;
    private final Label state = Nodes.label("", "remark");
    private final Label title = Nodes.label("", "page-title");
    private final Label related = Nodes.label("", "remark");
    private final Label note;
    private Optional<PathFilter> path = Optional.empty();

    AccountsView(
            Page page, AccountsPoll updates, Optional<String> currentUser, BiConsumer<Action, AccountSelection> start) {
        this.page = page;
        poll = updates.poll();
        this.currentUser = currentUser;
        this.start = start;
        ui = page.controls("accounts");
        users = ui.named("users", new ToggleButton(), Styles.SMALL);
        roles = ui.named("roles", new ToggleButton(), Styles.SMALL);
        filter = ui.filter("filter");
        note = ui.label("remark", "remark", "page-note");
        list = ui.<Entry>table("list", "users")
                .identifiedBy(Entry::name)
                .column("user", 130, Entry::name, (cell, _) -> cell.setGraphic(icon().view()))
                .column("access", 200, this::pathAccess);
        list.getStyleClass().addAll(Tweaks.NO_HEADER, "master-list");
        permissions = ui.<Line>table("granted", "granted")
                .column("keys", 320, line -> PermissionTexts.keys(line, ui.texts()))
                .column("access", 220, this::access)
                .column("role", 160, line -> line.role().name(), this::linkRole);
        Nodes.onKey(
                permissions,
                KeyCode.ENTER,
                () -> permissions
                        .selected()
                        .ifPresent(line -> select(roles, line.role().name())));
        setTop(new PageHeader(
                page.text("page.access"),
                state,
                button(Action.ADD_USER, Icon.ADD, Styles.ACCENT),
                button(Action.ADD_ROLE, Icon.ADD),
                button(Action.ENABLE, Icon.START),
                button(Action.DISABLE, Icon.STOP),
                button(Action.SIGN_IN, Icon.CONNECT)));
        VBox master = Nodes.column(
                "master", Nodes.row("panel-head", Nodes.segmented(users, roles), Nodes.grow(filter)), Nodes.grow(list));
        setCenter(Nodes.masterDetail(master, details(), 0.3));
        Node manual = Nodes.row(
                "task-line",
                Nodes.truncating(Nodes.label(ui.text("manual"), "remark")),
                Nodes.unshrinkable(ui.button("refresh", Icon.REFRESH, poll::refresh)));
        setBottom(new VBox(note, Nodes.shownWhen(manual, updates.manual())));

        poll.activeProperty().bind(Nodes.onScreen(this));
        Subscriptions scope = page.scope();
        scope.onChange(this::showList, poll.valueProperty(), roles.selectedProperty(), filter.textProperty());
        scope.onChange(this::showDetails, list.selectedProperty());
        scope.onChange(
                this::showActions,
                permissions.selectedProperty(),
                poll.failureProperty(),
                page.cluster().stopped(),
                page.availability().denial(Need.SIGN_IN),
                page.availability().denial(Need.ACCOUNTS));
    }

    /** Starts the action, unless it is disabled. */
    void run(Action action) {
        if (selection().disabledReason(action).isEmpty()) {
            start.accept(action, selection());
        }
    }

    /** Selects the user or role if the action has created it. */
    void showCreated(Action action, String name) {
        if (action == Action.ADD_USER || action == Action.ADD_ROLE) {
            select(action == Action.ADD_USER ? users : roles, name);
        }
    }

    private void select(ToggleButton kind, String name) {
        filter.clear();
        kind.setSelected(true);
        list.select(name);
    }

    private VBox details() {
        Node actions = Nodes.flow(
                button(Action.SET_PASSWORD, Icon.KEY),
                button(Action.SET_ROLES, Icon.EDIT),
                button(Action.REMOVE_USER, Icon.DELETE),
                button(Action.GRANT, Icon.ADD),
                button(Action.REVOKE, Icon.REVERT),
                button(Action.REMOVE_ROLE, Icon.DELETE));
        VBox details = new VBox(Nodes.column("panel-head", title, related, actions), Nodes.grow(permissions));
        details.visibleProperty().bind(list.selectedProperty().map(Optional::isPresent));
        return details;
    }

    private Button button(Action action, Icon icon, String... styleClasses) {
        return buttons.computeIfAbsent(action, _ -> ui.button(action.name(), icon, () -> run(action), styleClasses));
    }

    private Icon icon() {
        return roles.isSelected() ? Icon.KEY : Icon.USERS;
    }

    private Accounts accounts() {
        return poll.valueProperty().get().orElse(Accounts.UNKNOWN);
    }

    private AccountSelection selection() {
        return new AccountSelection(
                poll.valueProperty().get(),
                currentUser,
                page.availability().isDenied(Need.MAINTAIN),
                list.selected()
                        .filter(_ -> !roles.isSelected())
                        .map(Entry::name)
                        .flatMap(accounts()::user),
                list.selected()
                        .filter(_ -> roles.isSelected())
                        .map(entry -> permissions.selected().orElse(new Line(role(entry.name()), Optional.empty()))));
    }

    /**
     * Returns the named role. A user can have a role that is missing from the list of roles; for such a name, returns a
     * role without permissions.
     */
    private Role role(String name) {
        return accounts().role(name).orElse(new Role(name, List.of()));
    }

    private String access(Line line) {
        if (path.filter(one -> one.matches(line)).isPresent() && !line.isRoot()) {
            return path.get().describe(List.of(line), ui.texts());
        }
        return line.isRoot() || accounts().role(line.role().name()).isPresent()
                ? PermissionTexts.access(line, ui.texts())
                : ui.text("granted.unknown");
    }

    private String pathAccess(Entry entry) {
        return path.map(one -> one.describe(lines(entry), ui.texts())).orElse("");
    }

    /** Returns the permissions of a user or a role. If the filter is a path, returns only those that concern it. */
    private List<Line> lines(Entry entry) {
        return lines(roles.isSelected() ? List.of(entry.name()) : entry.related());
    }

    private List<Line> lines(List<String> roleNames) {
        return roleNames.stream()
                .map(this::role)
                .flatMap(Line::of)
                .filter(line -> path.isEmpty() || path.get().matches(line))
                .toList();
    }

    private void linkRole(Labeled cell, Line line) {
        Hyperlink link = new Hyperlink(line.role().name());
        link.setMnemonicParsing(false);
        link.setFocusTraversable(false);
        link.setOnAction(_ -> select(roles, line.role().name()));
        cell.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        cell.setGraphic(link);
    }

    private void showList() {
        AccountSelection now = selection();
        String kind = roles.isSelected() ? "roles" : "users";
        String wanted = filter.getText().strip().toLowerCase(Locale.ROOT);
        Stream<Entry> all = roles.isSelected()
                ? accounts().roles().stream().map(role -> new Entry(role.name(), now.usersOf(role.name())))
                : accounts().users().stream().map(user -> new Entry(user.name(), user.roles()));
        path = PathFilter.of(filter.getText(), page.session().access());
        list.setRows(all.filter(entry -> entry.name().toLowerCase(Locale.ROOT).contains(wanted)
                        || (path.isPresent() && !lines(entry).isEmpty()))
                .toList());
        list.getColumns().getLast().setVisible(path.isPresent());
        list.redraw();
        list.setAccessibleText(ui.text(kind));
        String none = wanted.isEmpty() ? kind + ".none" : "noMatch";
        if (accounts().scope() != Accounts.Scope.ALL) {
            none = "granted.unknown";
        }
        list.empty().display(icon(), "", now.accounts().isPresent() ? ui.text(none) : "");
        list.ensureSelection();
        showDetails();
    }

    private void showDetails() {
        list.selected().ifPresent(entry -> {
            String kind = roles.isSelected() ? "role" : "user";
            title.setText(ui.text(kind + ".title", entry.name()));
            related.setText(ui.text(kind + ".related", entry.related().size(), String.join(", ", entry.related())));
            // Show a role's users only if the logged-in user can list all accounts, which requires the root role.
            Nodes.show(related, !roles.isSelected() || accounts().scope() == Accounts.Scope.ALL);
            permissions.setRows(lines(entry));
            permissions.redraw();
            permissions.getColumns().getLast().setVisible(!roles.isSelected());
            permissions.empty().display(Icon.KEY, "", ui.text(path.isPresent() ? "path.nothing" : "may.nothing"));
        });
        showActions();
    }

    private void showActions() {
        AccountSelection now = selection();

        boolean isLive = !page.session().isSnapshot();
        buttons.forEach((action, button) -> {
            button.setDisable(page.availability().isDenied(action == Action.SIGN_IN ? Need.SIGN_IN : Need.ACCOUNTS)
                    || now.disabledReason(action).isPresent());
            Nodes.show(button, isLive && applies(action));
        });
        String enabled = currentUser.map(this::signedInAs).orElse(ui.text("on"));
        // Only a cluster with authentication denies a read.
        boolean isDenied = poll.failureProperty()
                .get()
                .filter(cause -> cause.needsLogin() || cause.is(EtcdException.Reason.PERMISSION_DENIED))
                .isPresent();
        state.setText(now.accounts()
                .filter(read -> read.isEnabled() || !isDenied)
                .map(read -> read.isEnabled() ? enabled : ui.text(read.requiresV3Root() ? "v3Root" : "off"))
                .orElse(poll.failureProperty().get().isPresent() ? "" : page.text("tree.loading")));
        Stream<String> obstacles = Stream.of(Action.values())
                .flatMap(action -> now.disabledReason(action).stream())
                .distinct()
                .filter(one -> one != DisabledReason.UNREAD && one != DisabledReason.NO_SELECTION)
                .map(one -> ui.text("obstacle." + one));
        String failure = poll.failureProperty().get().map(page::describe).orElse("");
        note.setText(ui.texts().join(failure, pathNote(), ui.texts().join(obstacles)));
    }

    /** Says who may have access to the filter's path without being listed. */
    private String pathNote() {
        if (path.isEmpty() || poll.valueProperty().get().isEmpty()) {
            return "";
        }
        if (!accounts().isEnabled()) {
            return accounts().requiresV3Root() ? "" : ui.text("path.off");
        }
        if (accounts().scope() != Accounts.Scope.ALL) {
            return ui.text("path.hidden");
        }
        List<Line> guest = path.get().hasDirectories() ? lines(List.of(V2_GUEST_ROLE)) : List.of();
        return guest.isEmpty() ? "" : ui.text("path.guest", path.get().describe(guest, ui.texts()));
    }

    private String signedInAs(String user) {
        if (page.session().access().certificateUser().isEmpty()) {
            return ui.text("on.as", user);
        }
        return ui.text(accounts().user(user).isPresent() ? "on.certificate" : "on.unconfirmed", user);
    }

    private boolean applies(Action action) {
        return switch (action) {
            case ADD_USER, ADD_ROLE -> true;
            case ENABLE -> !accounts().isEnabled();
            case DISABLE, SIGN_IN -> accounts().isEnabled();
            case SET_PASSWORD, SET_ROLES, REMOVE_USER -> !roles.isSelected();
            case GRANT, REVOKE, REMOVE_ROLE -> roles.isSelected();
        };
    }
}
