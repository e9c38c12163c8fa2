package io.e3fx.launcher.cluster;

import io.e3fx.client.cluster.Member;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.logs.NodeLog;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortPlan;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Entry;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Unfinished;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.MembershipChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Changes the membership of a cluster that this process owns, one change at a time. Each change is recorded in advance,
 * so that it can be completed after a crash. Thread-safe.
 */
final class MemberChanges {

    /**
     * How long to wait for a new member to join. Joining usually takes seconds, but this allows for starting and
     * fetching a snapshot on a slow, busy machine.
     */
    private static final Duration JOIN_DEADLINE = Duration.ofSeconds(90);

    /**
     * How long to wait for a removed member to exit. A member detects its removal within a second, unless it is
     * partitioned.
     */
    private static final Duration LEAVE_DEADLINE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(20);

    private final OwnedMembers cluster;
    private final ReentrantLock changeLock = new ReentrantLock(true);

    MemberChanges(OwnedMembers cluster) {
        this.cluster = cluster;
    }

    /** Returns whether a membership change is in progress for the member. */
    boolean isUnfinished(String member) {
        return cluster.record().has(member)
                && cluster.record().entry(member).unfinished().isPresent();
    }

    /**
     * Returns whether the member's process may be started. A new member cannot start until it has been added to the
     * cluster, which assigns its ID.
     */
    boolean mayRun(MemberLayout member) {
        boolean isJoining = cluster.record()
                .entry(member.name())
                .unfinished()
                .filter(Unfinished.Joining.class::isInstance)
                .isPresent();
        return !isJoining || Files.exists(member.dataDirectory());
    }

    /** Completes the changes that a crash interrupted, and emits an event for each one that fails. */
    void finishAll() throws ClusterException, InterruptedException {
        recordPromotions();
        for (Entry entry : cluster.record().members()) {
            if (entry.unfinished().isPresent()) {
                try {
                    finish(entry.name());
                } catch (ClusterException e) {
                    reportIfUnfinished(entry.name(), e);
                }
            }
        }
    }

    /** Takes note of the learners that another client, such as etcdctl, has promoted. */
    private void recordPromotions() throws ClusterException {
        for (MemberLayout member : cluster.layout().members()) {
            Entry entry = cluster.record().entry(member.name());
            if (entry.origin() == Origin.LEARNER && !member.isLearner()) {
                cluster.updateEntry(entry.promoted());
            }
        }
    }

    /** Makes a running learner a voter, and waits for it to catch up if necessary. Returns false if it is a voter. */
    boolean promote(String name) throws ClusterException, InterruptedException {
        changeLock.lockInterruptibly();
        try {
            recordPromotions();
            cluster.layout().requireNotRemoved(name);
            Entry entry = cluster.record().entry(name);
            if (entry.origin() != Origin.LEARNER) {
                return false;
            }
            if (entry.unfinished().isPresent()) {
                throw entry.unfinishedError();
            }
            // An owner that has just adopted the learner has not polled it yet.
            cluster.awaitStart(List.of(cluster.member(name)), JOIN_DEADLINE, JOIN_DEADLINE);
            Optional<String> problem = cluster.member(name).notReadyReason();
            if (problem.isPresent()) {
                throw new ClusterException("only a running learner can be promoted: " + problem.get());
            }
            MemberList members = memberListViaPeers(name);
            members.promote(members.id(cluster.layout().member(name))
                    .orElseThrow(() -> new ClusterException(name + " is no longer a member")));
            cluster.updateEntry(entry.promoted());
            return true;
        } catch (MemberList.NotAcceptedException e) {
            throw new ClusterException(e.message(), e);
        } finally {
            changeLock.unlock();
        }
    }

    /** Emits an event if the failure left the member's change incomplete. */
    void reportIfUnfinished(String name, ClusterException failure) {
        cluster.record().members().stream()
                .filter(entry -> entry.name().equals(name) && entry.unfinished().isPresent())
                .forEach(entry -> cluster.emit(new ClusterEvent.ChangeUnfinished(name, problem(entry, failure))));
    }

