package io.e3fx.launcher.cluster.process;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.admin.MemberFault.Effect;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.ChangingCluster;
import io.e3fx.launcher.cluster.ChangingCluster.ClusterNode;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.ClusterInfoCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Member processes and the faults that can be injected into them. Members are identified by slot, an index from 0. A
 * member that replaces another takes its slot. Only {@link #clientUrl} is thread-safe.
 */
public final class FaultyCluster implements AutoCloseable {
    /** Makes snapshots frequent, so that members are killed while taking a snapshot and restart from a snapshot. */
    private static final String[] FLAGS = {
        "--snapshot-count", "50", "--fault-injection", "--strict-reconfig-check=false"
    };

    private final ChangingCluster cluster;
    private final List<ClusterNode> members = new CopyOnWriteArrayList<>();
    private final List<ClusterNode> initialMembers;

    /** The faults by slot, oldest first. A member that has never started counts as stopped. */
    private final SequencedMap<Integer, Fault> faults = new LinkedHashMap<>();

    private int lastNumber;

    public enum Fault {
        /** SIGKILL. */
        KILL,
        /** SIGTERM. */
        STOP,
        /** SIGSTOP. */
        PAUSE,
        /** Drops all messages between a member and its peers; clients still reach it. */
        PARTITION
    }

    /** Prepares the cluster without starting any process. */
    public FaultyCluster(Path folder, int size) throws Exception {
        cluster = new ChangingCluster(folder);
        for (int slot = 0; slot < size; slot++) {
            members.add(newMember());
            faults.put(slot, Fault.STOP);
        }
        initialMembers = List.copyOf(members);
    }

    /** Bootstraps the cluster and waits until it is healthy. The late members start when they are healed. */
    public void start(int lateCount) throws Exception {
        heal(members.size() - lateCount);
        awaitHealthy();
        for (ClusterNode member : members) {
            assertThat(ChangingCluster.findId(members.getFirst(), member)).isTrue();
        }
    }

    public String clientUrl(int slot) {
        return members.get(slot).clientUrl();
    }

    /** Returns the slots without a fault. */
    public List<Integer> connected() {
        return IntStream.range(0, members.size())
                .filter(slot -> !faults.containsKey(slot))
                .boxed()
                .toList();
    }

    public boolean hasMajority() {
        return connected().size() > members.size() / 2;
    }

    /** Returns the slots of the members that respond to clients, but cannot reach a majority. */
    public List<Integer> inMinority() {
        return IntStream.range(0, members.size())
                .filter(slot -> faults.containsKey(slot) ? faults.get(slot) == Fault.PARTITION : !hasMajority())
                .boxed()
                .toList();
    }

    /** Waits for a leader, and returns the connected slot at this distance from it. */
    public int fromLeader(int distance) throws Exception {
        List<ClusterNode> connected = connectedMembers();
        AtomicInteger leader = new AtomicInteger();
        ClusterFixture.await("a connected member leads", TIMEOUT, () -> {
            leader.set(connected.indexOf(cluster.leader(connected.getFirst())));
            return leader.get() >= 0;
        });
        return connected().get((leader.get() + distance) % connected.size());
    }

    /** Waits until the connected members are healthy and know the current voters; fails if one has exited. */
    public void awaitSettled() throws Exception {
        awaitHealthy();
        Set<String> ids = members.stream().map(ClusterNode::id).collect(toSet());
        for (ClusterNode member : connectedMembers()) {
            ClusterFixture.await(
                    member.name() + " has the voters " + ids,
                    TIMEOUT,
                    () -> voters(member).equals(ids));
        }
    }

    private void awaitHealthy() throws Exception {
        for (ClusterNode member : connectedMembers()) {
            cluster.awaitHealthy(member);
        }
    }

    /** Reads Raft's committed voters from the disk, because the APIs list an added member before it votes. */
    private Set<String> voters(ClusterNode member) throws IOException {
        byte[] stored = Files.readAllBytes(cluster.dataDir(member).resolve("member/peers"));
        return ClusterInfoCodec.decode(stored).voters().stream()
                .map(MemberId::text)
                .collect(toSet());
    }

    /** Injects a fault into a connected member. It lasts until {@link #heal}. */
    public void inject(Fault fault, int slot) throws Exception {
        ClusterNode member = members.get(slot);
        faults.put(slot, fault);
        switch (fault) {
            case KILL -> cluster.kill(member);
            case STOP -> {
                // Use the handle to send only SIGTERM. Process.destroy would also close standard input, which by
                // itself makes the member exit.
                member.process().toHandle().destroy();
                assertThat(member.process().waitFor(TIMEOUT))
                        .as("exits after SIGTERM")
                        .isTrue();
            }
            case PAUSE -> Signals.pause(member.process().pid());
            case PARTITION -> {
                try (AdminClient admin = admin(member)) {
                    admin.inject(new Effect.Drop(), Duration.ofHours(1));
                }
            }
        }
    }

    /** Ends the oldest faults, without waiting for the members to recover. */
    public void heal(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            Map.Entry<Integer, Fault> oldest = faults.pollFirstEntry();
            ClusterNode member = members.get(oldest.getKey());
            switch (oldest.getValue()) {
                case KILL, STOP -> {
                    if (hasStarted(member)) {
                        cluster.start(member, "existing", members, FLAGS);
                    } else {
                        cluster.start(member, "new", initialMembers, FLAGS);
                    }
                }
                case PAUSE -> Signals.resume(member.process().pid());
                case PARTITION -> {
                    try (AdminClient admin = admin(member)) {
                        admin.heal();
                    }
                }
            }
        }
    }

    /** Sends SIGKILL to all members at once. Those that already had a fault are still the first to be healed. */
    public void killAll() throws Exception {
        List<ClusterNode> running =
                members.stream().filter(ClusterNode::isAlive).toList();
        running.forEach(member -> member.process().destroyForcibly());
        for (ClusterNode member : running) {
            inject(Fault.KILL, members.indexOf(member));
        }
    }

    /** Kills the member with the newest fault and deletes its data, then removes it and adds it at the same URLs. */
    public void wipe() throws Exception {
        ClusterNode through = connectedMembers().getFirst();
        ClusterNode member = members.get(faults.pollLastEntry().getKey());
        if (hasStarted(member)) {
            cluster.kill(member);
            Folders.delete(cluster.dataDir(member));
        }
        cluster.requestRemoval(through, member);
        cluster.add(through, member);
        cluster.start(member, "existing", members, FLAGS);
    }

    /** Adds a member, and then removes the connected member of this slot. */
    public void replace(int slot) throws Exception {
        ClusterNode added = newMember();
        List<ClusterNode> others = new ArrayList<>(connectedMembers());
        others.remove(members.get(slot));
        cluster.add(others.getFirst(), added);
        members.add(added);
        cluster.start(added, "existing", members, FLAGS);
        awaitSettled();
        cluster.remove(others.getFirst(), members.get(slot));
        members.set(slot, members.removeLast());
    }

    private boolean hasStarted(ClusterNode member) {
        return Files.exists(cluster.dataDir(member));
    }

    private List<ClusterNode> connectedMembers() {
        return connected().stream().map(members::get).toList();
    }

    private AdminClient admin(ClusterNode member) throws IOException {
        String token = Files.readString(cluster.dataDir(member).resolve("member/admin-token"));
        ClientLimits limits = ClientLimits.defaults().withTimeouts(TIMEOUT, TIMEOUT);
        return new AdminClient(
                member.endpoint(), token.strip(), ClientOptions.defaults().withLimits(limits));
    }

    private ClusterNode newMember() throws Exception {
        lastNumber++;
        return cluster.build("m" + lastNumber);
    }

    /** Lists the members with their faults. */
    @Override
    public String toString() {
        return IntStream.range(0, members.size())
                .mapToObj(slot -> members.get(slot).name() + (faults.containsKey(slot) ? " " + faults.get(slot) : ""))
                .toList()
                .toString();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
