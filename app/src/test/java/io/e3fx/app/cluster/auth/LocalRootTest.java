package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a change that was made in v2 is completed in v3. */
class LocalRootTest {
    private static final Credentials OTHER = new Credentials("root", "other");
    private static final Credentials CHANGED = new Credentials("root", "changed");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @BeforeEach
    void enableAuth() {
        cluster.enableAuth();
    }

    @Test
    void rejectedDisableIsPartial(@TempDir Path folder) throws Exception {
        assertThat(disable(folder, OTHER).otherFailure()).isPresent();
        assertThat(cluster.state().v3Auth().isEnabled()).isTrue();
    }

    @Test
    void disableWithLostResponseIsComplete(@TempDir Path folder) throws Exception {
        cluster.traffic().dropNextResponse(request -> request.target().endsWith("/disable"));

        assertThat(disable(folder, TestCluster.ROOT).otherFailure()).isEmpty();
        assertThat(cluster.state().v3Auth().isEnabled()).isFalse();
    }

    @Test
    void rejectedPasswordChangeIsPartial() throws Exception {
        assertThatThrownBy(() -> changePassword(OTHER)).isInstanceOf(EtcdException.class);
        assertThat(ClusterAccounts.otherKeyspaceAccepts(as(OTHER), TestCluster.ROOT))
                .isTrue();
    }

    @Test
    void passwordChangeWithLostResponseIsComplete() throws Exception {
        cluster.traffic().dropNextResponse(request -> request.target().endsWith("/changepw"));

        changePassword(TestCluster.ROOT);

        assertThat(ClusterAccounts.otherKeyspaceAccepts(as(CHANGED), CHANGED)).isTrue();
    }

    private void changePassword(Credentials login) throws Exception {
        ClusterAccounts.completeInOtherKeyspace(as(login), new AccountChange.SetPassword(CHANGED));
    }

    private LocalRoot.Result disable(Path folder, Credentials login) throws Exception {
        return new LocalRoot(Optional.of(new KnownCluster(folder)), as(login), false)
                .complete(
                        Action.DISABLE,
                        new AccountSelection(
                                Optional.empty(), Optional.empty(), false, Optional.empty(), Optional.empty()),
                        new AccountForm("", "", "", Set.of(), Optional.empty(), false));
    }

    private ConnectionSettings as(Credentials login) {
        return ConnectionSettings.of(cluster.endpoints())
                .withEnvironment(kit.environment())
                .withCredentials(login, Accounts.UNKNOWN);
    }
}
