package io.e3fx.app.cluster.auth;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.cluster.auth.AccountSelection.DisabledReason;
import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Columns;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.User;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Tables of a cluster's users and roles, with the buttons that change them. */
final class AccountsView extends BorderPane implements AutoCloseable {

    private static final double GRANTS_SHARE = 0.3;

    private final AccountsViewModel model;
    private final Texts texts;
    private final FailureMessages failureMessages;
    private final Consumer<Action> openDialog;
    private final Map<Action, Button> buttons = new EnumMap<>(Action.class);
    private final TableView<User> users = new TableView<>();
    private final TableView<Line> roles = new TableView<>();
    private final Label state = Nodes.label("", "remark");
    private final ListView<String> granted = new ListView<>();
    private final Label grantedTitle = Nodes.label("", "side-title");
    private final Label noGrants = Nodes.label("", "remark");
    private final Label note = Nodes.label("", "remark");
    private final Subscriptions subscriptions = new Subscriptions();
    private boolean isShowing;

    /**
     * Creates the view. The model polls users and roles while the view is in a scene.
     *
     * @param openDialog opens the dialog for an action
     */
    AccountsView(AccountsViewModel model, Texts texts, FailureMessages failureMessages, Consumer<Action> openDialog) {
        this.model = model;
        this.texts = texts;
        this.failureMessages = failureMessages;
        this.openDialog = openDialog;
        getStyleClass().add("accounts");
        state.setId("accounts-state");
        note.setId("accounts-remark");
        note.setWrapText(true);
        buildUsers();
        buildRoles();
        BorderPane left = half(
                "accounts.users", users, Action.ADD_USER, Action.SET_PASSWORD, Action.SET_ROLES, Action.REMOVE_USER);
        left.setBottom(grants());
        SplitPane split = new SplitPane(
                left, half("accounts.roles", roles, Action.ADD_ROLE, Action.GRANT, Action.REVOKE, Action.REMOVE_ROLE));
        split.setDividerPositions(0.45);
        setTop(new PageHeader(
                texts.get("page.access"),
                state,
                button(Action.ENABLE),
                button(Action.DISABLE),
                button(Action.SIGN_IN)));
        setCenter(split);
        setBottom(note);
        subscriptions.add(sceneProperty().subscribe(scene -> model.watch(scene != null)));
        subscriptions.add(model.selectionProperty().subscribe(this::show));
        subscriptions.add(model.problemProperty()
                .subscribe(_ -> showNote(model.selectionProperty().get())));
    }

    @Override
    public void close() {
        subscriptions.close();
        model.close();
    }

    private BorderPane half(String title, Node table, Action... actions) {
        FlowPane bar = new FlowPane(Stream.of(actions).map(this::button).toArray(Node[]::new));
        bar.getStyleClass().add("panel-actions");
        VBox head = new VBox(Nodes.label(texts.get(title), "section-title"), bar);
        head.getStyleClass().add("panel-head");
        BorderPane half = new BorderPane();
        half.setTop(head);
        half.setCenter(table);
        half.setMinHeight(0);
        return half;
    }

    private VBox grants() {
        granted.setId("accounts-granted");
        granted.accessibleTextProperty().bind(grantedTitle.textProperty());
        granted.setPlaceholder(noGrants);
        VBox box = new VBox(grantedTitle, granted);
        box.getStyleClass().add("accounts-grants");
        box.prefHeightProperty().bind(heightProperty().multiply(GRANTS_SHARE));
        return box;
    }

    private void showGrants(AccountSelection now) {
        grantedTitle.setText(now.user()
                .map(user -> texts.get("accounts.granted.of", user.name()))
                .orElseGet(() -> texts.get("accounts.granted")));
        noGrants.setText(texts.get(now.user().isPresent() ? "accounts.granted.none" : "accounts.granted.select"));
        List<String> lines = now.user()
                .map(user -> PermissionTexts.of(user, now.accounts().orElse(Accounts.UNKNOWN), texts))
                .orElse(List.of());
        if (!lines.equals(granted.getItems())) {
            granted.getItems().setAll(lines);
        }
    }

    private Button button(Action action) {
        Button button = Nodes.button(
                icon(action), texts.get("accounts." + action), () -> openDialog.accept(action), Styles.SMALL);
        button.setId("accounts-" + action);
        button.setMinWidth(USE_PREF_SIZE);
        buttons.put(action, button);
        return button;
    }

