package io.e3fx.client.v3.kv;

import com.google.protobuf.ByteString;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.messages.Compare;
import io.e3fx.messages.Compare.CompareResult;
import io.e3fx.messages.Compare.CompareTarget;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The compares and operations that one write adds to a transaction. Immutable. */
record TxnPart(Write write, List<Compare> compares, List<RequestOp> operations) {

    /** Whether a write can be part of a transaction. */
    static boolean isSupported(Write write) {
        return !(write instanceof Write.Extension);
    }

    /**
     * Creates the part for a write that satisfies {@link #isSupported}.
     *
     * @param lease the lease of a put, or 0
     * @param withOwnKey whether a directory delete includes the key that has the directory's name
     */
    static TxnPart of(Write write, long lease, boolean withOwnKey) {
        ByteString key = Pairs.bytes(write.key().bytes());
        Guard ofExistingKey = write.guard().equals(Guard.NONE) ? Guard.PRESENT : write.guard();
        return switch (write) {
            case Write.Put _ -> put(write, lease, compares(key, write.guard()));
            case Write.SetTtl _ -> put(write, lease, compares(key, ofExistingKey));
            case Write.Delete _ -> delete(write, compares(key, ofExistingKey));
            case Write.DeletePrefix tree -> deletePrefix(tree, withOwnKey);
            case Write.Extension _ ->
                throw new IllegalArgumentException(
                        "not supported in a transaction: " + write.getClass().getSimpleName());
        };
    }

    /** Combines the parts into one transaction. Its failure branch reads the keys, to show which compare failed. */
    static TxnRequest request(List<TxnPart> parts, boolean readsValues) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (TxnPart part : parts) {
            request.addAllCompare(part.compares).addAllSuccess(part.operations);
            if (part.comparesKey()) {
                request.addFailure(RequestOp.newBuilder()
                        .setRequestRange(
                                RangeRequest.newBuilder().setKey(part.key()).setKeysOnly(!readsValues)));
            }
        }
        return request.build();
    }

    ByteString key() {
        return Pairs.bytes(write.key().bytes());
    }

    boolean isPrefixDelete() {
        return write instanceof Write.DeletePrefix;
    }

    /** Whether this part has a guard on a single key. */
    boolean comparesKey() {
        return !isPrefixDelete() && !compares.isEmpty();
    }

    /** Whether the guard compares the mod revision, and so can never hold again once the key has changed. */
    boolean comparesRevision() {
        return comparesKey() && compares.getFirst().getTarget() == CompareTarget.MOD;
    }

    /**
     * Whether this part's compares would succeed against the given state of its key. Only for a part that guards a
     * single key.
     */
    boolean holds(Optional<KeyValue> current) {
        return compares.stream().allMatch(compare -> switch (compare.getTarget()) {
            case CREATE -> current.isPresent() == (compare.getResult() == CompareResult.GREATER);
            case MOD -> current.isPresent() && current.get().getModRevision() == compare.getModRevision();
            default -> current.isPresent() && current.get().getValue().equals(compare.getValue());
        });
    }

    /** Returns the state of the key after this part is applied at the given revision. */
    Optional<KeyValue> after(Optional<KeyValue> before, long revision) {
        if (!operations.getFirst().hasRequestPut()) {
            return Optional.empty();
        }
        PutRequest put = operations.getFirst().getRequestPut();
        KeyValue previous = before.orElseGet(KeyValue::getDefaultInstance);
        return Optional.of(KeyValue.newBuilder()
                .setKey(put.getKey())
                .setValue(put.getIgnoreValue() ? previous.getValue() : put.getValue())
                .setLease(put.getIgnoreLease() ? previous.getLease() : put.getLease())
                .setCreateRevision(before.isPresent() ? previous.getCreateRevision() : revision)
                .setModRevision(revision)
                .setVersion(previous.getVersion() + 1)
                .build());
    }

    /** Returns the event, without TTLs, that this part causes if applied at the given revision. */
    WriteEvent event(Optional<KeyValue> before, long revision) {
        return isPrefixDelete()
                ? Pairs.event(write.key(), Optional.empty(), Optional.empty(), revision)
                : Pairs.event(write.key(), before, after(before, revision), revision);
    }

    private static TxnPart put(Write write, long lease, List<Compare> compares) {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(Pairs.bytes(write.key().bytes()))
                .setValue(Pairs.bytes(write.value()))
                .setIgnoreValue(write instanceof Write.SetTtl)
                .setLease(lease)
                .setIgnoreLease(write.ttl() instanceof Ttl.Unchanged)
                .setPrevKv(true);
        return new TxnPart(
                write,
                compares,
                List.of(RequestOp.newBuilder().setRequestPut(put).build()));
    }

    private static TxnPart delete(Write write, List<Compare> compares) {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder()
                .setKey(Pairs.bytes(write.key().bytes()))
                .setPrevKv(true);
        return new TxnPart(write, compares, List.of(operation(delete)));
    }

    private static TxnPart deletePrefix(Write.DeletePrefix write, boolean withOwnKey) {
        ByteRange below = ByteRange.withPrefix(Pairs.bytes(write.prefix()));
        List<DeleteRangeRequest.Builder> ranges = new ArrayList<>();
        ranges.add(DeleteRangeRequest.newBuilder().setKey(below.key()).setRangeEnd(below.rangeEnd()));
        if (withOwnKey) {
            ranges.add(DeleteRangeRequest.newBuilder()
                    .setKey(Pairs.bytes(write.key().bytes())));
        }
        List<Compare> compares = new ArrayList<>();
        write.maxRevision()
                .ifPresent(maxRevision -> ranges.forEach(range -> compares.add(Compare.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .setTarget(CompareTarget.MOD)
                        .setResult(CompareResult.LESS)
                        .setModRevision(maxRevision + 1)
                        .build())));
        return new TxnPart(
                write, compares, ranges.stream().map(TxnPart::operation).toList());
    }

    private static RequestOp operation(DeleteRangeRequest.Builder delete) {
        return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }

    private static List<Compare> exists(ByteString key, boolean exists) {
        return List.of(Compare.newBuilder()
                .setKey(key)
                .setTarget(CompareTarget.CREATE)
                .setResult(exists ? CompareResult.GREATER : CompareResult.EQUAL)
                .setCreateRevision(0)
                .build());
    }

    private static List<Compare> compares(ByteString key, Guard guard) {
        return switch (guard) {
            case Guard.Existence.ANY -> List.of();
            case Guard.Existence.MUST_NOT_EXIST -> exists(key, false);
            case Guard.Existence.MUST_EXIST -> exists(key, true);
            case Guard.Matches matches -> matches(key, matches);
        };
    }

    private static List<Compare> matches(ByteString key, Guard.Matches guard) {
        List<Compare> compares = new ArrayList<>();
        guard.modRevision()
                .ifPresent(revision -> compares.add(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(CompareTarget.MOD)
                        .setModRevision(revision)
                        .build()));
        guard.value()
                .ifPresent(value -> compares.add(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(CompareTarget.VALUE)
                        .setValue(Pairs.bytes(value))
                        .build()));
        return compares;
    }
}
