package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountForm.Violation;
import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;

/** Explains a change to users, roles or authentication, collects its input, and applies it. */
final class AccountDialog extends RequestDialog {

    private final Page page;
    private final Action kind;
    private final AccountsViewModel model;
    private final Consumer<AccountForm> done;
    private final AccountSelection selection;
    private final TextField name = new TextField();
    private final PasswordField password = new PasswordField();
    private final PasswordField confirmation = new PasswordField();
    private final FlowPane roles = new FlowPane();
    private final PermissionFields permission;

    /**
     * Creates the dialog.
     *
     * @param done receives the input after the change has succeeded
     */
    AccountDialog(Page page, Action kind, AccountsViewModel model, Consumer<AccountForm> done) {
        super(
                page.host().window(),
                kind.isRemoval() ? Icon.DELETE : Icon.USERS,
                page.text(
                        "accounts." + kind + ".title",
                        kind.targetName(model.selectionProperty().get())),
                page.text("accounts." + kind + ".action"),
                page.text("cancel"));
        this.page = page;
        this.kind = kind;
        this.model = model;
        this.done = done;
        this.selection = model.selectionProperty().get();
        boolean hasRanges = page.cluster().session().has(Trait.RANGE_PERMISSIONS);
        permission = new PermissionFields(page.context().texts(), hasRanges, directory());
        if (kind.isRemoval()) {
            markDestructive();
        }
        String message = message();
        if (!message.isEmpty()) {
            Label explanation = Nodes.paragraph(message, "dialog-sentence");
            content().getChildren().add(explanation);
        }
        addFields();
    }

    private void addFields() {
        name.setId("accounts-name");
        password.setId("accounts-password");
        confirmation.setId("accounts-again");
        roles.getStyleClass().add("accounts-choice");
        switch (kind) {
            case ENABLE, SET_PASSWORD -> addPassword(true);
            case SIGN_IN -> {
                boolean isRejected = page.cluster().statusProperty().get().needsLogin();
                Optional<String> rejected = selection.currentUser().filter(_ -> isRejected);
                name.setText(rejected.or(() -> selection.user().map(User::name)).orElse(""));
                add("accounts.name.user", name);
                addPassword(false);
            }
            case ADD_USER -> {
                add("accounts.name.user", name);
                addPassword(true);
                addRoles(List.of());
            }
            case SET_ROLES -> addRoles(selection.user().map(User::roles).orElse(List.of()));
            case ADD_ROLE -> {
                add("accounts.name.role", name);
                content().getChildren().add(permission);
            }
            case GRANT -> content().getChildren().add(permission);
            case DISABLE, REMOVE_USER, REVOKE, REMOVE_ROLE -> {}
        }
    }

    private void add(String label, Node input) {
        content().getChildren().add(field(page.text(label), input));
    }

    private void addPassword(boolean isNew) {
        add("accounts.password", password);
        if (isNew) {
            add("accounts.again", confirmation);
        }
    }

    private void addRoles(List<String> given) {
        for (Role role : selection.accounts().orElse(Accounts.UNKNOWN).roles()) {
            CheckBox box = new CheckBox(role.name());
            box.setMnemonicParsing(false);
            box.setSelected(given.contains(role.name()));
            roles.getChildren().add(box);
        }
        if (!roles.getChildren().isEmpty()) {
            add("accounts.roles", roles);
        }
    }

    private String message() {
        Accounts now = selection.accounts().orElse(Accounts.UNKNOWN);
        String about = kind.targetName(selection);
        return switch (kind) {
            case ENABLE ->
                page.context()
                        .texts()
                        .join(
                                page.text("accounts.ENABLE.sentence"),
                                page.text(
                                        now.user(Role.ROOT).isPresent()
                                                ? "accounts.ENABLE.root"
                                                : "accounts.ENABLE.noRoot"));
            case REMOVE_ROLE -> {
                List<String> users = now.users().stream()
                        .filter(user -> user.roles().contains(about))
                        .map(User::name)
                        .toList();
                yield page.text("accounts.REMOVE_ROLE.sentence", users.size(), String.join(", ", users));
            }
            case REVOKE ->
                page.text(
                        "accounts.REVOKE.sentence",
                        about,
                        selection
                                .line()
                                .flatMap(AccountSelection.Line::permission)
                                .map(one -> PermissionTexts.describe(
                                        one, page.context().texts()))
                                .orElse(""));
            case SIGN_IN ->
                page.text(page.cluster()
                        .statusProperty()
                        .get()
                        .failure()
                        .filter(EtcdException::mayNeedLogin)
                        .map(failure -> failure.needsLogin() ? "problem.login" : "stale.denied.why")
                        .orElse("accounts.SIGN_IN.sentence"));
            case DISABLE, REMOVE_USER, SET_PASSWORD -> page.text("accounts." + kind + ".sentence", about);
            case ADD_USER, SET_ROLES, ADD_ROLE, GRANT -> "";
        };
    }

    /** The key prefix of the selected directory. */
    private String directory() {
        Key path = page.cluster().selectedDirectory();
        if (path.isRoot()) {
            return page.cluster().session().has(Trait.TEXT_PATHS) ? path.toString() : "";
        }
        return path.toString() + page.cluster().session().access().separator();
    }

    @Override
    protected Node firstFocus() {
        return switch (kind) {
            case ENABLE, SET_PASSWORD -> password;
            case SIGN_IN -> name.getText().isEmpty() ? name : password;
            case ADD_USER, ADD_ROLE -> name;
            case GRANT -> permission.firstField();
            case SET_ROLES, DISABLE, REMOVE_USER, REVOKE, REMOVE_ROLE -> action();
        };
    }

    @Override
    protected void send() {
        AccountForm form = new AccountForm(
                name.getText().strip(),
                password.getText(),
                confirmation.getText(),
                roles.getChildren().stream()
                        .map(CheckBox.class::cast)
                        .filter(CheckBox::isSelected)
                        .map(CheckBox::getText)
                        .collect(Collectors.toSet()),
                permission.permission());
        Optional<Violation> violation = form.validate(kind, selection.accounts().orElse(Accounts.UNKNOWN));
        if (violation.isPresent()) {
            showError(page.text("accounts.wrong." + violation.get()));
            return;
        }
        action().setDisable(true);
        Runnable succeeded = () -> {
            close();
            done.accept(form);
        };
        Consumer<EtcdException> failed = failure -> showError(message(failure));
        if (kind == Action.SIGN_IN) {
            model.signIn(AccountsTool.as(page, form.credentials(), selection), succeeded, failed);
        } else {
            model.apply(form.changes(kind, selection), succeeded, failed);
        }
    }

    private String message(EtcdException failure) {
        return kind == Action.SIGN_IN && failure.is(Reason.PERMISSION_DENIED)
                ? page.text("accounts.SIGN_IN.refused", name.getText().strip())
                : page.context().failureMessages().apply(failure);
    }
}
