package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Revisions.Fate;
import io.e3fx.client.kv.Write;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settles a transaction long after its response was lost. The history decides if it still exists. Otherwise the current
 * keys do: the transaction was atomic, so what one key proves holds for all. Used once, by one thread.
 *
 * <p>Without the history, a transaction of deletes counts as applied if all its keys are gone, even if another client
 * has deleted them. If other clients have rewritten all its keys, its outcome stays unknown.
 */
final class LostTransaction {
    /** How many revisions are searched one by one, which is necessary if the transaction only creates keys. */
    private static final long MAX_SEARCHED_REVISIONS = 2048;

    private final V3Calls calls;
    private final long sinceRevision;
    private final List<TxnPart> parts = new ArrayList<>();

    LostTransaction(V3Calls calls, List<Write> writes, Map<Key, Long> leases, long sinceRevision)
            throws EtcdException, InterruptedException {
        this.calls = calls;
        this.sinceRevision = sinceRevision;
        for (Write write : writes) {
            boolean withOwnKey = write instanceof Write.DeletePrefix
                    && !write.key().equals(Key.EMPTY)
                    && !calls.readableOf(
                                    ByteRange.singleKey(Pairs.bytes(write.key().bytes())))
                            .isEmpty();
            parts.add(TxnPart.of(write, leases.getOrDefault(write.key(), 0L), withOwnKey));
        }
    }

    Fate settle() throws EtcdException, InterruptedException {
        Transaction transaction = new Transaction(calls, parts);
        boolean onlyCreates = parts.stream().allMatch(LostTransaction::creates);
        if (onlyCreates && calls.currentRevision() - sinceRevision > MAX_SEARCHED_REVISIONS) {
            return infer(transaction);
        }
        try {
            return transaction
                    .find(sinceRevision)
                    .<Fate>map(result -> new Fate.Applied(result.revision()))
                    .orElseGet(Fate.NotApplied::new);
        } catch (RejectedException rejected) {
            if (!rejected.is(EtcdException.Reason.COMPACTED)) {
                throw rejected;
            }
            return infer(transaction);
        }
    }

    private Fate infer(Transaction transaction) throws EtcdException, InterruptedException {
        for (TxnPart part : parts) {
            if (part.write() instanceof Write.DeletePrefix tree
                    && !transaction.hasOnlyNewerKeys(part, tree.maxRevision().orElse(sinceRevision), 0)) {
                return new Fate.NotApplied();
            }
        }
        List<TxnPart> keyed = parts.stream().filter(TxnPart::comparesKey).toList();
        List<RangeResponse> responses = new RangeReader(calls, 0)
                .readAll(keyed.stream()
                        .map(part -> RangeRequest.newBuilder().setKey(part.key()))
                        .toList());
        List<Found> found = new ArrayList<>();
        for (int i = 0; i < keyed.size(); i++) {
            for (KeyValue pair : responses.get(i).getKvsList()) {
                found.add(new Found(keyed.get(i), pair));
            }
        }
        return infer(found);
    }

    private Fate infer(List<Found> found) {
        if (found.stream().anyMatch(key -> key.latestPossibleWrite() <= sinceRevision)) {
            return new Fate.NotApplied();
        }
        if (parts.stream().allMatch(part -> part.write().isDelete())) {
            return new Fate.Applied(0);
        }
        long latest = found.stream().mapToLong(Found::latestPossibleWrite).min().orElse(0);
        if (found.stream().anyMatch(key -> key.pair().getModRevision() == latest && key.isAsWritten())) {
            return new Fate.Applied(latest);
        }
        // If a key to create is missing, the transaction has either not been applied, or left nothing to undo. That
        // does not hold for the target of a move, whose source is gone too.
        long missingCount = parts.stream().filter(LostTransaction::creates).count()
                - found.stream().filter(key -> creates(key.part())).count();
        long deleteCount =
                parts.stream().filter(part -> part.write().isDelete()).count();
        boolean mayBeRewritten = found.stream().anyMatch(key -> key.pair().getVersion() > 1);
        boolean onlyCreates = parts.stream().allMatch(LostTransaction::creates);
        return missingCount > deleteCount || (onlyCreates && !mayBeRewritten)
                ? new Fate.NotApplied()
                : new Fate.Unprovable();
    }

    private static boolean creates(TxnPart part) {
        return part.write().guard().equals(Guard.ABSENT);
    }

    /** The current state of a key of the transaction. */
    private record Found(TxnPart part, KeyValue pair) {
        /** The latest revision at which the write can have been applied. A create or a delete starts the key anew. */
        long latestPossibleWrite() {
            boolean isUpdate = part.comparesRevision() && !part.write().isDelete();
            return isUpdate ? pair.getModRevision() : pair.getCreateRevision();
        }

        boolean isAsWritten() {
            return part.after(Optional.of(pair), pair.getModRevision())
                    .filter(written ->
                            written.getValue().equals(pair.getValue()) && written.getLease() == pair.getLease())
                    .isPresent();
        }
    }
}
