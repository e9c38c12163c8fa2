package io.e3fx.app.session.maintenance;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.files.SaveTarget;
import io.e3fx.launcher.health.ConsistencyCheck;
import io.e3fx.launcher.health.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Runs maintenance operations on the members. Methods block, possibly for minutes. Thread-safe. */
public final class ClusterMaintenance {

    /** Receives the progress of a long operation and can cancel it. Called on the operation's thread. */
    public interface Monitor {

        /** Whether the user has cancelled the operation. Checked before each step. */
        boolean isCancelled();

        /**
         * Reports progress.
         *
         * @param member the member being processed
         * @param fraction the completed fraction of the whole operation, from 0 to 1
         */
        void onProgress(String member, double fraction);

        /** Reports that a reclaim has discarded the history, which stays so even if a later step fails. */
        default void onCompacted() {}
    }

    /** The result of an operation. A failed request is reported as an exception instead. Immutable. */
    public sealed interface Outcome {

        record Done() implements Outcome {}

        /** Nothing was done, because the history is already compacted up to the revision, or further. */
        record AlreadyCompacted() implements Outcome {}

        record Checked(Finding finding) implements Outcome {}

        /** The user cancelled the operation. */
        record Cancelled() implements Outcome {}

        /** The file could not be written. */
        record NotWritten(String details) implements Outcome {}

        /** Nothing was done, because these members are needed and not available. */
        record Unreachable(List<ObservedMember> members) implements Outcome {}

        /**
         * A verified snapshot is in the file.
         *
         * @param keyCount the keys in the file; absent if there are too many to count in memory
         * @param isCurrent whether it is known to hold all writes that were acknowledged before the download
         */
        record Saved(Path file, String member, long revision, OptionalLong keyCount, boolean isCurrent)
                implements Outcome {}

        /** Nothing was saved, because the member's snapshot is older than the cluster's data. */
        record Outdated(String member, long revision, long clusterRevision) implements Outcome {}

        /** Nothing was saved, because the member's snapshot failed verification. */
        record Corrupt(String member, String details) implements Outcome {}

        /** The space is reclaimed, but this member still exceeds its quota, so no alarm was disarmed. */
        record OverQuota(String member, long bytes, long quotaBytes) implements Outcome {}

        /** The voters' space is reclaimed, but this learner would raise NOSPACE, so no alarm was disarmed. */
        record FullLearner(String member, long bytes) implements Outcome {}

        /**
         * The space was reclaimed and NOSPACE was disarmed. If the quota is unknown, the next write may raise the alarm
         * again.
         */
        record Disarmed(boolean isQuotaKnown) implements Outcome {}
    }

    /** The size of a member's database before the operation, and after its defragmentation. */
    public record Defragmented(String member, long bytesBefore, long bytesAfter) {}

    /** Looks up the members' space quotas, because the Status response includes the quota only since etcd 3.6. */
    public interface Quotas {

        /** Reads the quota from the member. Returns empty if the quota is unknown. */
        OptionalLong read(ObservedMember member) throws InterruptedException;
    }

    private interface Work {
        Outcome run() throws EtcdException, IOException, InterruptedException;
    }

    private final Maintenance maintenance;

    private final Quotas quotas;

    public ClusterMaintenance(Maintenance maintenance, Quotas quotas) {
        this.quotas = quotas;
        this.maintenance = maintenance;
    }

    /** Compacts the history before the given revision. */
    public Outcome compact(long index) throws EtcdException {
        return run(() -> {
            try {
                maintenance.compact(index);
            } catch (RejectedException rejected) {
                if (!rejected.is(Reason.COMPACTED)) {
                    throw rejected;
                }
                return new Outcome.AlreadyCompacted();
            }
            return new Outcome.Done();
        });
    }

    public Outcome disarm(List<Alarm> alarms) throws EtcdException {
        return run(() -> {
            for (Alarm alarm : alarms) {
                maintenance.disarm(alarm);
            }
            return new Outcome.Done();
        });
    }

    /** Transfers leadership to the given member. */
    public Outcome moveLeader(ObservedCluster cluster, ObservedMember next) throws EtcdException {
        MaintenanceMembers members = new MaintenanceMembers(cluster);
        if (members.leaderCandidates().stream().noneMatch(member -> member.id().equals(next.id()))) {
            return new Outcome.Unreachable(members.skipped());
        }
        return run(() -> {
            maintenance.moveLeader(cluster.leader().orElseThrow().target(), next.id());
            return new Outcome.Done();
        });
    }

    /**
     * Defragments the {@linkplain MaintenanceMembers#ready ready} members one at a time. Stops at the first failure.
     *
     * @param done receives the result of each member
     */
    public Outcome defragment(ObservedCluster cluster, List<Defragmented> done, Monitor monitor) throws EtcdException {
        MaintenanceMembers choice = new MaintenanceMembers(cluster);
        return choice.ready().isEmpty()
                ? new Outcome.Unreachable(choice.skipped())
                : defragmentEach(choice.ready(), done, monitor);
    }

    /** Defragments one member, if it is still ready in {@code cluster}. */
    public Outcome defragmentMember(
            ObservedCluster cluster, ObservedMember member, List<Defragmented> done, Monitor monitor)
            throws EtcdException {
        ObservedMember current = cluster.members().stream()
                .filter(each -> each.id().equals(member.id()))
                .findFirst()
                .orElse(member);
        return new MaintenanceMembers(cluster).ready().contains(current)
                ? defragmentEach(List.of(current), done, monitor)
                : new Outcome.Unreachable(List.of(current));
    }

    private Outcome defragmentEach(List<ObservedMember> members, List<Defragmented> done, Monitor monitor)
            throws EtcdException {
        return run(() -> {
            for (int i = 0; i < members.size(); i++) {
                if (monitor.isCancelled()) {
                    return new Outcome.Cancelled();
                }
                ObservedMember member = members.get(i);
                monitor.onProgress(member.name(), (double) i / members.size());
                long bytesBefore = maintenance.status(member.target()).bytes();
                done.add(SpaceReclaim.defragment(maintenance, member, bytesBefore));
            }
            return new Outcome.Done();
        });
    }

    /**
     * Reclaims space in three steps, stopping at the first failure. First compacts to the given revision. Then
     * defragments the members one at a time, the leader last. Finally disarms the NOSPACE alarm, unless a member is
     * still over its quota.
     *
     * @param done receives the result of each member
     */
    public Outcome reclaim(ObservedCluster cluster, long revision, List<Defragmented> done, Monitor monitor)
            throws EtcdException {
        return run(() -> new SpaceReclaim(maintenance, quotas, monitor).run(cluster, revision, done));
    }

    /** Saves the cluster's database. An existing file is replaced only by a complete and verified snapshot. */
    public Outcome snapshot(ObservedCluster cluster, SaveTarget file, Monitor monitor) throws EtcdException {
        return run(() -> new SnapshotDownload(maintenance, file, monitor).run(new MaintenanceMembers(cluster)));
    }

    public Outcome checkConsistency(ObservedCluster cluster) throws EtcdException {
        return run(() -> new Outcome.Checked(new ConsistencyCheck(maintenance, cluster).run()));
    }

    private static Outcome run(Work work) throws EtcdException {
        try {
            return work.run();
        } catch (IOException failure) {
            return new Outcome.NotWritten(String.valueOf(failure.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Outcome.Cancelled();
        }
    }
}
