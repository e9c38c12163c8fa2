package io.e3fx.launcher.cluster;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.ClusterRecord.Entry;
import io.e3fx.launcher.cluster.ClusterRecord.Unfinished;
import io.e3fx.launcher.cluster.MemberLayout.Origin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/**
 * Changes the members of a cluster that this process owns, one change at a time. It records each change before it begins it,
 * so that a change that a crash cut off is finished later. Thread-safe.
 */
final class MemberChanges {

    /** The most members: a laptop should bear no more processes, and etcd itself advises seven. */
    static final int MOST_MEMBERS = 9;

    /** Enough for a cold Java process on a slow and busy machine, and a snapshot to be fetched; usually a few seconds. */
    private static final Duration JOIN_DEADLINE = Duration.ofSeconds(90);

    /** A removed member notices within a second; an isolated one never. */
    private static final Duration LEAVE_DEADLINE = Duration.ofSeconds(10);

    private final LocalCluster cluster;
    private final ReentrantLock oneAtATime = new ReentrantLock(true);

    MemberChanges(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** Whether a change was begun with this member and is not done. */
    boolean isUnfinished(String member) {
        return cluster.record().has(member)
                && cluster.record().entry(member).unfinished().isPresent();
    }

    /**
     * Whether a member may run. One that joins for the first time may not: it learns its ID from the cluster, which must add
     * it first.
     */
    boolean mayRun(MemberLayout member) {
        boolean isJoining = cluster.record()
                .entry(member.name())
                .unfinished()
                .filter(Unfinished.Joining.class::isInstance)
                .isPresent();
        return !isJoining || Files.exists(member.dataDirectory());
    }

    /** Finishes the changes that a crash cut off; an event reports one that cannot be finished. */
    void finishAll() throws InterruptedException {
        for (Entry entry : cluster.record().members()) {
            if (entry.unfinished().isPresent()) {
                try {
                    finish(entry.name());
                } catch (ClusterException e) {
                    cluster.happened(new ClusterEvent.ChangeUnfinished(entry.name(), problem(entry, e)));
                }
            }
        }
    }

    private static String problem(Entry entry, ClusterException e) {
        String remedies = switch (entry.unfinished().orElseThrow()) {
            case Unfinished.Joining _, Unfinished.Wiping _ ->
                "try 'start " + entry.name() + "', or abandon the change with 'remove ";
            case Unfinished.Leaving _ -> "try 'remove ";
        };
        return e.getMessage() + ": " + remedies + entry.name() + "'";
    }

    /** Finishes the change of this member; does nothing when there is none. */
    void finish(String name) throws ClusterException, InterruptedException {
        oneAtATime.lockInterruptibly();
        try {
            Optional<Unfinished> change = cluster.record().entry(name).unfinished();
            if (change.isPresent()) {
                switch (change.get()) {
                    case Unfinished.Joining _ -> join(name);
                    case Unfinished.Leaving(var id) -> leave(name, Optional.of(id));
                    case Unfinished.Wiping(var id) -> renew(name, Optional.of(id));
                }
            }
        } catch (MemberList.NotAcceptedException e) {
            throw new ClusterException(e.sentence(), e);
        } finally {
            oneAtATime.unlock();
        }
    }

    /**
     * Adds a member and waits until it serves.
     *
     * @param wanted its name, of letters, digits, dots, underscores and hyphens; absent: the next of the row etcd1, etcd2, …
     * @return its name
     * @throws ClusterException when it is not possible: not all others serve, or there are {@link #MOST_MEMBERS}; or when the
     *     new member does not serve, which a start or {@link #remove} puts right
     */
    String add(Optional<String> wanted) throws ClusterException, InterruptedException {
        oneAtATime.lockInterruptibly();
        try {
            ClusterRecord record = cluster.record();
            String name = newName(record, wanted);
            refuseBesideOther(record, name);
            requireAll(name);
            takeIn(name);
            try {
                join(name);
            } catch (MemberList.NotAcceptedException e) {
                cluster.forget(name);
                throw new ClusterException(e.sentence(), e);
            }
            return name;
        } finally {
            oneAtATime.unlock();
        }
    }

    /** Chooses the ports of the member and records it, before another cluster can choose the same. */
    private void takeIn(String name) throws ClusterException, InterruptedException {
        Path folder = cluster.layout().folder();
        try (ClustersLock _ = ClustersLock.take(OtherClusterPorts.clusters(folder))) {
            PortPlan plan =
                    PortPlan.joining(cluster.record(), name, OtherClusterPorts.of(folder), PortProbe.ofLoopback());
            plan.shifts().forEach(cluster::happened);
            MemberPorts ports = plan.ports().firstEntry().getValue();
            cluster.put(new Entry(name, ports, Origin.JOINED, Optional.of(new Unfinished.Joining())));
            cluster.happened(new ClusterEvent.PortsChosen(name, ports));
        } catch (IOException e) {
            throw new ClusterException("cannot use " + ClusterOpening.reason(e), e);
        }
    }

    /**
     * Removes a member, and returns when its process has ended and its data is deleted.
     *
     * @throws ClusterException when it is not possible: it is the last, or too few of the others serve
     */
    void remove(String name) throws ClusterException, InterruptedException {
        oneAtATime.lockInterruptibly();
        try {
            Entry entry = cluster.record().entry(name);
            refuseLast(name, Refusal.Reason.REMOVES_LAST);
            requireMajority(name);
            Optional<String> id = idToRemove(entry);
            if (id.isPresent()) {
                cluster.note(entry.beginning(new Unfinished.Leaving(id.get())));
            }
            undoIfRefused(entry, () -> leave(name, id));
        } finally {
            oneAtATime.unlock();
        }
    }

    /**
     * Removes a member with its data, adds it again with a new ID, and waits until it serves. Its process need not run.
     *
     * @throws ClusterException when it is not possible: it is the last, or not all others serve
     */
    void wipe(String name) throws ClusterException, InterruptedException {
        oneAtATime.lockInterruptibly();
        try {
            Entry entry = cluster.record().entry(name);
            refuseLast(name, Refusal.Reason.WIPES_LAST);
            refuseBesideOther(cluster.record(), name);
            requireAll(name);
            Optional<String> id = idToRemove(entry);
            if (id.isPresent()) {
                cluster.note(entry.beginning(new Unfinished.Wiping(id.get())));
            }
            undoIfRefused(entry, () -> renew(name, id));
        } finally {
            oneAtATime.unlock();
        }
    }

    @FunctionalInterface
    private interface Rest {
        void carryOut() throws ClusterException, MemberList.NotAcceptedException, InterruptedException;
    }

    /** Carries out the rest, and restores the entry from before when the cluster refuses the change. */
    private void undoIfRefused(Entry before, Rest rest) throws ClusterException, InterruptedException {
        try {
            rest.carryOut();
        } catch (MemberList.NotAcceptedException e) {
            cluster.note(before);
            throw new ClusterException(e.sentence(), e);
        }
    }

    /** Adds the member to the cluster unless it is there, starts it, and waits until it serves. */
    private void join(String name) throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        MemberLayout member = cluster.layout().member(name);
        if (others(name).enlist(member.peerUrl())) {
            cluster.happened(new ClusterEvent.Added(name, member.endpoint()));
        }
        NodeProcess process = cluster.member(name);
        process.start();
        cluster.awaitStart(List.of(process), JOIN_DEADLINE, JOIN_DEADLINE);
        Optional<String> problem = process.whyItDoesNotServe();
        if (problem.isPresent()) {
            throw new ClusterException(problem.get());
        }
        cluster.note(cluster.record().entry(name).settled());
    }