    private static String problem(Entry entry, ClusterException e) {
        String remedies = switch (entry.unfinished().orElseThrow()) {
            case Unfinished.Joining _, Unfinished.Wiping _ ->
                "try 'start " + entry.name() + "', or abandon the change with 'remove ";
            case Unfinished.Leaving _ -> "try 'remove ";
        };
        return e.getMessage() + ": " + remedies + entry.name() + "'";
    }

    /** Completes the member's pending change, if any. */
    void finish(String name) throws ClusterException, InterruptedException {
        changeLock.lockInterruptibly();
        try {
            Optional<Unfinished> change = cluster.record().entry(name).unfinished();
            if (change.isPresent()) {
                switch (change.get()) {
                    case Unfinished.Joining _ -> join(name);
                    case Unfinished.Leaving(var id) -> leave(name, Optional.of(id));
                    case Unfinished.Wiping(var id) -> wipeAndRejoin(name, Optional.of(id));
                }
            }
        } catch (MemberList.NotAcceptedException e) {
            throw new ClusterException(e.message(), e);
        } finally {
            changeLock.unlock();
        }
    }

    /**
     * Adds a member and waits until it is ready.
     *
     * @param wanted a name of letters, digits, dots, underscores and hyphens; empty for the first unused of etcd1,
     *     etcd2, and so on
     * @return the member's name
     * @throws ClusterException if another member is not ready, the cluster is at its member limit, or the
     *     new member does not become ready; in the last case, start it again or {@link #remove} it
     */
    String add(Optional<String> wanted, boolean isLearner) throws ClusterException, InterruptedException {
        changeLock.lockInterruptibly();
        try {
            ClusterRecord record = cluster.record();
            cluster.layout().requireNotRemoved(wanted.orElse(""));
            String name = newName(record, wanted);
            requireNoOtherChange(record, name);
            require(MembershipChange.ADD, name);
            List<Member> external = cluster.layout().external();
            register(name, isLearner ? Origin.LEARNER : Origin.JOINED);
            boolean needsPromotion =
                    !isLearner && hasLearnerAt(external, cluster.layout().member(name));
            if (needsPromotion) {
                cluster.updateEntry(cluster.record().entry(name).joining(true));
            }
            try {
                join(name);
            } catch (MemberList.NotAcceptedException e) {
                cluster.removeEntry(name);
                throw new ClusterException(e.message(), e);
            }
            if (needsPromotion) {
                var _ = promote(name);
            }
            return name;
        } finally {
            changeLock.unlock();
        }
    }

    /** Whether another client has added a learner at the new member's peer URL. The new member starts as that learner. */
    private static boolean hasLearnerAt(List<Member> external, MemberLayout member) {
        return external.stream()
                .filter(Member::isUnstarted)
                .filter(Member::isLearner)
                .anyMatch(learner -> learner.peerUrls().contains(member.peerUrl()));
    }

    /**
     * Assigns and records the member's ports. Locks the clusters' parent directory while doing so, so that no other
     * cluster gets the same ports.
     */
    private void register(String name, Origin origin) throws ClusterException, InterruptedException {
        Path folder = cluster.layout().folder();
        try (ClustersLock _ = ClustersLock.acquire(OtherClusterPorts.clustersFolder(folder))) {
            PortPlan plan = PortPlan.joining(
                    cluster.record(),
                    name,
                    new ClusterFiles(folder).portsOfOtherClusters(),
                    PortProbe.of(cluster.record().settings()));
            plan.shifts().forEach(cluster::emit);
            MemberPorts ports = plan.ports().firstEntry().getValue();
            cluster.putEntry(new Entry(name, ports, origin, Optional.of(new Unfinished.Joining())));
            cluster.emit(new ClusterEvent.PortsAssigned(name, ports));
        } catch (IOException e) {
            throw new ClusterException("cannot use " + ClusterException.reason(e), e);
        }
    }

