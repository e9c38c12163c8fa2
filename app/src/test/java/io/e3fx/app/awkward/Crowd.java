package io.e3fx.app.awkward;

import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.Optional;

/**
 * Many keys, directories, leases, users and roles. There are so many of each that one sequential request for each of
 * them takes at least {@link #SIZE} round trips.
 */
final class Crowd {

    static final int SIZE = 100;

    private static final String PREFIX = "/app/dir/many";
    private static final int KEYS_PER_DIRECTORY = 4;

    private Crowd() {}

    /** Adds the keys and directories to {@code /app/dir}. Each key has its own lease, and each lease its own TTL. */
    static void addTo(TestCluster cluster) {
        Duration ttl = Duration.ofMinutes(30);
        for (int number = 0; number < SIZE; number++) {
            for (int key = 0; key <= KEYS_PER_DIRECTORY; key++) {
                String name = PREFIX + "%03d".formatted(number) + (key == 0 ? "key" : "/key" + key);
                ttl = ttl.plusSeconds(1);
                cluster.put(name, "crowd", cluster.grantLease(ttl));
            }
            cluster.commit(new V3AuthChange.AddUser("account" + number, Optional.empty()));
            cluster.commit(new V3AuthChange.AddRole("account" + number));
        }
    }

    static boolean contains(String name) {
        return name.startsWith(PREFIX);
    }
}
