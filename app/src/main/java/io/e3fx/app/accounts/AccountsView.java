package io.e3fx.app.accounts;

import atlantafx.base.theme.Styles;
import io.e3fx.app.accounts.AccountSelection.Action;
import io.e3fx.app.accounts.AccountSelection.Line;
import io.e3fx.app.accounts.AccountSelection.Obstacle;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Subscriptions;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.session.ProblemTexts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Permission;
import io.e3fx.launcher.client.Permission.Keys;
import io.e3fx.launcher.client.User;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;

/** The users of a cluster with their roles, the roles with what they allow, and what can be done with them. */
final class AccountsView extends BorderPane implements AutoCloseable {

    private final AccountsViewModel model;
    private final Texts texts;
    private final ProblemTexts sentences;
    private final Consumer<Action> ask;
    private final Map<Action, Button> buttons = new EnumMap<>(Action.class);
    private final TableView<User> users = new TableView<>();
    private final TableView<Line> roles = new TableView<>();
    private final Label state = Nodes.label("", "accounts-state");
    private final Label remark = Nodes.label("", "remark");
    private final Subscriptions subscriptions = new Subscriptions();
    private boolean isShowing;

    /**
     * Shows the model, which reads users and roles while this is in a window.
     *
     * @param ask asks a person what is needed to do this
     */
    AccountsView(AccountsViewModel model, Texts texts, ProblemTexts sentences, Consumer<Action> ask) {
        this.model = model;
        this.texts = texts;
        this.sentences = sentences;
        this.ask = ask;
        getStyleClass().add("accounts");
        state.setId("accounts-state");
        remark.setId("accounts-remark");
        remark.setWrapText(true);
        buildUsers();
        buildRoles();
        SplitPane split = new SplitPane(
                half(users, Action.ADD_USER, Action.SET_PASSWORD, Action.SET_ROLES, Action.REMOVE_USER),
                half(roles, Action.ADD_ROLE, Action.ALLOW, Action.FORBID, Action.REMOVE_ROLE));
        setMinHeight(0);
        split.setMinHeight(0);
        setTop(bar(state, Nodes.spacer(), button(Action.ENABLE), button(Action.DISABLE), button(Action.SIGN_IN)));
        setCenter(split);
        setBottom(remark);
        subscriptions.add(sceneProperty().subscribe(scene -> model.watch(scene != null)));
        subscriptions.add(model.chosenProperty().subscribe(this::show));
        subscriptions.add(model.problemProperty()
                .subscribe(_ -> showRemark(model.chosenProperty().get())));
    }

    @Override
    public void close() {
        subscriptions.close();
        model.close();
    }

    private BorderPane half(Node table, Action... actions) {
        BorderPane half = new BorderPane(table);
        half.setTop(bar(Stream.of(actions).map(this::button).toArray(Node[]::new)));
        half.setMinHeight(0);
        return half;
    }

    private static HBox bar(Node... parts) {
        HBox bar = new HBox(parts);
        bar.setAlignment(Pos.CENTER_LEFT);
        bar.getStyleClass().add("tool-head");
        return bar;
    }

    private Button button(Action action) {
        Button button = Nodes.button(icon(action), texts.get("accounts." + action), () -> ask.accept(action));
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
            case ADD_USER, ADD_ROLE, ALLOW -> Icon.ADD;
            case SET_PASSWORD -> Icon.KEY;
            case SET_ROLES -> Icon.EDIT;
            case FORBID -> Icon.REVERT;
            case REMOVE_USER, REMOVE_ROLE -> Icon.DELETE;
        };
    }

    private void buildUsers() {
        build(users, "users");
        users.getColumns().add(column("user", 140, User::name));
        users.getColumns().add(column("roles", 220, user -> String.join(", ", user.roles())));
        users.getSelectionModel().selectedItemProperty().subscribe(user -> {
            if (!isShowing && user != null) {
                model.choose(user);
            }
        });
    }

    private void buildRoles() {
        build(roles, "roles");
        roles.getColumns().add(column("role", 120, line -> line.role().name()));
        roles.getColumns()
                .add(column(
                        "access",
                        130,
                        line -> line.permission()
                                .map(one -> texts.get("accounts.may." + one.access()))
                                .orElse(texts.get("accounts.may.nothing"))));
        roles.getColumns()
                .add(column(
                        "keys",
                        200,
                        line -> line.permission()
                                .map(one -> words(one.keys(), texts))
                                .orElse("")));
        roles.getSelectionModel().selectedItemProperty().subscribe(line -> {
            if (!isShowing && line != null) {
                model.choose(line);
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
        TableColumn<T, String> column = new TableColumn<>(texts.get("accounts.column." + name));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> new ReadOnlyStringWrapper(text.apply(row.getValue())));
        return column;
    }

    /** What is allowed, in a line. */
    static String words(Permission permission, Texts texts) {
        return texts.get("accounts.may." + permission.access()) + ": " + words(permission.keys(), texts);
    }

    private static String words(Keys keys, Texts texts) {
        return switch (keys) {
            case Keys.Key(Bytes name) -> name.toString();
            case Keys.Prefix(Bytes start) when start.isEmpty() -> texts.get("accounts.keys.all");
            case Keys.Prefix(Bytes start) -> texts.get("accounts.keys.PREFIX.words", start);
            case Keys.Range(Bytes first, Bytes end) when end.isEmpty() -> texts.get("accounts.keys.from", first);
            case Keys.Range(Bytes first, Bytes end) -> texts.get("accounts.keys.RANGE.words", first, end);
        };
    }

    private void show(AccountSelection now) {
        isShowing = true;
        show(users, now.accounts().map(Accounts::users), now.user());
        show(roles, now.accounts().map(AccountsViewModel::lines), now.line());
        isShowing = false;
        boolean isOn = now.accounts().filter(Accounts::isOn).isPresent();
        buttons.forEach((action, button) -> {
            button.setDisable(now.obstacle(action).isPresent());
            boolean isForOn = action == Action.DISABLE || action == Action.SIGN_IN;
            Nodes.show(button, isOn ? action != Action.ENABLE : !isForOn);
        });
        state.setText(
                now.accounts().isEmpty()
                        ? texts.get("tree.loading")
                        : isOn
                                ? now.asking()
                                        .map(user -> texts.get("accounts.on.as", user))
                                        .orElse(texts.get("accounts.on"))
                                : texts.get("accounts.off"));
        showRemark(now);
    }

    private <T> void show(TableView<T> table, Optional<List<T>> items, Optional<T> chosen) {
        List<T> shown = items.orElse(List.of());
        if (!shown.equals(table.getItems())) {
            table.getItems().setAll(shown);
        }
        if (!Optional.ofNullable(table.getSelectionModel().getSelectedItem()).equals(chosen)) {
            table.getSelectionModel().clearSelection();
            chosen.ifPresent(table.getSelectionModel()::select);
        }
        ((Label) table.getPlaceholder()).setText(items.isPresent() ? texts.get("accounts.nobody") : "");
    }

    /** Why something can't be done, where more is in the way than that nothing is chosen. */
    private void showRemark(AccountSelection now) {
        List<String> said = new ArrayList<>();
        model.problemProperty().get().map(sentences).ifPresent(said::add);
        Stream.of(Action.values())
                .flatMap(action -> now.obstacle(action).stream())
                .distinct()
                .filter(one -> one != Obstacle.UNREAD && one != Obstacle.NOTHING_CHOSEN)
                .map(one -> texts.get("accounts.obstacle." + one))
                .forEach(said::add);
        remark.setText(texts.join(said.stream()));
        Nodes.show(remark, !said.isEmpty());
    }
}