    /**
     * Removes a member, waits for its process to exit, and deletes its data.
     *
     * @throws ClusterException if it is the last member, or the remaining members would have no quorum
     */
    void remove(String name) throws ClusterException, InterruptedException {
        changeLock.lockInterruptibly();
        try {
            recordPromotions();
            Entry entry = cluster.record().entry(name);
            if (cluster.layout().isRemoved(name)) {
                // Only its files are left, so no quorum is needed.
                undoIfRejected(entry, () -> leave(name, Optional.empty()));
                return;
            }
            require(MembershipChange.REMOVE, name);
            Optional<String> id = idToRemove(entry);
            if (id.isPresent()) {
                cluster.updateEntry(entry.withChange(new Unfinished.Leaving(id.get())));
            }
            undoIfRejected(entry, () -> leave(name, id));
        } finally {
            changeLock.unlock();
        }
    }

    /**
     * Removes a member, deletes its data, adds it again with a new ID, and waits until it is ready. The member need not
     * be running. If another client has already removed it and added a member at its peer URL, it becomes that member.
     *
     * @throws ClusterException if it is the last member, or another member is not ready
     */
    void wipe(String name) throws ClusterException, InterruptedException {
        changeLock.lockInterruptibly();
        try {
            recordPromotions();
            Entry entry = cluster.record().entry(name);
            requireNoOtherChange(cluster.record(), name);
            require(MembershipChange.WIPE, name);
            Optional<String> id = idToRemove(entry);
            if (id.isPresent()) {
                cluster.updateEntry(entry.withChange(new Unfinished.Wiping(id.get())));
            }
            undoIfRejected(entry, () -> wipeAndRejoin(name, id));
        } finally {
            changeLock.unlock();
        }
    }

    @FunctionalInterface
    private interface Steps {
        void run() throws ClusterException, MemberList.NotAcceptedException, InterruptedException;
    }

    /**
     * Runs the steps of a membership change. If the cluster rejects the change, resets the member's entry in
     * {@code cluster.json} to {@code before}.
     */
    private void undoIfRejected(Entry before, Steps steps) throws ClusterException, InterruptedException {
        try {
            steps.run();
        } catch (MemberList.NotAcceptedException e) {
            cluster.updateEntry(before);
            throw new ClusterException(e.message(), e);
        }
    }

