package io.e3fx.launcher.cli;

import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.FanOut;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.MemberStats;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.admin.MemberFaults;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Asks the running members of a cluster about themselves, all at once. */
final class MemberQueries {

    /** A healthy member of this machine answers within milliseconds; a command waits no longer than this for one. */
    private static final ClientLimits IMPATIENT =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofMillis(1500));

    /**
     * The answers of one member; empty when it did not answer.
     *
     * @param seen the member, as it looks from outside
     * @param isServing whether it is in touch with a leader
     * @param stats its own statistics
     * @param root its reply about the root, which has its indexes
     * @param faults its faults on purpose
     */
    record Told(
            ClusterStatus.Sighted seen,
            boolean isServing,
            Optional<MemberStats> stats,
            Optional<Reply<Boolean>> root,
            Optional<MemberFaults> faults) {

        static Told nothing(ClusterStatus.Sighted seen) {
            return new Told(seen, false, Optional.empty(), Optional.empty(), Optional.empty());
        }

        /** The term it is in. */
        OptionalLong raftTerm() {
            return root.map(Reply::raftTerm).orElse(OptionalLong.empty());
        }

        /** The last entry that it has applied. */
        OptionalLong raftIndex() {
            return root.map(Reply::raftIndex).orElse(OptionalLong.empty());
        }

        /** The index of its newest change. */
        OptionalLong etcdIndex() {
            return root.map(Reply::etcdIndex).orElse(OptionalLong.empty());
        }

        String name() {
            return seen.member().name();
        }

        boolean isLeader() {
            return isServing
                    && stats.filter(said -> said.role() == MemberStats.Role.LEADER)
                            .isPresent();
        }

        /** leader, follower or candidate. */
        Optional<String> role() {
            return stats.map(said -> said.role().name().toLowerCase(Locale.ROOT));
        }
    }

    private MemberQueries() {}

    /** In the members' order. */
    static List<Told> of(ClusterStatus cluster) throws InterruptedException {
        try (V2Client client = new V2Client(cluster.layout().endpoints(), IMPATIENT)) {
            return FanOut.poll(
                    Scheduler.SYSTEM,
                    cluster.members(),
                    seen -> ask(seen, client.via(seen.member().endpoint())));
        }
    }

    /** The keyspace that has auth disabled while the other has it enabled, according to the leader or else any ready member. */
    static Optional<String> unprotectedKeyspace(List<Told> members) throws InterruptedException {
        Optional<Told> asked = members.stream()
                .filter(Told::isLeader)
                .findFirst()
                .or(() -> members.stream()
                        .filter(told -> told.stats().isPresent())
                        .findFirst());
        return asked.isPresent()
                ? new MemberAdmin(asked.get().seen().member(), IMPATIENT).unprotectedKeyspace()
                : Optional.empty();
    }

    private static Told ask(ClusterStatus.Sighted seen, V2Client member) throws InterruptedException {
        if (!(seen.state() instanceof MemberState.Up)) {
            return Told.nothing(seen);
        }
        Optional<MemberFaults> faults = new MemberAdmin(seen.member(), IMPATIENT).faults();
        try {
            MemberStats stats = member.stats().value();
            boolean isServing = member.isReady();
            return new Told(seen, isServing, Optional.of(stats), root(member), faults);
        } catch (EtcdException _) {
            return new Told(seen, false, Optional.empty(), Optional.empty(), faults);
        }
    }

    /** Absent where guests may not read. */
    private static Optional<Reply<Boolean>> root(V2Client member) throws InterruptedException {
        try {
            return Optional.of(member.exists(Key.ROOT));
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }
}
