package io.e3fx.testkit;

import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Routing;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Permission;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Cluster setups that tend to reveal bugs that a plain, healthy cluster hides. All have v3 keys below {@code /app} and
 * {@code /other}, two leases and some history. The app's tests run bulk reads, writes and maintenance against every
 * setup.
 */
public enum AwkwardCluster {
    /** A healthy cluster, as the baseline. */
    TIDY(3),

    /**
     * The member listens on another port than it advertises, as with a port mapping. Nothing listens at the advertised
     * URL.
     */
    MAPPED_PORT(1) {
        @Override
        void arrange(Fixture fixture) {
            fixture.mapPorts();
        }
    },

    /** An unrelated server with the same cluster and member IDs listens at the member's advertised URL. */
    TWINS(1) {
        @Override
        void arrange(Fixture fixture) {
            fixture.addTwin();
        }
    },

    /**
     * Another three-member cluster with the same IDs listens at the advertised URLs. The user can reach only one member
     * of the real cluster.
     */
    TWIN_CLUSTERS(3) {
        @Override
        void arrange(Fixture fixture) {
            fixture.addTwin();
        }
    },

    /** The only address is a round-robin load balancer, whose URL all members advertise. */
    BEHIND_LOAD_BALANCER(3) {
        @Override
        void arrange(Fixture fixture) {
            fixture.balancer = Optional.of(fixture.kit.balance(fixture.cluster, Routing.PER_CONNECTION));
        }
    },

    /** The first address that the user enters belongs to a learner. */
    LEARNER(2) {
        @Override
        void arrange(Fixture fixture) {
            fixture.addLearner();
        }
    },

    /** The first address that the user enters belongs to a partitioned member, which lacks the latest writes. */
    STALE_MEMBER(3) {
        @Override
        void arrange(Fixture fixture) {
            fixture.usableVoters.removeFirst().isolate();
        }
    },

    /**
     * A cluster that loses its quorum in {@link Fixture#injectLateFaults}. Two members keep running but cannot reach
     * each other. One of them is stale, and the other is up to date.
     */
    NO_QUORUM(3) {
        @Override
        void arrange(Fixture fixture) {
            STALE_MEMBER.arrange(fixture);
            fixture.lateFaults.add(fixture.cluster.member("m3")::kill);
            fixture.usableVoters.clear();
        }
    },

    /** The user is not root, and has no permission for a range in the middle of {@code /app}. */
    RESTRICTED_USER(2) {
        @Override
        void arrange(Fixture fixture) {
            fixture.user = Optional.of(fixture.cluster.addUser("alice"));
            fixture.permit("/", "/app/private/");
            fixture.permit("/app/private0", "0");
            fixture.cluster.enableAuth();
        }
    },

    KEYS_BELOW_KEYS(1) {
        @Override
        void arrange(Fixture fixture) {
            List.of("/app", "/app/dir", "/app/edited/below", "/other/dir", "/other/dir/same/below")
                    .forEach(key -> fixture.cluster.put(key, "nested"));
        }
    },

    /** Some key names become equal when decoded as text, and some contain the byte 0x00 or 0xff. */
    BINARY_NAMES(1) {
        @Override
        void arrange(Fixture fixture) {
            for (String name :
                    List.of("/app/dir/\376", "/app/dir/\377", "/app/\0", "/app/\377/\377", "/other/dir/\375")) {
                Bytes bytes = Bytes.of(name.getBytes(StandardCharsets.ISO_8859_1));
                fixture.cluster.put(bytes, bytes, 0);
            }
        }
    },

    /**
     * Behaves like etcd 3.7: keys-only ranges omit leases, and a learner rejects requests with a different status code.
     */
    ETCD_3_7(2) {
        @Override
        MemberFlags flags() {
            return MemberFlags.ETCD_3_7;
        }

        @Override
        void arrange(Fixture fixture) {
            fixture.addLearner();
        }
    };

    /** The number of revisions that {@link #writeLatestKeys} adds. */
    private static final int LATEST_WRITES = 4;

    private final int voterCount;

    AwkwardCluster(int voterCount) {
        this.voterCount = voterCount;
    }

    public Fixture start(TestKit kit) {
        Fixture fixture = new Fixture(kit, kit.cluster(voterCount, flags()));
        writeOldKeys(fixture.cluster);
        arrange(fixture);
        writeLatestKeys(fixture.cluster);
        return fixture;
    }

    MemberFlags flags() {
        return MemberFlags.DEFAULT;
    }

    /** Sets up this scenario. Runs before {@link #writeLatestKeys}. */
    void arrange(Fixture fixture) {}

