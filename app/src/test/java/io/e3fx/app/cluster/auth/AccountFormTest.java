package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.auth.AccountForm.Violation;
import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AccountFormTest {

    private static final Permission APP = new Permission(new Keys.Prefix(Bytes.of("/app/")), Access.READ);
    private static final User ANN = new User("ann", List.of("a", "b"));
    private static final Accounts NOW =
            new Accounts(false, Accounts.Scope.ALL, List.of(ANN), List.of(new Role("a", List.of())));
    private static final AccountForm NO_KEYS = new AccountForm("bob", "x", "x", Set.of(), Optional.empty(), false);

    private static AccountForm form(String name, String password, String confirmation, Keys keys) {
        return new AccountForm(
                name, password, confirmation, Set.of("b", "c"), Optional.of(new Permission(keys, Access.READ)), false);
    }

    private static Optional<Violation> user(String name, String password, String confirmation) {
        return form(name, password, confirmation, APP.keys()).validate(Action.ADD_USER, NOW);
    }

    private static Optional<Violation> role(String name, Keys keys) {
        return form(name, "", "", keys).validate(Action.ADD_ROLE, NOW);
    }

    @Test
    void requiresUniqueUserNameAndConfirmedPassword() {
        assertThat(user("bob", "x", "x")).isEmpty();
        assertThat(user("", "x", "x")).contains(Violation.NAME);
        assertThat(user("a:b", "x", "x")).contains(Violation.NAME);
        assertThat(user("a/b", "x", "x")).contains(Violation.NAME);
        assertThat(user("ann", "x", "x")).contains(Violation.TAKEN);
        assertThat(user("bob", "", "")).contains(Violation.PASSWORD);
        assertThat(user("bob", "x", "y")).contains(Violation.DIFFERENT);
    }

    @Test
    void validatesRoleNameAndKeyRange() {
        assertThat(role("r", new Keys.Prefix(Bytes.of("")))).isEmpty();
        assertThat(role("a", new Keys.Prefix(Bytes.of("")))).contains(Violation.TAKEN);
        assertThat(NO_KEYS.validate(Action.GRANT, NOW)).contains(Violation.KEYS);
        assertThat(role("r", new Keys.Range(Bytes.of(""), Bytes.of("")))).isEmpty();
        assertThat(role("r", new Keys.Range(Bytes.of("a"), Bytes.of("b")))).isEmpty();
        assertThat(role("r", new Keys.Range(Bytes.of("b"), Bytes.of("b")))).contains(Violation.ORDER);
        // Keys are ordered by their UTF-8 bytes, which differs from Java's string order.
        assertThat(role("r", new Keys.Range(Bytes.of("\uFFFD"), Bytes.of("\uD83D\uDE00"))))
                .isEmpty();
    }

    @Test
    void grantsAndRevokesOnlyChangedRoles() {
        AccountSelection selected =
                new AccountSelection(Optional.of(NOW), Optional.empty(), false, Optional.of(ANN), Optional.empty());
        assertThat(form("", "", "", APP.keys()).changes(Action.SET_ROLES, selected))
                .containsExactly(new AccountChange.RevokeRole("ann", "a"), new AccountChange.GrantRole("ann", "c"));
    }

    @Test
    void enablingAuthCreatesOrRecreatesRoot() {
        Credentials root = new Credentials("root", "x");
        assertThat(AccountForm.enableAuthChanges(NOW, "x"))
                .containsExactly(
                        new AccountChange.AddUser(root),
                        new AccountChange.AddRole("root"),
                        new AccountChange.GrantRole("root", "root"),
                        new AccountChange.Enable());
        Accounts made = new Accounts(
                false,
                Accounts.Scope.ALL,
                List.of(new User("root", List.of("a", "root"))),
                List.of(new Role("root", List.of())));
        assertThat(AccountForm.enableAuthChanges(made, "x"))
                .containsExactly(
                        new AccountChange.SetPassword(root),
                        new AccountChange.RemoveUser("root"),
                        new AccountChange.AddUser(root),
                        new AccountChange.GrantRole("root", "root"),
                        new AccountChange.GrantRole("root", "a"),
                        new AccountChange.Enable());
    }

    @Test
    void createsRoleForNewUserOnlyIfPrefixIsGiven() {
        Accounts taken = new Accounts(false, Accounts.Scope.ALL, List.of(), List.of(new Role("bob-role", List.of())));
        AccountSelection now =
                new AccountSelection(Optional.of(taken), Optional.empty(), false, Optional.empty(), Optional.empty());
        assertThat(form("bob", "x", "x", APP.keys()).changes(Action.ADD_USER, now))
                .endsWith(
                        new AccountChange.AddRole("bob-role-2"),
                        new AccountChange.GrantPermission("bob-role-2", APP),
                        new AccountChange.GrantRole("bob", "bob-role-2"));
        assertThat(NO_KEYS.changes(Action.ADD_USER, now)).noneMatch(AccountChange.GrantPermission.class::isInstance);
    }

    @Test
    void toStringOmitsPassword() {
        AccountForm form = form("bob", "s3cret", "s3cret", APP.keys());
        AccountSelection nothing = AccountSelection.initial(Optional.empty());
        assertThat(form + " " + form.changes(Action.ADD_USER, nothing)).doesNotContain("s3cret");
    }
}
