package io.e3fx.node.v2;

import static io.e3fx.node.v2.V2AuthRun.conflict;
import static io.e3fx.node.v2.V2AuthRun.forbidden;
import static io.e3fx.node.v2.V2AuthRun.grant;
import static io.e3fx.node.v2.V2AuthRun.invalid;
import static io.e3fx.node.v2.V2AuthRun.missing;
import static io.e3fx.node.v2.V2AuthRun.revoke;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Covers recorded case auth-roles and other observed etcd behaviour. */
class AuthRolesTest {
    private static final String NOT_UPDATED = "auth: Role not updated. Use grant/revoke to update the role.";

    private final V2AuthRun run = new V2AuthRun();

    @Test
    void createsRoleWithPatternsAsSent() {
        V2Permissions permissions = new V2Permissions(TextList.of("/b", "/a", "/b"), TextList.ABSENT);

        assertThat(run.apply(new V2AuthChange.CreateRole("r", permissions)))
                .isEqualTo(new AuthOutcome.RoleCreated(new V2Role("r", permissions)));
        assertThat(run.indexesTaken()).isEqualTo(1);
    }

    @Test
    void rejectsDuplicateRole() {
        run.with(new V2AuthChange.CreateRole("r", V2Permissions.ABSENT));

        assertThat(run.apply(new V2AuthChange.CreateRole("r", V2Permissions.ALL)))
                .isEqualTo(conflict("auth: Role r already exists."));
        assertThat(run.indexesTaken()).isZero();
    }

    @Test
    void grantAddsPatternsAndSortsThem() {
        run.with(new V2AuthChange.CreateRole("r", reading("/b", "/a", "/b")));

        assertThat(run.apply(grant("r", new V2Permissions(TextList.of("/c"), TextList.of("/w")))))
                .isEqualTo(updated(new V2Permissions(TextList.of("/a", "/b", "/c"), TextList.of("/w"))));
        assertThat(run.indexesTaken()).isEqualTo(1);
    }

    @Test
    void rejectsDuplicateGrant() {
        run.with(new V2AuthChange.CreateRole("r", new V2Permissions(TextList.of("/x"), TextList.of("/y"))));

        assertThat(run.apply(grant("r", reading("/n", "/x"))))
                .isEqualTo(conflict("auth: Granting duplicate read permission /x"));
        assertThat(run.apply(grant("r", new V2Permissions(TextList.ABSENT, TextList.of("/y")))))
                .isEqualTo(conflict("auth: Granting duplicate write permission /y"));
        assertThat(run.auth().role("r").orElseThrow().permissions().read()).isEqualTo(TextList.of("/x"));
    }

    @Test
    void revokeIgnoresMissingPatterns() {
        run.with(new V2AuthChange.CreateRole("r", reading("/a", "/b")));

        assertThat(run.apply(revoke("r", reading("/n", "/b"))))
                .isEqualTo(updated(new V2Permissions(TextList.of("/a"), TextList.of())));
        assertThat(run.apply(revoke("r", reading("/n")))).isEqualTo(invalid(NOT_UPDATED));
        assertThat(run.indexesTaken()).isZero();
    }

    @Test
    void revokeWinsOverGrantInSameRequest() {
        run.with(new V2AuthChange.CreateRole("r", V2Permissions.ABSENT));

        assertThat(run.apply(
                        new V2AuthChange.UpdateRole("r", Optional.of(reading("/a", "/b")), Optional.of(reading("/a")))))
                .isEqualTo(updated(new V2Permissions(TextList.of("/b"), TextList.of())));
    }

    @Test
    void errorMessageForUnknownRoleDiffersBetweenUpdateAndDelete() {
        assertThat(run.apply(grant("r", V2Permissions.ALL))).isEqualTo(missing("auth: Role r does not exist."));
        assertThat(run.apply(new V2AuthChange.DeleteRole("r"))).isEqualTo(missing("auth: Role r doesn't exist."));
    }

    @Test
    void rootIsBuiltInAndNeverChanges() {
        AuthOutcome rejected = forbidden("auth: Cannot modify role root: is root role.");

        assertThat(run.apply(new V2AuthChange.CreateRole("root", V2Permissions.ABSENT)))
                .isEqualTo(rejected);
        assertThat(run.apply(revoke("root", V2Permissions.ALL))).isEqualTo(rejected);
        assertThat(run.apply(new V2AuthChange.DeleteRole("root"))).isEqualTo(rejected);
        assertThat(run.auth().role("root")).contains(V2Role.ROOT);
    }

    @Test
    void deletedRoleRemainsInUsersRoleLists() {
        run.with(new V2AuthChange.CreateRole("r", V2Permissions.ABSENT))
                .withUser("a", "r")
                .with(new V2AuthChange.DeleteRole("r"));

        assertThat(run.auth().role("r")).isEmpty();
        assertThat(run.auth().user("a").orElseThrow().roles()).isEqualTo(TextList.of("r"));
        assertThat(run.indexesTaken()).isEqualTo(1);
    }

    @Test
    void listIncludesRootAndHidesNamesStartingWithUnderscore() {
        for (String name : new String[] {"z", "_h", "a"}) {
            run.with(new V2AuthChange.CreateRole(name, V2Permissions.ABSENT));
        }

        assertThat(run.auth().listedRoles().map(V2Role::name)).containsExactly("a", "root", "z");
        assertThat(run.auth().role("_h")).isPresent();
    }

    private static V2Permissions reading(String... patterns) {
        return new V2Permissions(TextList.of(patterns), TextList.ABSENT);
    }

    private static AuthOutcome updated(V2Permissions permissions) {
        return new AuthOutcome.RoleUpdated(new V2Role("r", permissions));
    }
}
