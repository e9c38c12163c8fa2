package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

class KitV3WritesTest extends V3WritesScenarios {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @BeforeEach
    void connectToKit() {
        connect(ConnectionSettings.of(cluster.endpoints()).withEnvironment(kit.environment()), (V3Client)
                cluster.otherClient(ApiVersion.V3));
    }

    @Override
    AtomicBoolean loseResponseWhen(BooleanSupplier isApplied, Runnable concurrently) {
        AtomicBoolean wasLost = new AtomicBoolean();
        cluster.traffic().dropNextResponse(SentRequest::isWrite, () -> {
            assertThat(isApplied.getAsBoolean()).isTrue();
            wasLost.set(true);
            concurrently.run();
        });
        return wasLost;
    }
}
