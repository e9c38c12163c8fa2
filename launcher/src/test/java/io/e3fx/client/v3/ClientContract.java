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
 * What the client may expect of a cluster. It runs on the test kit, our members and real etcd, so that tests on the kit can be
 * trusted. All tests share one cluster of three members.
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
