package io.e3fx.launcher.cluster;

import io.e3fx.client.admin.MemberFault;
import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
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
        /** A stopped member. It has no role, so either word means the only such member. */
        STOPPED,
        /** A paused member, which is chosen like a stopped one. */
        PAUSED;

        public static Need of(ClusterCommand command) {
            if (command instanceof ClusterCommand.Start || command instanceof ClusterCommand.StartAfter) {
                return STOPPED;
            }
            if (command instanceof ClusterCommand.Resume) {
                return PAUSED;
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

    private final ClusterStatus status;

    public MemberRoles(ClusterStatus status) {
        this.status = status;
    }

    /** Whether the word is {@code leader} or {@code follower}, and no member has that name. */
    public boolean isRole(String word) {
        return (word.equals(LEADER) || word.equals(FOLLOWER))
                && status.member(word).isEmpty();
    }

    /**
     * Returns the member that has the role, waiting for an election if necessary. Any other word is returned as it is.
     *
     * @throws ClusterException if no member has the role
     */
    public String resolve(String word, Need need) throws ClusterException, InterruptedException {
        try (MemberAdmins admins = new MemberAdmins()) {
            return resolve(word, need, admins);
        }
    }

    String resolve(String word, Need need, MemberAdmins admins) throws ClusterException, InterruptedException {
        if (!isRole(word)) {
            return word;
        }
        if (need == Need.STOPPED || need == Need.PAUSED) {
            return onlyInactive(word, need);
        }
        List<MemberLayout> voters = status.layout().members().stream()
                .filter(member -> !member.isLearner())
                .toList();
        int size = voters.size();
        if (word.equals(FOLLOWER) && size == 1) {
            throw new ClusterException(
                    status.members().size() == 1
                            ? "there is no follower: the cluster has only one member"
                            : "there is no follower: " + voters.getFirst().name()
                                    + " is the only voter; select a learner by its name");
        }
        long deadlineNanos = System.nanoTime() + ELECTION_DEADLINE.toNanos();
        while (true) {
            List<View> views = views(admins);
            Optional<String> found = word.equals(LEADER) ? leader(views).map(View::name) : follower(views, need);
            if (found.isPresent()) {
                return found.get();
            }
            long connected = status.awake().stream()
                            .filter(member -> !member.isLearner())
                            .count()
                    - views.stream()
                            .filter(view -> view.isIsolated() && view.isVoter())
                            .count();
            if (size > 1 && connected <= size / 2) {
                throw new ClusterException("there is no " + word + ": only " + connected + " of " + size
                        + (size == status.members().size() ? " members" : " voters")
                        + " are running and connected, which is no quorum");
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new ClusterException("there is no " + word + ": no leader was elected within "
                        + ELECTION_DEADLINE.toSeconds() + " s");
            }
            Thread.sleep(PAUSE);
        }
    }

    private String onlyInactive(String word, Need need) throws ClusterException {
        List<String> names = status.members().stream()
                .filter(one -> need == Need.PAUSED
                        ? one.state() instanceof ProcessState.Paused
                        : one.state().processId().isEmpty())
                .map(one -> one.member().name())
                .toList();
        if (names.size() == 1) {
            return names.getFirst();
        }
        String state = need == Need.PAUSED ? "paused" : "stopped";
        throw new ClusterException(
                names.isEmpty()
                        ? "no member is " + state
                        : "'" + word + "' is ambiguous, because " + String.join(", ", names) + " are " + state
                                + ": use a name");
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

    private List<View> views(MemberAdmins admins) throws InterruptedException {
        List<View> views = new ArrayList<>();
        for (MemberLayout member : status.awake()) {
            MemberAdmin admin = MemberAdmin.of(member, admins);
            Optional<RaftStatus> raft = admin.raft();
            if (raft.isPresent()) {
                boolean isIsolated = admin.faults().stream()
                        .flatMap(faults -> faults.faults().stream())
                        .anyMatch(fault -> fault.isTotal() && !(fault.effect() instanceof MemberFault.Effect.Delay));
                views.add(new View(member.name(), raft.get(), isIsolated));
            }
        }
        return views;
    }
}
