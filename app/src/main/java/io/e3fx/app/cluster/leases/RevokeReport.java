package io.e3fx.app.cluster.leases;

import io.e3fx.app.session.Revocation;
import io.e3fx.app.session.Revocation.State;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.lease.Lease;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a revoke has done to each of its leases. Immutable. */
record RevokeReport(List<Revocation> revocations, Texts texts) {

    /** This many IDs fit into a line of My changes, beside its keys. */
    private static final int MAX_NAMED = 14;

    static int keyCount(List<Lease> leases) {
        return leases.stream().mapToInt(Lease::keyCount).sum();
    }

    /** Returns the IDs of the first leases, and the number of the others. */
    static String ids(List<Lease> leases, Texts texts) {
        return ids(leases, MAX_NAMED, texts);
    }

    private static String ids(List<Lease> leases, int maxNamed, Texts texts) {
        return texts.abridge(leases.stream().map(Lease::hexId).toList(), maxNamed);
    }

    List<Lease> leases(State... states) {
        return revocations.stream()
                .filter(one -> List.of(states).contains(one.state()))
                .map(Revocation::lease)
                .toList();
    }

    Optional<EtcdException> failure() {
        return revocations.stream().flatMap(one -> one.failure().stream()).findFirst();
    }

    String message() {
        List<Lease> revoked = leases(State.REVOKED);
        String done = texts.get("revoke.done", revoked.size(), ids(revoked, texts), keyCount(revoked));
        return texts.join(revoked.isEmpty() ? "" : done, others());
    }

    /** Returns the line for My changes. The revoked leases come last, because their keys follow. */
    ChangeResult result() {
        List<Lease> revoked = leases(State.REVOKED);
        String others = others();
        String names =
                others.isEmpty() ? ids(revoked, texts) : texts.join(others, sentence("revoke.revoked", State.REVOKED));
        return ChangeResult.of(outcome(), deletedKeys()).naming(names);
    }

    private WrittenKeys deletedKeys() {
        WrittenKeys.Collector deleted = new WrittenKeys.Collector();
        int unlistedCount = 0;
        for (Revocation one : revocations) {
            if (one.state() == State.REVOKED) {
                deleted.add(one.lease().keys().stream()
                        .map(key -> KeyWrite.of(key, EventType.DELETE, one.revision()))
                        .toList());
                unlistedCount += one.lease().keyCount() - one.lease().keys().size();
            }
        }
        if (unlistedCount > 0) {
            deleted.addAnywhere(unlistedCount);
        }
        return deleted.collected();
    }

    private Outcome outcome() {
        if (!leases(State.UNKNOWN).isEmpty()) {
            return Outcome.UNKNOWN;
        }
        if (leases(State.REVOKED).isEmpty()) {
            return failure().isPresent() ? Outcome.FAILED : Outcome.UNCHANGED;
        }
        return revocations.stream().anyMatch(Revocation::mayRemain) ? Outcome.PARTIAL : Outcome.APPLIED;
    }

    private String others() {
        return texts.join(Stream.of(
                sentence("revoke.unknown", State.UNKNOWN),
                sentence("revoke.kept", State.KEPT, State.CHANGED),
                sentence("revoke.gone", State.GONE)));
    }

    private String sentence(String name, State... states) {
        List<Lease> leases = leases(states);
        int groupCount =
                (int) revocations.stream().map(Revocation::state).distinct().count();
        return leases.isEmpty() ? "" : texts.get(name, ids(leases, MAX_NAMED / groupCount, texts));
    }
}
