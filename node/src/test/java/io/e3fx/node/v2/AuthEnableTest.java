package io.e3fx.node.v2;

import static io.e3fx.node.v2.V2AuthRun.conflict;
import static io.e3fx.node.v2.V2AuthRun.grant;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests enabling and disabling v2 auth (recorded case auth-enable-errors), and how far each change advances the etcd
 * index.
 */
class AuthEnableTest {
    private final V2AuthRun run = new V2AuthRun();

    @Test
    void enablingRequiresRootUser() {
        assertThat(run.apply(new V2AuthChange.Enable()))
                .isEqualTo(conflict("auth: No root user available, please create one"));
        assertThat(run.auth().isEnabled()).isFalse();
    }

    @Test
    void enablingCreatesGuestRoleAndConsumesExtraIndex() {
        run.withUser("root");

        assertThat(run.apply(new V2AuthChange.Enable())).isEqualTo(new AuthOutcome.Done());
        assertThat(run.indexesTaken()).isEqualTo(2);
        assertThat(run.auth().isEnabled()).isTrue();
        assertThat(run.auth().role("guest")).contains(new V2Role("guest", V2Permissions.ALL));
    }

    @Test
    void enablingKeepsExistingGuestRole() {
        run.withUser("root").with(new V2AuthChange.CreateRole("guest", V2Permissions.ABSENT));

        assertThat(run.apply(new V2AuthChange.Enable())).isEqualTo(new AuthOutcome.Done());
        assertThat(run.indexesTaken()).isEqualTo(1);
        assertThat(run.auth().role("guest")).contains(new V2Role("guest", V2Permissions.ABSENT));
    }

    @Test
    void rejectsRepeatedEnableOrDisable() {
        run.withUser("root").with(new V2AuthChange.Enable());

        assertThat(run.apply(new V2AuthChange.Enable())).isEqualTo(conflict("auth: already enabled"));
        run.with(new V2AuthChange.Disable());
        assertThat(run.indexesTaken()).isEqualTo(1);
        assertThat(run.apply(new V2AuthChange.Disable())).isEqualTo(conflict("auth: already disabled"));
        assertThat(run.indexesTaken()).isZero();
    }

    @Test
    void firstAuthChangeUsesFourExtraIndexesToInitializeAuthStore() {
        V2AuthRun first = V2AuthRun.untouched().withUser("a");
        assertThat(first.indexesTaken()).isEqualTo(5);

        first.withUser("b");
        assertThat(first.indexesTaken()).isEqualTo(1);
    }

    @Test
    void deleteIsOnlyChangeThatInitializesAuthStoreEvenIfRejected() {
        V2AuthRun first = V2AuthRun.untouched();

        first.apply(new V2AuthChange.Enable());
        first.apply(new V2AuthChange.Disable());
        first.apply(grant("r", V2Permissions.ALL));
        assertThat(first.auth()).isEqualTo(Auth.UNTOUCHED);
        first.apply(new V2AuthChange.DeleteUser("a"));
        assertThat(first.indexesTaken()).isEqualTo(4);
        first.apply(new V2AuthChange.DeleteUser("a"));
        assertThat(first.indexesTaken()).isZero();
    }
}
