package io.e3fx.app.keys.operations;

import io.e3fx.app.v2.V2Writes;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Realistic sample keys for trying out the app. */
public final class SampleKeys {

    private record Sample(String key, String value, Ttl ttl) {}

    private static final List<Sample> SAMPLES = List.of(
            permanent("/config/checkout/database", """
                            {
                              "host": "db-1.internal",
                              "port": 5432,
                              "name": "checkout",
                              "pool": {
                                "min": 4,
                                "max": 32,
                                "timeoutSeconds": 5
                              },
                              "readReplicas": [
                                "db-2.internal",
                                "db-3.internal"
                              ],
                              "tls": true
                            }
                            """),
            permanent("/config/checkout/limits", """
                            requestsPerSecond: 250
                            burst: 500
                            # carts that nobody touched
                            cartLifetime: 72h
                            """),
            permanent("/config/checkout/currency", "EUR"),
            permanent("/config/search/index", """
                            {
                              "shards": 6,
                              "replicas": 1,
                              "refreshInterval": "5s",
                              "languages": ["de", "en", "fr"]
                            }
                            """),
            permanent("/config/search/log.level", "info"),
            permanent("/config/mail/smtp", """
                            host=smtp.internal
                            port=587
                            starttls=true
                            from=shop@example.org
                            """),
            permanent("/gateway/routes/1", """
                    {"id":"1","uri":"\\/orders\\/*","methods":["GET","POST"],"upstream":{"type":"roundrobin",\
                    "nodes":{"10.0.3.17:8080":1,"10.0.3.18:8080":1},"timeout":{"connect":6,"send":6,"read":6}},\
                    "update_time":1735600000}"""),
            permanent("/flags/new-checkout", "true"),
            permanent("/flags/dark-launch-search", "25%"),
            permanent("/flags/maintenance", "false"),
            permanent("/services/checkout/10.0.3.17:8080", "{\"version\": \"4.12.1\", \"zone\": \"a\"}"),
            permanent("/services/checkout/10.0.3.18:8080", "{\"version\": \"4.12.1\", \"zone\": \"b\"}"),
            permanent("/services/search/10.0.4.21:9200", "{\"version\": \"2.8.0\", \"zone\": \"a\"}"),
            new Sample("/leases/leader/scheduler", "scheduler-2", Ttl.of(Duration.ofMinutes(20))),
            new Sample("/leases/jobs/nightly-report", "worker-7", Ttl.of(Duration.ofMinutes(45))),
            new Sample("/leases/sessions/4f9a", "{\"user\": \"anna\"}", Ttl.of(Duration.ofMinutes(5))));

    private SampleKeys() {}

    /**
     * Creates the sample keys that do not exist yet, and returns how many were created. Blocks.
     *
     * @param hasDirectories whether to create the directories explicitly, so that an undo removes them too
     */
    public static int write(KeyAccess keys, boolean hasDirectories) throws EtcdException {
        Set<TreePath> directories = new HashSet<>();
        int created = 0;
        for (Sample sample : SAMPLES) {
            TreePath path = TreePath.of(sample.key());
            if (hasDirectories) {
                createDirectory(keys, path.parent(), directories);
            }
            created += switch (keys.create(path.key(), Bytes.of(sample.value()), sample.ttl())) {
                case WriteOutcome.Applied _ -> 1;
                case WriteOutcome.Conflict _ -> 0;
                case WriteOutcome.Rejected(var failure) -> throw failure;
                case WriteOutcome.Unknown(var failure) -> throw failure;
            };
        }
        return created;
    }

    private static void createDirectory(KeyAccess keys, TreePath directory, Set<TreePath> visited) {
        if (!directory.isRoot() && visited.add(directory)) {
            createDirectory(keys, directory.parent(), visited);
            // The directory may exist. Any other failure recurs when its first key is created.
            var _ = keys.write(V2Writes.putDirectory(directory, Ttl.NONE, Guard.Existence.MUST_NOT_EXIST));
        }
    }

    private static Sample permanent(String key, String value) {
        return new Sample(key, value, Ttl.NONE);
    }
}