    private void leave(String name, Optional<String> id)
            throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        delist(name, id);
        MemberLayout member = cluster.layout().member(name);
        deleteData(member);
        try {
            Folders.delete(member.logFile());
            Folders.delete(NodeLog.older(member.logFile()));
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + ClusterOpening.reason(e), e);
        }
        cluster.forget(name);
        cluster.happened(new ClusterEvent.Removed(name));
    }

    private void renew(String name, Optional<String> id)
            throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        delist(name, id);
        MemberLayout member = cluster.layout().member(name);
        deleteData(member);
        cluster.put(cluster.record().entry(name).joining());
        cluster.happened(new ClusterEvent.Wiped(name));
        try {
            join(name);
        } catch (MemberList.NotAcceptedException e) {
            // The member is out already, so there is no way back.
            throw new ClusterException(
                    e.sentence() + ": try 'start " + name + "', or abandon the change with 'remove " + name + "'", e);
        }
    }

    /** Removes the member from the cluster unless it is gone, and returns when its process has ended. */
    private void delist(String name, Optional<String> id)
            throws ClusterException, MemberList.NotAcceptedException, InterruptedException {
        if (id.isPresent()) {
            others(name).delist(id.get());
        }
        cluster.member(name).leave(LEAVE_DEADLINE);
    }

    private static void deleteData(MemberLayout member) throws ClusterException {
        try {
            Folders.delete(member.dataDirectory());
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + ClusterOpening.reason(e), e);
        }
    }

    /** The ID of the member to be removed; absent when the cluster does not know it, or no longer. */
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
                    // The member may have been added or not.
                }
            }
        }
        URI peerUrl = cluster.layout().member(entry.name()).peerUrl();
        return others(entry.name()).id(peerUrl);
    }

    private static String newName(ClusterRecord record, Optional<String> wanted) throws ClusterException {
        String name = wanted.orElseGet(record::nextName);
        if (!ClusterHome.isName(name)) {
            throw new ClusterException(
                    "invalid member name '" + name + "': use letters, digits, dots, underscores and hyphens");
        }
        // Not all file systems tell capital letters from small ones.
        if (record.ports().keySet().stream().anyMatch(name::equalsIgnoreCase)) {
            throw new ClusterException("member " + name + " already exists");
        }
        if (record.members().size() >= MOST_MEMBERS) {
            throw new ClusterException(Refusal.of(Refusal.Reason.MOST_MEMBERS, MOST_MEMBERS));
        }
        return name;
    }

    private void refuseLast(String name, Refusal.Reason reason) throws ClusterException {
        if (cluster.record().members().size() == 1) {
            throw new ClusterException(Refusal.of(reason, name));
        }
    }

    /** Refuses a second member that joins: each must know exactly who the members are. */
    private static void refuseBesideOther(ClusterRecord record, String name) throws ClusterException {
        Optional<Entry> other =
                record.unfinished().filter(entry -> !entry.name().equals(name));
        if (other.isPresent()) {
            boolean isLeaving = other.get().unfinished().get() instanceof Unfinished.Leaving;
            throw new ClusterException(Refusal.of(
                    isLeaving ? Refusal.Reason.REMOVAL_UNFINISHED : Refusal.Reason.JOIN_UNFINISHED,
                    other.get().name()));
        }
    }

    /** Refuses unless all others serve, as etcd does. */
    private void requireAll(String name) throws ClusterException, InterruptedException {
        List<MemberLayout> all = othersOf(name);
        List<MemberLayout> serving = serving(name);
        if (serving.size() < all.size()) {
            throw new ClusterException(Refusal.of(
                    Refusal.Reason.OTHERS_SILENT,
                    all.stream()
                            .filter(member -> !serving.contains(member))
                            .map(MemberLayout::name)
                            .collect(Collectors.joining(", "))));
        }
    }

    private void requireMajority(String name) throws ClusterException, InterruptedException {
        int others = othersOf(name).size();
        int majority = others / 2 + 1;
        int serving = serving(name).size();
        if (serving < majority) {
            throw new ClusterException(Refusal.of(Refusal.Reason.NO_MAJORITY, serving, others));
        }
    }

    private List<MemberLayout> othersOf(String name) {
        return cluster.layout().members().stream()
                .filter(member -> !member.name().equals(name))
                .toList();
    }

    private List<MemberLayout> serving(String name) throws InterruptedException {
        return MemberList.serving(othersOf(name), cluster.client());
    }

    /** The member list, reached through the other healthy members. */
    private MemberList others(String name) throws ClusterException, InterruptedException {
        List<MemberLayout> serving = serving(name);
        if (serving.isEmpty()) {
            throw new ClusterException(Refusal.of(Refusal.Reason.NO_OTHER));
        }
        return new MemberList(serving);
    }
}
