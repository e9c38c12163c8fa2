package io.e3fx.app;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Snapshot files of clusters in the test kit. */
public final class KitSnapshots {

    private KitSnapshots() {}

    /** Does what {@code etcdctl snapshot save} does. */
    public static void save(TestCluster cluster, Path file) throws EtcdException, IOException, InterruptedException {
        try (V3Client client = (V3Client) cluster.otherClient(ApiVersion.V3);
                OutputStream out = Files.newOutputStream(file)) {
            client.maintenance().snapshot(cluster.endpoints().getFirst(), (part, _) -> {
                out.write(part);
                return true;
            });
        }
    }
}
