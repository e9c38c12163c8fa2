package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The explanation and the input fields in a dialog that changes users, roles or authentication. */
final class AccountFields {

    private enum Kind {
        PREFIX,
        KEY,
        RANGE,
        ALL
    }

    private final Page page;
    private final Controls ui;
    private final Form form;
    private final AccountSelection selection;
    private final TextField name = new TextField();
    private final PasswordField password = new PasswordField();
    private final PasswordField confirmation = new PasswordField();
    private final List<CheckBox> roles = new ArrayList<>();
    private final ComboBox<Kind> kind;
    private final ComboBox<Access> access;
    private final TextField keyField;
    private final TextField end;
    private final CheckBox replaces;
    private final CheckBox bothKeyspaces;
    private final CheckBox storesPassword;
    private final CheckBox remembersPassword;

    /** Adds the fields that the action needs to the form. */
    AccountFields(Page page, Form form, Action action, AccountSelection selection) {
        this.page = page;
        this.form = form;
        this.selection = selection;
        ui = page.controls("accounts");
        boolean hasRanges = page.session().has(Trait.RANGE_PERMISSIONS);
        kind = ui.choice("keys", hasRanges ? List.of(Kind.values()) : List.of(Kind.PREFIX, Kind.KEY, Kind.ALL));
        access = ui.choice("may", List.of(Access.READ_WRITE, Access.READ, Access.WRITE));
        keyField = Nodes.grow(ui.input("first", ""));
        end = Nodes.grow(ui.input("end", ui.text("end")));
        replaces = ui.id("replaces", new CheckBox(ui.text("replaces")));
        bothKeyspaces = ui.checkBox("both", false);
        storesPassword = ui.checkBox("store", false);
        remembersPassword = page.controls("connection").checkBox("remember", false);
        ui.id("name", name);
        switch (action) {
            case ENABLE -> {
                form.paragraph(ui.text(
                        selection.accountsOrUnknown().user(Role.ROOT).isPresent() ? "ENABLE.root" : "ENABLE.noRoot"));
                addNewPassword();
                addKeyspaces(action);
            }
            case SET_PASSWORD -> addNewPassword();
            case SIGN_IN -> addSignIn();
            case ADD_USER -> {
                if (otherKeyspace().isPresent()) {
                    form.paragraph(ui.text(
                            "ADD_USER.keyspace",
                            ClusterAccounts.keyspace(page.session().access())));
                }
                form.input(ui.text("name.user"), name);
                addNewPassword();
                addPrefix();
                addRoles("roles.existing", List.of());
            }
            case SET_ROLES -> addRoles("roles", selection.user().orElseThrow().roles());
            case ADD_ROLE -> {
                form.input(ui.text("name.role"), name);
                addPermission("keys.optional");
            }
            case GRANT -> {
                form.focusing(keyField);
                addPermission("keys");
                addGrantPreview();
            }
            case REVOKE ->
                form.paragraph(PermissionTexts.describe(
                        selection.line().flatMap(Line::permission).orElseThrow(), ui.texts()));
            case REMOVE_ROLE -> {
                List<String> users = selection.usersOf(action.targetName(selection));
                form.paragraph(ui.text("REMOVE_ROLE.users", users.size(), String.join(", ", users)));
            }
            case DISABLE -> addKeyspaces(action);
            case REMOVE_USER -> {}
        }
        name.textProperty()
                .subscribe(typed -> Nodes.show(
                        storesPassword,
                        page.cluster().localCluster().isPresent()
                                && action.takesRootPassword(selection, typed.strip())));
        form.add(storesPassword)
                .require(
                        password,
                        () -> !storesPassword()
                                || password.getText().equals(password.getText().strip()),
                        ui.text("store.spaces"));
        form.check(() ->
                read().validate(action, selection.accountsOrUnknown()).map(violation -> ui.text("wrong." + violation)));
    }

    boolean storesPassword() {
        return storesPassword.isVisible() && storesPassword.isSelected();
    }

