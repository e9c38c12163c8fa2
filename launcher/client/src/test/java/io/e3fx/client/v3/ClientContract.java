package io.e3fx.client.v3;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract tests for the behaviour that the client expects of a cluster. They run on the test kit, on e3fx members and
 * on real etcd, which shows that the kit behaves like a real cluster. All tests share one three-member cluster.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
abstract class ClientContract
        implements KeysContract,
                SubtreeContract,
                LeaseContract,
                MaintenanceContract,
                BothApisContract,
                ConsensusContract {

    private Servers servers;

    abstract Servers create(Path folder) throws Exception;

    @Override
    public Servers servers() {
        return servers;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        servers = create(folder);
        servers.start(3);
    }

    @AfterAll
    void stop() {
        if (servers != null) {
            servers.close();
        }
    }

    @BeforeEach
    void reset() throws Exception {
        servers.reset();
    }
}
