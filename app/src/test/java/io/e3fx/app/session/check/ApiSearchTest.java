package io.e3fx.app.session.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ApiSearchTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    @Test
    void opensV3ForAUserWithoutKeysIfV2RequiresRoot() {
        TestCluster cluster = kit.cluster(1, MemberFlags.DEFAULT.withV2BehindV3Auth());
        Credentials user = cluster.addUser("app", "/app/");
        cluster.enableAuth();
        ConnectionSettings access = ConnectionSettings.of(cluster.endpoints())
                .withCredentials(user, Accounts.UNKNOWN)
                .withEnvironment(kit.environment());

        assertThat(kit.clock().call(() -> ApiSearch.of(access))).contains(ApiVersion.V3);
    }
}