    boolean remembersPassword() {
        // Otherwise the sign-in opens another tab.
        return remembersPassword.isSelected()
                && page.cluster().statusProperty().get().needsLogin();
    }

    /** Selects a password that was rejected, so that typing replaces it. */
    void selectPassword() {
        password.requestFocus();
        password.selectAll();
    }

    private Optional<String> otherKeyspace() {
        return page.counts().getValue().otherKeyspace(page.session().access());
    }

    /** Whether to enable authentication in both keyspaces, which only a local cluster offers. */
    boolean coversBothKeyspaces() {
        return bothKeyspaces.isSelected();
    }

    /** Says what happens to the other keyspace, which has its own authentication. */
    private void addKeyspaces(Action action) {
        Optional<String> other = otherKeyspace();
        boolean isLocal = page.cluster().localCluster().isPresent();

        String alone = ui.texts()
                .join(
                        action == Action.ENABLE ? ui.text("ENABLE.anonymous") : "",
                        other.map(keyspace -> effectOn(keyspace, action, isLocal))
                                .orElse(""));
        if (isLocal && action == Action.DISABLE) {
            form.paragraph(ui.text("DISABLE.both"));
        } else if (isLocal) {
            Label effect = Nodes.paragraph("", "dialog-sentence");
            bothKeyspaces.setSelected(true);
            bothKeyspaces
                    .selectedProperty()
                    .subscribe(both -> effect.setText(both ? ui.text(action + ".both") : alone));
            form.add(bothKeyspaces).add(effect);
        } else {
            form.paragraph(alone);
        }
    }

    private String effectOn(String otherKeyspace, Action action, boolean isLocal) {
        if (action == Action.ENABLE && otherKeyspace.equals("v2")) {
            return ui.text(isLocal ? "ENABLE.v2NeedsRoot" : "ENABLE.v2");
        }
        return ui.text(action + ".other", otherKeyspace);
    }

    AccountForm read() {
        return new AccountForm(
                name.getText().strip(),
                password.getText(),
                confirmation.getText(),
                roles.stream()
                        .filter(CheckBox::isSelected)
                        .map(CheckBox::getText)
                        .collect(Collectors.toSet()),
                permission(),
                replaces.isSelected());
    }

    /** Returns the entered permission. Empty fields mean none, although etcd would take them for all keys. */
    private Optional<Permission> permission() {
        Bytes start = Bytes.parse(keyField.getText());
        Bytes limit = kind.getValue() == Kind.RANGE ? Bytes.parse(end.getText()) : Bytes.EMPTY;
        if (kind.getValue() != Kind.ALL && start.isEmpty() && limit.isEmpty()) {
            return Optional.empty();
        }
        Keys keys = switch (kind.getValue()) {
            case KEY -> isV2Pattern() ? new Keys.Prefix(start.slice(0, start.size() - 1)) : new Keys.Key(start);
            case PREFIX -> new Keys.Prefix(start);
            case RANGE -> new Keys.Range(start, limit);
            case ALL -> new Keys.Prefix(Bytes.EMPTY);
        };
        return Optional.of(new Permission(keys, access.getValue()));
    }

    private boolean endsInStar() {
        return kind.getValue() != Kind.ALL && keyField.getText().endsWith("*");
    }

    /** In v2, a key that ends in a star is the notation for a prefix. */
    private boolean isV2Pattern() {
        return kind.getValue() == Kind.KEY && endsInStar() && !page.session().has(Trait.RANGE_PERMISSIONS);
    }

    private void addSignIn() {
        ConnectionStatus status = page.cluster().statusProperty().get();
        Optional<String> rejected =
                page.session().access().credentials().map(Credentials::user).filter(_ -> status.needsLogin());
        name.setText(rejected.or(() -> selection.user().map(User::name)).orElse(""));
        String reason = status.failure()
                .filter(EtcdException::mayNeedLogin)
                .map(failure -> failure.needsLogin() ? "problem.login" : "stale.denied.why")
                .orElse("accounts.SIGN_IN.newTab");
        if (page.cluster().loginAdvice().isPresent()) {
            password.setTooltip(new Tooltip(ui.text("password.local")));
        }
        form.paragraph(page.cluster().loginAdvice().orElseGet(() -> page.text(reason)))
                .input(ui.text("name.user"), name)
                .input(ui.text("password"), ui.id("password", password))
                .focusing(name.getText().isEmpty() ? name : password);
        if (status.needsLogin() && page.host().passwordSaver(page.cluster()).isPresent()) {
            form.add(remembersPassword);
        }
    }

