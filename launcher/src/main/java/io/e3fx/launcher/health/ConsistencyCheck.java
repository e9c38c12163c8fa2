package io.e3fx.launcher.health;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.Maintenance.KeysHash;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares the voters' {@code HashKV} at one revision, one member at a time. Blocks. */
public record ConsistencyCheck(Maintenance maintenance, ObservedCluster cluster) {

    /**
     * Compares the members' hashes. If the comparison finds a problem, runs it once more, because a concurrent
     * compaction can cause a false alarm.
     */
    public Finding run() throws EtcdException, InterruptedException {
        Finding first = compare();
        return first.severity() == Finding.Severity.INFO ? first : compare();
    }

    private Finding compare() throws EtcdException, InterruptedException {
        List<ObservedMember> members = new MaintenanceMembers(cluster).ready();
        boolean isProxied = members.stream().anyMatch(member -> member.route().kind() == MemberRoute.Kind.PROXIED);
        if (isProxied) {
            return new Finding.Unchecked(Finding.Check.PROXIED_HASHES, List.of());
        }
        OptionalLong current = members.size() < 2 ? OptionalLong.empty() : maintenance.revision();
        if (current.isEmpty()) {
            return new Finding.Unchecked(Finding.Check.CONSISTENCY, List.of());
        }
        long revision = Math.max(current.getAsLong(), cluster.etcdIndex().orElse(0));
        Map<Optional<KeysHash>, List<String>> groups = new LinkedHashMap<>();
        for (ObservedMember member : members) {
            Optional<KeysHash> hash = hash(member.target(), revision);
            groups.computeIfAbsent(hash, _ -> new ArrayList<>()).add(member.name());
        }
        List<KeysHash> hashes =
                groups.keySet().stream().flatMap(Optional::stream).toList();
        long compacted = hashes.isEmpty() ? 0 : hashes.getFirst().compactRevision();
        if (hashes.isEmpty()
                || hashes.stream()
                        .anyMatch(hash -> hash.revision() != revision || hash.compactRevision() != compacted)) {
            return new Finding.Unchecked(Finding.Check.COMPACTION, List.of());
        }
        return new Finding.Compared(
                revision,
                groups.values().stream()
                        .map(names -> names.stream().sorted().toList())
                        .sorted(Comparator.comparingInt(names -> -names.size()))
                        .toList());
    }

    /**
     * Returns the member's hash at the revision. Empty if the member still lacks the revision after catching up, which
     * means that it has lost writes.
     */
    private Optional<KeysHash> hash(Endpoint member, long revision) throws EtcdException, InterruptedException {
        maintenance.catchUp(member);
        try {
            return Optional.of(maintenance.hashKeys(member, revision));
        } catch (RejectedException rejected) {
            if (rejected.is(FailureCause.FUTURE_REVISION)) {
                return Optional.empty();
            }
            if (!rejected.is(Reason.COMPACTED)) {
                throw rejected;
            }
            // Older versions of etcd refuse to hash at the revision of the last compaction, even if it is still the
            // current revision. Retry with revision 0, which means the current revision.
            return Optional.of(maintenance.hashKeys(member, 0));
        }
    }
}
