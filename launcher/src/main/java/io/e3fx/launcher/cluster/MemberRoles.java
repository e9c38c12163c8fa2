package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.admin.MemberFault;
import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Resolves the words {@code leader} and {@code follower} to member names, by asking the members. Immutable. */
public final class MemberRoles {

    private static final String LEADER = "leader";
    private static final String FOLLOWER = "follower";

    /** How long to wait for an election: several election timeouts of a local cluster. */
    private static final Duration ELECTION_DEADLINE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(20);

    /** What a command needs of its member. */
    public enum Need {
        /** A member that is connected to its peers. */
        CONNECTED,
        /** A member with a fault: an isolated follower is preferred. */
        FAULTY,
        /** A member that is stopped or paused, and so has no role. */
        INACTIVE;

        static Need of(ClusterCommand command) {
            if (command instanceof ClusterCommand.Start
                    || command instanceof ClusterCommand.StartAfter
                    || command instanceof ClusterCommand.Resume) {
                return INACTIVE;
            }
            return command instanceof ClusterCommand.Heal ? FAULTY : CONNECTED;
        }
    }

    /** One member's view of the consensus. */
    record View(String name, RaftStatus raft, boolean isIsolated) {

        boolean isVoter() {
            return raft.voterIds().contains(raft.memberId());
        }

        /** An isolated member names its last leader until its election timeout, so its view does not count. */
        boolean supports(View leader) {
            return isVoter()
                    && (!isIsolated || raft.voterIds().size() == 1)
                    && raft.raftTerm() == leader.raft.raftTerm()
                    && raft.leaderId().equals(Optional.of(leader.raft.memberId()));
        }
    }

    private final List<String> names;
    private final List<MemberLayout> awake;

    /**
     * Creates an instance for the current state of a cluster.
     *
     * @param awake the members that are running and not paused
     */
    MemberRoles(List<MemberLayout> all, List<MemberLayout> awake) {
        this.names = all.stream().map(MemberLayout::name).toList();
        this.awake = List.copyOf(awake);
    }

    public static MemberRoles of(ClusterStatus status) {
        return new MemberRoles(
                status.layout().members(),
                status.members().stream()
                        .filter(one -> one.state() instanceof ProcessState.Up)
                        .map(ClusterStatus.ObservedMember::member)
                        .toList());
    }

    /** Whether the word is {@code leader} or {@code follower}, and no member has that name. */
    public boolean isRole(String word) {
        return (word.equals(LEADER) || word.equals(FOLLOWER)) && !names.contains(word);
    }

    /**
     * Returns the member that has the role, waiting for an election if necessary. Any other word is returned as it is.
     *
     * @throws ClusterException if no member has the role
     */
    public String resolve(String word, Need need) throws ClusterException, InterruptedException {
        if (!isRole(word)) {
            return word;
        }
        if (need == Need.INACTIVE) {
            List<String> inactive = new ArrayList<>(names);
            awake.forEach(member -> inactive.remove(member.name()));
            throw new ClusterException("a stopped or paused member is neither leader nor follower: "
                    + (inactive.isEmpty()
                            ? "all members are running"
                            : "use its name (" + String.join(", ", inactive) + ")"));
        }
        if (word.equals(FOLLOWER) && names.size() == 1) {
            throw new ClusterException("there is no follower: the cluster has only one member");
        }
        long deadlineNanos = System.nanoTime() + ELECTION_DEADLINE.toNanos();
        while (true) {
            List<View> views = views();
            Optional<String> found = word.equals(LEADER) ? leader(views).map(View::name) : follower(views, need);
            if (found.isPresent()) {
                return found.get();
            }
            long connected =
                    awake.size() - views.stream().filter(View::isIsolated).count();
            if (names.size() > 1 && connected <= names.size() / 2) {
                throw new ClusterException("there is no " + word + ": only " + connected + " of " + names.size()
                        + " members are running and connected, which is no quorum");
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new ClusterException("there is no " + word + ": no leader was elected within "
                        + ELECTION_DEADLINE.toSeconds() + " s");
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Returns the member that a majority of the voters, including itself, regard as the leader. */
    static Optional<View> leader(List<View> views) {
        return views.stream()
                .filter(leader -> leader.supports(leader)
                        && views.stream().filter(view -> view.supports(leader)).count()
                                > leader.raft().voterIds().size() / 2)
                .findFirst();
    }

    /** Returns the first voter that follows the leader. */
    static Optional<String> follower(List<View> views, Need need) {
        Optional<View> isolated = views.stream()
                .filter(view -> need == Need.FAULTY && view.isIsolated() && view.isVoter())
                .findFirst();
        return isolated.or(() -> leader(views)
                        .flatMap(leader -> views.stream()
                                .filter(view -> !view.equals(leader) && view.supports(leader))
                                .findFirst()))
                .map(View::name);
    }

    private List<View> views() throws InterruptedException {
        List<View> views = new ArrayList<>();
        for (MemberLayout member : awake) {
            try (AdminClient admin = MemberAdmin.of(member).client()) {
                boolean isIsolated = admin.faults().faults().stream()
                        .anyMatch(fault -> fault.isTotal() && !(fault.effect() instanceof MemberFault.Effect.Delay));
                views.add(new View(member.name(), admin.raft(), isIsolated));
            } catch (IOException | EtcdException _) {
                // A member that does not respond has no role.
            }
        }
        return views;
    }
}