    private static void writeOldKeys(TestCluster cluster) {
        List.of(
                        "/app/deleted",
                        "/app/dir/same",
                        "/app/edited",
                        "/apple",
                        "/other/dir/same",
                        "/other/edited",
                        "/other/extra",
                        "/other/private/key")
                .forEach(key -> cluster.put(key, "old"));
        cluster.put("/app/dir/leased", "old", cluster.grantLease(Duration.ofMinutes(30)));
        cluster.put("/app/private/key", "old", cluster.grantLease(Duration.ofDays(1)));
    }

    private static void writeLatestKeys(TestCluster cluster) {
        cluster.put("/app/edited", "recent");
        cluster.put("/app/recent", "recent");
        cluster.put("/app/dir/recent", "recent");
        cluster.delete("/app/deleted");
    }

    /** A running cluster, with the user's connection settings and the keys and members that the user can access. */
    public static final class Fixture {
        private final TestKit kit;
        private final TestCluster cluster;
        private final List<TestMember> endpointMembers;
        private final List<TestMember> usableVoters;
        private final List<KeyRange> permitted = new ArrayList<>();
        private final List<Runnable> lateFaults = new ArrayList<>();
        private Optional<Credentials> user = Optional.empty();
        private Optional<Balancer> balancer = Optional.empty();
        private Optional<TestCluster> twin = Optional.empty();

        private Fixture(TestKit kit, TestCluster cluster) {
            this.kit = kit;
            this.cluster = cluster;
            endpointMembers = new ArrayList<>(cluster.members());
            usableVoters = new ArrayList<>(cluster.members());
        }

        public TestCluster cluster() {
            return cluster;
        }

        public Optional<TestCluster> twin() {
            return twin;
        }

        /** The addresses that the user enters. */
        public List<Endpoint> endpoints() {
            return balancer.map(only -> List.of(only.endpoint()))
                    .orElse(endpointMembers.stream().map(TestMember::endpoint).toList());
        }

        /** Whether an address that the user enters leads to the member. */
        public boolean reaches(TestMember member) {
            return endpointMembers.contains(member);
        }

        /** Returns the restricted user's credentials, or empty if authentication is disabled. */
        public Optional<Credentials> restrictedUser() {
            return user;
        }

        /** Whether the user may read and write the key. */
        public boolean isPermitted(Bytes key) {
            return user.isEmpty()
                    || permitted.stream().anyMatch(range -> range.contains(ByteString.owning(key.toArray())));
        }

        /**
         * Returns the voters that are reachable by the user and still have a quorum after {@link #injectLateFaults}.
         */
        public List<TestMember> usableVoters() {
            return List.copyOf(usableVoters);
        }

        public boolean keepsQuorum() {
            return !usableVoters.isEmpty();
        }

        /**
         * Injects the scenario's remaining faults, and gives clients time to notice them. These faults are deferred
         * because they would prevent the test from connecting and setting up.
         */
        public void injectLateFaults() {
            while (!lateFaults.isEmpty()) {
                lateFaults.removeFirst().run();
                kit.clock().advance(Duration.ofSeconds(1));
            }
        }

        private void addLearner() {
            endpointMembers.addFirst(cluster.addLearner());
        }

        /**
         * Simulates a port mapping: each member listens on a new port that it does not advertise. The user knows only
         * the first member's new port.
         */
        private void mapPorts() {
            cluster.members().forEach(member -> member.listenAt(kit.freeEndpoint()));
            endpointMembers.subList(1, endpointMembers.size()).clear();
            usableVoters.retainAll(endpointMembers);
        }

        /**
         * Starts a second cluster with the same IDs, revision and leases. If the app sends a write there by mistake,
         * the write's guard does not stop it, so a test can detect the mistake.
         */
        private void addTwin() {
            TestCluster other = cluster.twin();
            for (TestMember member : other.members()) {
                member.listenAt(cluster.member(member.name()).endpoint());
                member.advertise(member.endpoint().toString());
            }
            mapPorts();
            writeOldKeys(other);
            long lease = other.entry("/app/dir/leased").orElseThrow().lease();
            while (other.revision() < cluster.revision() + LATEST_WRITES) {
                other.put("/app/twin" + other.revision(), "old", lease);
            }
            twin = Optional.of(other);
        }

        private void permit(String from, String end) {
            permitted.add(new KeyRange(ByteString.of(from), ByteString.of(end)));
            cluster.commit(new V3AuthChange.GrantPermission(
                    user.orElseThrow().user(), new V3Permission(V3Permission.Type.READWRITE, permitted.getLast())));
        }
    }
}
