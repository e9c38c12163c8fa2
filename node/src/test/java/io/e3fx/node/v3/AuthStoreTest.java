package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3AuthRun.addUser;
import static io.e3fx.node.v3.V3AuthRun.grant;
import static io.e3fx.node.v3.V3AuthRun.hash;
import static io.e3fx.node.v3.V3Permission.Type.READ;
import static io.e3fx.node.v3.V3Permission.Type.WRITE;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.V3AuthChange.AddRole;
import io.e3fx.node.v3.V3AuthChange.AddUser;
import io.e3fx.node.v3.V3AuthChange.ChangePassword;
import io.e3fx.node.v3.V3AuthChange.DeleteRole;
import io.e3fx.node.v3.V3AuthChange.DeleteUser;
import io.e3fx.node.v3.V3AuthChange.Disable;
import io.e3fx.node.v3.V3AuthChange.Enable;
import io.e3fx.node.v3.V3AuthChange.GrantRole;
import io.e3fx.node.v3.V3AuthChange.Login;
import io.e3fx.node.v3.V3AuthChange.RevokePermission;
import io.e3fx.node.v3.V3AuthChange.RevokeRole;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests v3 users, roles and enabling auth, following the recorded cases in 90-auth.json. */
class AuthStoreTest {
    private final V3AuthRun run = new V3AuthRun();

    @Test
    void enablingRequiresRootUserWithRootRole() {
        assertThat(run.rejected(new Enable())).isEqualTo(V3Rejection.ROOT_USER_MISSING);

        run.applyAll(addUser("root"));
        assertThat(run.rejected(new Enable())).isEqualTo(V3Rejection.ROOT_ROLE_MISSING);

        run.applyAll(new GrantRole("root", "root"), new Enable(), new Enable());
        assertThat(run.auth().isEnabled()).isTrue();
    }

    @Test
    void noOpChangeDoesNotIncreaseAuthRevision() {
        run.enabled();
        assertThat(run.auth().revision()).isEqualTo(3);

        run.applyAll(new GrantRole("root", "root"), new Enable());
        assertThat(run.auth().revision()).isEqualTo(3);

        run.applyAll(new Disable(), new Disable());
        assertThat(run.auth().revision()).isEqualTo(4);
    }

    @Test
    void rejectsDuplicateAndEmptyNames() {
        run.applyAll(addUser("u"), new AddRole("r"));

        assertThat(run.rejected(addUser("u"))).isEqualTo(V3Rejection.USER_EXISTS);
        assertThat(run.rejected(addUser(""))).isEqualTo(V3Rejection.USER_EMPTY);
        assertThat(run.rejected(new AddRole("r"))).isEqualTo(V3Rejection.ROLE_EXISTS);
        assertThat(run.rejected(new AddRole(""))).isEqualTo(V3Rejection.ROLE_EMPTY);
    }

    @Test
    void rejectsChangesToMissingUsersRolesAndGrants() {
        run.applyAll(addUser("u"), new AddRole("r"));

        assertThat(run.rejected(new DeleteUser("x"))).isEqualTo(V3Rejection.USER_NOT_FOUND);
        assertThat(run.rejected(new ChangePassword("x", hash(1)))).isEqualTo(V3Rejection.USER_NOT_FOUND);
        assertThat(run.rejected(new GrantRole("x", "r"))).isEqualTo(V3Rejection.USER_NOT_FOUND);
        assertThat(run.rejected(new GrantRole("u", "x"))).isEqualTo(V3Rejection.ROLE_NOT_FOUND);
        assertThat(run.rejected(new RevokeRole("u", "r"))).isEqualTo(V3Rejection.ROLE_NOT_GRANTED);
        assertThat(run.rejected(new DeleteRole("x"))).isEqualTo(V3Rejection.ROLE_NOT_FOUND);
        assertThat(run.rejected(grant("x", READ, key("a")))).isEqualTo(V3Rejection.ROLE_NOT_FOUND);
        assertThat(run.rejected(new RevokePermission("r", key("a")))).isEqualTo(V3Rejection.PERMISSION_NOT_GRANTED);
    }

