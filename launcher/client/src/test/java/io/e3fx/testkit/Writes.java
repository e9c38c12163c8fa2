package io.e3fx.testkit;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.v3.V3Client;

/** Writes that a test expects to succeed. */
public final class Writes {
    private Writes() {}

    /**
     * Executes a write and returns its event. Throws if the write was rejected or has an unknown outcome. A conflict
     * fails the test.
     */
    public static WriteEvent applied(ClusterClient client, Write write) throws EtcdException {
        return switch (client.keys().write(write)) {
            case WriteOutcome.Applied(WriteEvent event) -> event;
            case WriteOutcome.Rejected(EtcdException failure) -> throw failure;
            case WriteOutcome.Unknown(EtcdException failure) -> throw failure;
            case WriteOutcome.Conflict conflict -> throw new AssertionError(conflict);
        };
    }

    /** Reads the lease of a key, which must have one. */
    public static Lease leaseOf(V3Client client, String key) throws EtcdException, InterruptedException {
        return client.leases()
                .read(client.keys().get(Key.of(key)).orElseThrow().lease())
                .orElseThrow();
    }
}