    /** Adds the member to the cluster if necessary, starts it, and waits until it is ready. */
    private void join(String name) throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        MemberLayout member = cluster.layout().member(name);
        if (memberListViaPeers(name).add(member.peerUrl(), member.isLearner())) {
            cluster.emit(new ClusterEvent.Added(name, member.endpoint()));
        }
        NodeProcess process = cluster.member(name);
        process.start();
        cluster.awaitStart(List.of(process), JOIN_DEADLINE, JOIN_DEADLINE);
        Optional<String> problem = process.notReadyReason();
        if (problem.isPresent()) {
            throw new ClusterException(problem.get());
        }
        cluster.updateEntry(cluster.record().entry(name).withoutChange());
    }

    private void leave(String name, Optional<String> id)
            throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        unregister(name, id);
        MemberLayout member = cluster.layout().member(name);
        delete(member.dataDirectory());
        delete(new MemberExit(member).file());
        delete(member.logFile());
        delete(NodeLog.rotatedFile(member.logFile()));
        cluster.removeEntry(name);
        awaitUnlisted(id);
        cluster.emit(new ClusterEvent.Removed(name));
    }

    /** Waits until the members have stored the removal. Until then, the member would pass for an external one. */
    private void awaitUnlisted(Optional<String> id) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + LEAVE_DEADLINE.toNanos();
        while (cluster.layout().external().stream().anyMatch(member -> id.equals(Optional.of(member.id())))
                && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(PAUSE);
        }
    }

    private void wipeAndRejoin(String name, Optional<String> id)
            throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        unregister(name, id);
        Entry entry = cluster.record().entry(name);
        Entry joining = cluster.layout()
                .successorOf(name)
                .map(added -> entry.joining(added.isLearner()))
                .orElseGet(entry::joining);
        delete(cluster.layout().member(name).dataDirectory());
        cluster.putEntry(joining);
        cluster.emit(new ClusterEvent.Wiped(name));
        try {
            join(name);
        } catch (MemberList.NotAcceptedException e) {
            // Tell the user how to continue. The wipe cannot be rolled back, because the member was already removed.
            throw new ClusterException(
                    e.message() + ": try 'start " + name + "', or abandon the change with 'remove " + name + "'", e);
        }
    }

    /** Removes the member from the cluster if necessary, and waits for its process to exit. */
    private void unregister(String name, Optional<String> id)
            throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        if (id.isPresent()) {
            // The member may notice its removal and exit before the response arrives.
            cluster.member(name).expectExit(true);
            boolean isRemoved = false;
            try {
                memberListViaPeers(name).remove(id.get());
                isRemoved = true;
            } finally {
                cluster.member(name).expectExit(isRemoved);
            }
        }
        cluster.member(name).awaitExitOrStop(LEAVE_DEADLINE);
    }

    private static void delete(Path path) throws ClusterException {
        try {
            Folders.delete(path);
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + ClusterException.reason(e), e);
        }
    }

    /** Returns the ID of the member to remove, or empty if it is not in the cluster's member list. */
    private Optional<String> idToRemove(Entry entry) throws ClusterException, InterruptedException {
        if (entry.unfinished().isPresent()) {
            switch (entry.unfinished().get()) {
                case Unfinished.Leaving(var id) -> {
                    return Optional.of(id);
                }
                case Unfinished.Wiping(var id) -> {
                    return Optional.of(id);
                }
                case Unfinished.Joining _ -> {
                    // The member may already have been added, so look it up by its peer URL below.
                }
            }
        }
        if (cluster.layout().isRemoved(entry.name())) {
            // A member that another client has added may have its name by now.
            return Optional.empty();
        }
        return memberListViaPeers(entry.name()).id(cluster.layout().member(entry.name()));
    }

    private static String newName(ClusterRecord record, Optional<String> wanted) throws ClusterException {
        String name = wanted.orElseGet(record::nextName);
        if (!ClusterName.isValid(name)) {
            throw new ClusterException(
                    "invalid member name '" + name + "': use letters, digits, dots, underscores and hyphens");
        }
        // Ignore case, because the name is used in file paths and some file systems are case-insensitive.
        if (record.ports().keySet().stream().anyMatch(name::equalsIgnoreCase)) {
            throw new ClusterException("member " + name + " already exists");
        }
        return name;
    }

    /** Fails if another member has a pending change, because a joining member needs the exact member list. */
    private static void requireNoOtherChange(ClusterRecord record, String name) throws ClusterException {
        Optional<Entry> other =
                record.unfinished().filter(entry -> !entry.name().equals(name));
        if (other.isPresent()) {
            throw other.get().unfinishedError();
        }
    }

    private void require(MembershipChange change, String name) throws ClusterException, InterruptedException {
        new ClusterSetup(cluster.layout().folder()).requireFinished();
        List<String> others = othersOf(name).stream()
                .filter(other -> change.dependsOn(other.isLearner()))
                .map(MemberLayout::name)
                .toList();
        List<String> ready = servingPeers(name).stream().map(MemberLayout::name).toList();
        boolean addsMember = change != MembershipChange.REMOVE
                && cluster.layout().successorOf(name).isEmpty();
        if (addsMember) {
            // The cluster would reject the addition, and by then a wipe has deleted the data.
            for (Member external : cluster.layout().external()) {
                if (external.isUnstarted() && !external.isLearner()) {
                    throw new ClusterException(
                            ClusterRejection.of(ClusterRejection.Reason.EXTERNAL_UNSTARTED, external.id()));
                }
            }
        }
        Optional<ClusterRejection> rejection = change.rejection(name, others, ready);
        if (rejection.isPresent()) {
            throw new ClusterException(rejection.get());
        }
    }

    private List<MemberLayout> othersOf(String name) {
        return cluster.layout().members().stream()
                .filter(member -> !member.name().equals(name))
                .toList();
    }

    private List<MemberLayout> servingPeers(String name) throws InterruptedException {
        return MemberList.serving(othersOf(name), cluster.client());
    }

    /** Returns a client for the cluster's member list. It contacts only healthy members, and never the named member. */
    private MemberList memberListViaPeers(String name) throws ClusterException, InterruptedException {
        List<MemberLayout> serving = servingPeers(name);
        if (serving.isEmpty()) {
            throw new ClusterException(ClusterRejection.of(ClusterRejection.Reason.NO_OTHER));
        }
        return new MemberList(serving);
    }
}
