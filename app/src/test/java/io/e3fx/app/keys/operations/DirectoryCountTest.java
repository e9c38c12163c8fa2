package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.auth.Accounts;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DirectoryCountTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @Test
    void doesNotCountADirectoryThatIsPartlyUnreadable() throws Exception {
        cluster.put("/d/own/k", "");
        Credentials user = cluster.addUser("u", "/d/own/");
        cluster.enableAuth();
        ConnectionSettings access = ConnectionSettings.of(cluster.endpoints())
                .in(kit.environment())
                .with(ApiVersion.V3)
                .as(user, Accounts.UNKNOWN);
        try (Session session = new Session(access, _ -> {}, _ -> {}, _ -> {})) {
            assertThat(DirectoryCount.of(session.keys(), Key.of("/d"), Long.MAX_VALUE))
                    .isInstanceOfSatisfying(
                            DirectoryCount.PartlyUnreadable.class,
                            count -> assertThat(count.first()).hasToString("[/d/, /d/own/)"));
            assertThat(DirectoryCount.of(session.keys(), Key.of("/d/own"), Long.MAX_VALUE))
                    .isEqualTo(new DirectoryCount.Exact(1, 0, true));
        }
    }
}
