package io.e3fx.launcher.cluster.process;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.admin.MemberFault.Effect;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.ChangingCluster;
import io.e3fx.launcher.cluster.ChangingCluster.ClusterNode;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Three member processes and the faults that can be injected into them. Members are identified by slot, an index from 0
 * to 2. A member that replaces another takes its slot. Only {@link #clientUrl} is thread-safe.
 */
public final class FaultyCluster implements AutoCloseable {
    public static final int SIZE = 3;

    /** Makes snapshots frequent, so that members are killed while taking a snapshot and restart from a snapshot. */
    private static final String[] FLAGS = {
        "--snapshot-count", "50", "--fault-injection", "--strict-reconfig-check=false"
    };

    private final ChangingCluster cluster;
    private final List<ClusterNode> members = new CopyOnWriteArrayList<>();
    private int lastNumber;

    /** What the test does while a fault lasts. */
    @FunctionalInterface
    public interface ConcurrentAction {
        void run() throws Exception;
    }

    /** Prepares the cluster without starting any process. */
    public FaultyCluster(Path folder) throws Exception {
        cluster = new ChangingCluster(folder);
        for (int slot = 0; slot < SIZE; slot++) {
            members.add(newMember());
        }
    }

    /** Bootstraps the cluster and waits until it is healthy. */
    public void start() throws Exception {
        cluster.bootstrap(members, FLAGS);
    }

    public String clientUrl(int slot) {
        return members.get(slot).clientUrl();
    }

    /** Waits for a leader and returns its slot, which is its index in the member list. */
    public int leader() throws Exception {
        ClusterFixture.await("a current member leads", TIMEOUT, () -> members.contains(cluster.leader(member(0))));
        return Math.max(0, members.indexOf(cluster.leader(member(0))));
    }

    /** Waits until all members are healthy; fails if one has exited. */
    public void awaitHealthy() throws Exception {
        for (ClusterNode member : members) {
            cluster.awaitHealthy(member);
        }
    }

    /** Sends SIGKILL to {@code count} members, beginning at {@code slot}, then restarts them. */
    public void kill(int slot, int count, ConcurrentAction concurrently) throws Exception {
        List<ClusterNode> victims =
                Stream.iterate(slot, i -> i + 1).limit(count).map(this::member).toList();
        victims.forEach(victim -> victim.process().destroyForcibly());
        for (ClusterNode victim : victims) {
            victim.process().waitFor();
        }
        concurrently.run();
        for (ClusterNode victim : victims) {
            cluster.start(victim, "existing", members, FLAGS);
        }
    }

    /** Sends SIGTERM to a member, then restarts it. */
    public void stop(int slot, ConcurrentAction concurrently) throws Exception {
        Process process = member(slot).process();
        // Use the handle to send only SIGTERM. Process.destroy would also close standard input, which by itself makes
        // the member exit.
        process.toHandle().destroy();
        assertThat(process.waitFor(TIMEOUT)).as("exits after SIGTERM").isTrue();
        concurrently.run();
        cluster.start(member(slot), "existing", members, FLAGS);
    }

    /** Sends SIGSTOP to a member, then SIGCONT. */
    public void pause(int slot, ConcurrentAction concurrently) throws Exception {
        long pid = member(slot).process().pid();
        Signals.pause(pid);
        concurrently.run();
        Signals.resume(pid);
    }

    /** Drops all messages between a member and its peers; clients still reach it. */
    public void partition(int slot, ConcurrentAction concurrently) throws Exception {
        ClusterNode member = member(slot);
        String token = Files.readString(cluster.dataDir(member).resolve("member/admin-token"));
        ClientLimits limits = ClientLimits.defaults().withTimeouts(TIMEOUT, TIMEOUT);
        try (AdminClient admin = new AdminClient(
                member.endpoint(), token.strip(), ClientOptions.defaults().withLimits(limits))) {
            admin.inject(new Effect.Drop(), Duration.ofHours(1));
            concurrently.run();
            admin.heal();
        }
    }

    /** Kills a member and deletes its data, then removes it and adds it again at the same URLs. */
    public void wipe(int slot, ConcurrentAction concurrently) throws Exception {
        ClusterNode member = member(slot);
        cluster.kill(member);
        Folders.delete(cluster.dataDir(member));
        concurrently.run();
        cluster.requestRemoval(member(slot + 1), member);
        cluster.add(member(slot + 1), member);
        cluster.start(member, "existing", members, FLAGS);
    }

    /** Adds a fourth member, then removes the running member of this slot. */
    public void replace(int slot, ConcurrentAction concurrently) throws Exception {
        ClusterNode added = newMember();
        List<ClusterNode> four = new ArrayList<>(members);
        four.add(added);
        cluster.add(member(slot + 1), added);
        cluster.start(added, "existing", four, FLAGS);
        cluster.awaitHealthy(added);
        concurrently.run();
        cluster.remove(member(slot + 1), member(slot));
        members.set(slot, added);
    }

    private ClusterNode member(int slot) {
        return members.get(slot % SIZE);
    }

    private ClusterNode newMember() throws Exception {
        lastNumber++;
        return cluster.build("m" + lastNumber);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
