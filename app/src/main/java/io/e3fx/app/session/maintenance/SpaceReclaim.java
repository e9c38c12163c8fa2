package io.e3fx.app.session.maintenance;

import io.e3fx.app.session.maintenance.ClusterMaintenance.Defragmented;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Monitor;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Quotas;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.health.MemberQuotas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The steps of {@link ClusterMaintenance#reclaim}. */
record SpaceReclaim(Maintenance maintenance, Quotas quotas, Monitor monitor) {

    ClusterMaintenance.Outcome run(ObservedCluster cluster, long revision, List<Defragmented> done)
            throws EtcdException, InterruptedException {
        MaintenanceMembers members = new MaintenanceMembers(cluster);
        // Require all voters to be available. Defragmentation blocks a member, so the cluster could lose quorum if
        // another voter is already unavailable.
        List<ObservedMember> missing = members.missingVoters();
        if (!missing.isEmpty()) {
            return new ClusterMaintenance.Outcome.Unreachable(missing);
        }
        // Check the permission first: compaction is irreversible, and pointless if the user may not defragment
        // afterwards.
        maintenance.requireRoot();
        List<ObservedMember> voters = members.ready();
        // Measure all members first: an e3fx member's database already shrinks with the compaction.
        List<Long> bytesBefore = new ArrayList<>();
        for (ObservedMember voter : voters) {
            bytesBefore.add(maintenance.status(voter.target()).bytes());
        }
        for (int i = 0; i < voters.size() && !monitor.isCancelled(); i++) {
            monitor.onProgress(voters.get(i).name(), (double) i / voters.size());
            compact(voters.get(i), revision);
            monitor.onCompacted();
            done.add(defragment(maintenance, voters.get(i), bytesBefore.get(i)));
        }
        return monitor.isCancelled()
                ? new ClusterMaintenance.Outcome.Cancelled()
                : disarm(cluster.members().stream()
                        .filter(member -> member.observedState().isConnected())
                        // Voters come first, because replacing a learner does not help while they are full.
                        .sorted(Comparator.comparing(ObservedMember::isLearner))
                        .toList());
    }

    static Defragmented defragment(Maintenance maintenance, ObservedMember member, long bytesBefore)
            throws EtcdException, InterruptedException {
        maintenance.defragment(member.target());
        return new Defragmented(
                member.name(), bytesBefore, maintenance.status(member.target()).bytes());
    }

    /**
     * Compacts to the revision, and waits until the given member has finished. Compaction is cluster-wide, so the calls
     * for further members only wait.
     */
    private void compact(ObservedMember member, long revision) throws EtcdException, InterruptedException {
        try {
            maintenance.compactPhysically(member.target(), revision);
        } catch (RejectedException rejected) {
            if (!rejected.is(Reason.COMPACTED)) {
                throw rejected;
            }
        }
    }

    private ClusterMaintenance.Outcome disarm(List<ObservedMember> members) throws EtcdException, InterruptedException {
        Set<Alarm> alarms = new LinkedHashSet<>();
        boolean isQuotaKnown = true;
        long maxVoterBytes = 0;
        for (ObservedMember member : members) {
            Maintenance.Status status = maintenance.status(member.target());
            OptionalLong quota = quotas.read(member);
            if (!member.isLearner()) {
                maxVoterBytes = Math.max(maxVoterBytes, status.bytes());
            } else if (status.bytes() > maxVoterBytes && MemberQuotas.isFull(member.id(), status, quota)) {
                return new ClusterMaintenance.Outcome.FullLearner(member.name(), status.bytes());
            }
            if (quota.isPresent() && status.bytes() >= quota.getAsLong()) {
                return new ClusterMaintenance.Outcome.OverQuota(member.name(), status.bytes(), quota.getAsLong());
            }
            isQuotaKnown &= quota.isPresent();
            status.alarms().stream()
                    .filter(alarm -> alarm.kind() == Alarm.Kind.NOSPACE)
                    .forEach(alarms::add);
        }
        for (Alarm alarm : alarms) {
            maintenance.disarm(alarm);
        }
        return alarms.isEmpty()
                ? new ClusterMaintenance.Outcome.Done()
                : new ClusterMaintenance.Outcome.Disarmed(isQuotaKnown);
    }
}
