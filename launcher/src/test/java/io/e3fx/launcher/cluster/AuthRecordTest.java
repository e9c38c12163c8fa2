package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Credentials;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.Security;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the next start makes of the record of auth. No member is started. */
class AuthRecordTest {
    private static final Credentials TYPED = new Credentials("root", "typed");
    private static final ClusterSpec WITH_AUTH = ClusterSpec.ANY.withSecurity(new Security(false, true));

    private final KnownCluster cluster;
    private final AuthRecord auth;

    AuthRecordTest(@TempDir Path home) throws Exception {
        cluster = new KnownCluster(ClusterFixture.prepare(home.resolve("demo")));
        Files.createDirectory(cluster.folder().resolve("etcd1.etcd"));
        auth = new AuthRecord(cluster.folder());
    }

    @Test
    void startKeepsAPasswordThatIsNotStored() throws Exception {
        var _ = new AuthRecord(cluster.folder()).updateLogin(TYPED, false);
        auth.set(true);

        ClusterSecrets next = open(ClusterSpec.ANY);
        assertThat(next.isAuthPending()).isFalse();
        assertThat(next.access().credentials()).isEmpty();
    }

    @Test
    void resetKeepsAuthAndThePassword() throws Exception {
        var _ = new AuthRecord(cluster.folder()).updateLogin(TYPED, true);
        auth.set(true);
        new StoppedCluster(cluster).wipe(StoppedCluster.Extent.DATA);

        ClusterSecrets next = open(ClusterSpec.ANY);
        assertThat(next.isAuthPending()).isTrue();
        assertThat(next.access().login()).contains("root:typed");
    }

    @Test
    void passwordIsUnusedFromDisableUntilAuthIsRequested() throws Exception {
        var _ = new AuthRecord(cluster.folder()).updateLogin(TYPED, true);
        auth.set(true);
        auth.set(false);

        assertThat(open(ClusterSpec.ANY).access().credentials()).isEmpty();
        ClusterSecrets next = open(WITH_AUTH);
        assertThat(next.isAuthPending()).isTrue();
        assertThat(next.access().login()).contains("root:typed");
    }

    @Test
    void ownersMembershipChangeKeepsAuth() throws Exception {
        try (LocalCluster owner = LocalCluster.open(cluster.folder(), NodeRuntime.find(), _ -> {})) {
            auth.set(true);
            owner.members().removeEntry("etcd3");
        }

        assertThat(cluster.readStatus().members()).hasSize(2);
        assertThat(cluster.readStatus().layout().settings().security().auth()).isTrue();
    }

    private ClusterSecrets open(ClusterSpec spec) throws Exception {
        ClusterOpening.of(cluster.folder(), spec).release();
        return new ClusterSecrets(cluster.readStatus().layout().access());
    }
}