    private static Icon icon(Action action) {
        return switch (action) {
            case ENABLE -> Icon.START;
            case DISABLE -> Icon.STOP;
            case SIGN_IN -> Icon.CONNECT;
            case ADD_USER, ADD_ROLE, GRANT -> Icon.ADD;
            case SET_PASSWORD -> Icon.KEY;
            case SET_ROLES -> Icon.EDIT;
            case REVOKE -> Icon.REVERT;
            case REMOVE_USER, REMOVE_ROLE -> Icon.DELETE;
        };
    }

    private void buildUsers() {
        build(users, "users");
        users.getColumns().add(column("user", 140, User::name));
        users.getColumns().add(column("roles", 220, user -> String.join(", ", user.roles())));
        users.getSelectionModel().selectedItemProperty().subscribe(user -> {
            if (!isShowing && user != null) {
                model.select(user);
            }
        });
    }

    private void buildRoles() {
        build(roles, "roles");
        roles.getColumns().add(column("role", 120, line -> line.role().name()));
        roles.getColumns().add(column("access", 140, line -> PermissionTexts.access(line, texts)));
        roles.getColumns().add(column("keys", 260, line -> PermissionTexts.keys(line, texts)));
        roles.getSelectionModel().selectedItemProperty().subscribe(line -> {
            if (!isShowing && line != null) {
                model.select(line);
            }
        });
    }

    private <T> void build(TableView<T> table, String name) {
        table.setId("accounts-" + name);
        table.setAccessibleText(texts.get("accounts." + name));
        table.setMinHeight(0);
        table.getStyleClass().add(Styles.DENSE);
        table.setPlaceholder(Nodes.label("", "remark"));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    }

    private <T> TableColumn<T, String> column(String name, double width, Function<T, String> text) {
        return Columns.text(texts.get("accounts.column." + name), width, text);
    }

    /** Removes all commands, for the users and roles of a snapshot. */
    void hideCommands() {
        buttons.values().forEach(button -> Nodes.show(button, false));
        buttons.clear();
    }

    private void show(AccountSelection now) {
        isShowing = true;
        show(users, now.accounts().map(Accounts::users), now.user());
        show(roles, now.accounts().map(AccountsViewModel::lines), now.line());
        isShowing = false;
        showGrants(now);
        boolean isOn = now.accounts().filter(Accounts::isEnabled).isPresent();
        buttons.forEach((action, button) -> {
            button.setDisable(now.disabledReason(action).isPresent());
            boolean isForOn = action == Action.DISABLE || action == Action.SIGN_IN;
            Nodes.show(button, isOn ? action != Action.ENABLE : !isForOn);
        });
        state.setText(
                now.accounts().isEmpty()
                        ? texts.get("tree.loading")
                        : isOn
                                ? now.currentUser()
                                        .map(user -> texts.get("accounts.on.as", user))
                                        .orElse(texts.get("accounts.on"))
                                : texts.get("accounts.off"));
        showNote(now);
    }

    private <T> void show(TableView<T> table, Optional<List<T>> items, Optional<T> selected) {
        List<T> shown = items.orElse(List.of());
        if (!shown.equals(table.getItems())) {
            table.getItems().setAll(shown);
        }
        if (!Optional.ofNullable(table.getSelectionModel().getSelectedItem()).equals(selected)) {
            table.getSelectionModel().clearSelection();
            selected.ifPresent(table.getSelectionModel()::select);
        }
        ((Label) table.getPlaceholder()).setText(items.isPresent() ? texts.get("accounts.nobody") : "");
    }

    /** Explains why actions are unavailable, unless the reason is just an empty selection. */
    private void showNote(AccountSelection now) {
        List<String> messages = new ArrayList<>();
        model.problemProperty().get().map(failureMessages).ifPresent(messages::add);
        Stream.of(Action.values())
                .flatMap(action -> now.disabledReason(action).stream())
                .distinct()
                .filter(one -> one != DisabledReason.UNREAD && one != DisabledReason.NO_SELECTION)
                .map(one -> texts.get("accounts.obstacle." + one))
                .forEach(messages::add);
        note.setText(texts.join(messages.stream()));
        Nodes.show(note, !messages.isEmpty());
    }
}