    private void addNewPassword() {
        form.input(ui.text("password"), ui.id("password", password))
                .input(ui.text("again"), ui.id("again", confirmation));
    }

    /**
     * Adds the field for the prefix that a new user may access. etcd grants permissions only to roles, so a hint names
     * the role that will be created for this user.
     */
    private void addPrefix() {
        keyField.setPromptText(ui.text("prefix.prompt"));
        keyField.setAccessibleText(ui.text("prefix"));
        Label hint = Nodes.label("", "remark");
        name.textProperty().subscribe(typed -> {
            String user = typed.strip();
            hint.setText(ui.text("prefix.hint", user.length(), AccountForm.ownRole(user, selection)));
        });
        form.input(
                ui.text("prefix"), Nodes.column("field", Nodes.row("connect-row", keyField, access), hint, starHint()));
    }

    private void addRoles(String label, List<String> granted) {
        for (Role role : selection.accountsOrUnknown().roles()) {
            CheckBox box = new CheckBox(role.name());
            box.setMnemonicParsing(false);
            box.setSelected(granted.contains(role.name()));
            roles.add(box);
        }
        if (!roles.isEmpty()) {
            form.add(RequestDialog.field(ui.text(label), Nodes.flow(roles.toArray(Node[]::new))));
        }
    }

    private void addPermission(String label) {
        kind.setMinWidth(Region.USE_PREF_SIZE);
        kind.valueProperty().subscribe(now -> {
            Nodes.show(keyField, now != Kind.ALL);
            Nodes.show(end, now == Kind.RANGE);
            keyField.setPromptText(now == Kind.PREFIX ? ui.text("prefix.prompt") : "");
        });
        form.input(ui.text(label), Nodes.row("connect-row", kind, keyField, end))
                .add(starHint())
                .input(ui.text("may"), access);
    }

    private Label starHint() {
        Label hint = ui.label("star", "remark");
        onPermissionChange(() -> hint.setText(endsInStar() && !isV2Pattern() ? ui.text("star") : ""));
        return hint;
    }

    private void addGrantPreview() {
        VBox preview = Nodes.column("field");
        form.add(replaces).add(preview);
        onPermissionChange(() -> {
            boolean isValid =
                    read().validate(Action.GRANT, selection.accountsOrUnknown()).isEmpty();
            Nodes.show(preview, isValid);
            if (!isValid) {
                Nodes.show(replaces, false);
                return;
            }
            Grant grant = new Grant(selection.role(), permission().orElseThrow(), replaces.isSelected());
            Nodes.show(replaces, grant.isNarrower());
            preview.getChildren().setAll(permissions("before", grant.before()), permissions("after", grant.after()));
            if (grant.interruptsAccess()) {
                preview.getChildren().add(Nodes.paragraph(ui.text("interrupts"), "remark"));
            }
        });
    }

    private Node permissions(String label, List<Permission> permissions) {
        List<String> lines = permissions.isEmpty()
                ? List.of(ui.text("may.nothing"))
                : permissions.stream()
                        .map(one -> PermissionTexts.describe(one, ui.texts()))
                        .toList();
        return RequestDialog.field(ui.text(label), RequestDialog.paths(lines, ui.texts()));
    }

    /** Runs the update now, and after each change of the permission's fields. */
    private void onPermissionChange(Runnable update) {
        List.of(
                        kind.valueProperty(),
                        keyField.textProperty(),
                        end.textProperty(),
                        access.valueProperty(),
                        replaces.selectedProperty())
                .forEach(field -> field.subscribe((_, _) -> update.run()));
        update.run();
    }
}