    @Test
    void grantReplacesPermissionForSameRange() {
        run.applyAll(
                new AddRole("r"),
                grant("r", READ, range("a", "c")),
                grant("r", READ, key("a")),
                grant("r", WRITE, range("a", "c")));

        assertThat(run.auth().role("r").orElseThrow().permissions())
                .hasToString("{%s=READ, %s=WRITE}", key("a"), range("a", "c"));

        run.applyAll(new RevokePermission("r", range("a", "c")));
        assertThat(run.auth().role("r").orElseThrow().permissions()).containsOnlyKeys(key("a"));
    }

    @Test
    void deletingRoleRevokesItFromUsers() {
        run.applyAll(addUser("u"), new AddRole("r"), new AddRole("s"));
        run.applyAll(new GrantRole("u", "r"), new GrantRole("u", "s"), new DeleteRole("r"));

        assertThat(run.auth().user("u").orElseThrow().roles()).containsExactly("s");
    }

    @Test
    void protectsRootWhileAuthIsEnabled() {
        run.enabled();

        assertThat(run.rejected(new DeleteUser("root"))).isEqualTo(V3Rejection.INVALID_AUTH_MANAGEMENT);
        assertThat(run.rejected(new RevokeRole("root", "root"))).isEqualTo(V3Rejection.INVALID_AUTH_MANAGEMENT);
        assertThat(run.rejected(new DeleteRole("root"))).isEqualTo(V3Rejection.INVALID_AUTH_MANAGEMENT);

        run.applyAll(new Disable(), new RevokeRole("root", "root"), new DeleteUser("root"));
    }

    @Test
    void onlyRootMayAddRoleWhileAuthIsEnabled() {
        run.enabled().applyAll(addUser("u"));

        assertThat(run.rejected(new AddRole("r"), run.caller("u"))).isEqualTo(V3Rejection.PERMISSION_DENIED);
        assertThat(run.rejected(new AddRole("r"), run.caller("unknown"))).isEqualTo(V3Rejection.PERMISSION_DENIED);
        assertThat(run.rejected(new AddRole("r"), new Caller.Anonymous())).isEqualTo(V3Rejection.USER_EMPTY);
        assertThat(run.auth()
                        .apply(new AddRole("r"), new Caller.User("root", 1))
                        .rejection())
                .as("two changes may be in flight")
                .isEmpty();
    }

    @Test
    void rejectsWriteWithStaleAuthRevision() {
        run.enabled().applyAll(addUser("u"), new AddRole("r"), new GrantRole("u", "r"));
        run.applyAll(grant("r", WRITE, key("a")));
        Caller before = run.caller("u");
        assertThat(run.auth().rejection(before, put("a", "x"), V3Leases.NONE)).isEmpty();

        run.applyAll(new AddRole("s"));

        assertThat(run.auth().rejection(before, put("a", "x"), V3Leases.NONE)).contains(V3Rejection.AUTH_REVISION_OLD);
    }

    @Test
    void loginRequiresCurrentPassword() {
        assertThat(run.rejected(new Login("u", hash(0), "t"))).isEqualTo(V3Rejection.AUTH_NOT_ENABLED);
        run.enabled().applyAll(addUser("u"), new AddUser("certified", Optional.empty()));
        AuthStore before = run.auth();

        run.applyAll(new Login("u", hash(0), "t"));
        assertThat(run.auth()).as("tokens are not part of the state").isSameAs(before);

        run.applyAll(new ChangePassword("u", hash(1)), new ChangePassword("certified", hash(1)));
        assertThat(run.rejected(new Login("u", hash(0), "t"))).isEqualTo(V3Rejection.AUTH_FAILED);
        assertThat(run.rejected(new Login("certified", hash(1), "t"))).isEqualTo(V3Rejection.AUTH_FAILED);
    }
}
