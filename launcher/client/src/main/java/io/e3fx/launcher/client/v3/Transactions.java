package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Writes as transactions, which compare and change a key in one revision. */
final class Transactions {

    private final V3Calls calls;

    Transactions(V3Calls calls) {
        this.calls = calls;
    }

    Reply<Event> write(Write write) throws EtcdException, InterruptedException {
        return switch (write) {
            case Write.Set w -> put(w, Optional.of(w.value()), w.ttl());
            case Write.Create w -> put(w, Optional.of(w.value()), w.ttl());
            case Write.Update w -> put(w, Optional.of(w.value()), w.ttl());
            case Write.Swap w -> put(w, Optional.of(w.value()), w.ttl());
            case Write.CreateInOrder w -> createInOrder(w);
            case Write.Refresh w -> put(w, Optional.empty(), w.ttl());
            case Write.Delete w -> delete(w);
            case Write.DeleteIf w -> delete(w);
            case Write.DeleteTree w -> deleteTree(w);
            case Write.DeleteDirectory w -> deleteDirectory(w.key());
            case Write.CreateDirectory w -> directory(w.key(), w.ttl());
            case Write.SetDirectory w -> directory(w.key(), w.ttl());
            case Write.UpdateDirectory w -> directory(w.key(), w.ttl());
        };
    }

    /**
     * Creates nothing, because a directory comes with its first key; refuses a time to live, which directories cannot have.
     */
    private Reply<Event> directory(Key path, Ttl ttl) throws EtcdException, InterruptedException {
        Reply<RangeResponse> reply = calls.ask(V3Method.RANGE, calls.question());
        long revision = reply.etcdIndex().orElse(0);
        if (ttl.time().isPresent()) {
            throw GrpcErrors.inWords(
                    "only keys have a time in the v3 API, not the directory " + path, reply.endpoint());
        }
        return reply.map(_ -> new Event(Action.CREATE, Pairs.directory(path, revision), Optional.empty()));
    }

    /**
     * The transaction of a write.
     *
     * @param lease the lease of the key; 0: none
     * @return absent for a write that takes more than one request, or has no meaning in this API
     */
    static Optional<TxnRequest> request(Write write, long lease) {
        return switch (write) {
            case Write.Set w -> Optional.of(put(w, w.value(), w.ttl(), lease, List.of()));
            case Write.Create w -> Optional.of(put(w, w.value(), w.ttl(), lease, List.of(isThere(w, false))));
            case Write.Update w -> Optional.of(put(w, w.value(), w.ttl(), lease, List.of(isThere(w, true))));
            case Write.Swap w -> Optional.of(put(w, w.value(), w.ttl(), lease, conditions(w.key(), w.condition())));
            case Write.Refresh w ->
                Optional.of(put(
                        w,
                        PutRequest.newBuilder().setIgnoreValue(true),
                        w.ttl(),
                        lease,
                        w.condition()
                                .map(condition -> conditions(w.key(), condition))
                                .orElseGet(() -> List.of(isThere(w, true)))));
            case Write.Delete w -> Optional.of(deletion(w, List.of(isThere(w, true))));
            case Write.DeleteIf w -> Optional.of(deletion(w, conditions(w.key(), w.condition())));
            case Write.DeleteTree w -> Optional.of(treeDeletion(w, true));
            case Write.CreateInOrder _,
                    Write.DeleteDirectory _,
                    Write.CreateDirectory _,
                    Write.SetDirectory _,
                    Write.UpdateDirectory _ -> Optional.empty();
        };
    }

    /** The time of the lease that a write grants; 0: it grants none. */
    static long seconds(Write write) {
        Ttl ttl = switch (write) {
            case Write.Set w -> w.ttl();
            case Write.Create w -> w.ttl();
            case Write.Update w -> w.ttl();
            case Write.Swap w -> w.ttl();
            case Write.Refresh w -> w.ttl();
            default -> Ttl.NONE;
        };
        return ttl instanceof Ttl.Seconds time ? Math.max(1, time.seconds()) : 0;
    }

    private static TxnRequest put(Write write, Bytes value, Ttl ttl, long lease, List<Compare> conditions) {
        return put(write, PutRequest.newBuilder().setValue(Pairs.bytes(value)), ttl, lease, conditions);
    }

    private static TxnRequest put(Write write, PutRequest.Builder put, Ttl ttl, long lease, List<Compare> conditions) {
        put.setKey(Pairs.bytes(write.key().bytes()))
                .setLease(ttl instanceof Ttl.OnLease there ? there.lease() : lease)
                .setIgnoreLease(ttl instanceof Ttl.Unchanged)
                .setPrevKv(true);
        return conditional(RequestOp.newBuilder().setRequestPut(put), conditions);
    }

    private static TxnRequest deletion(Write write, List<Compare> conditions) {
        return conditional(
                RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(Pairs.bytes(write.key().bytes()))
                                .setPrevKv(true)),
                conditions);
    }

    /** Makes the change if the conditions hold, and reads the key if not, to tell why. */
    private static TxnRequest conditional(RequestOp.Builder change, List<Compare> conditions) {
        TxnRequest.Builder transaction =
                TxnRequest.newBuilder().addAllCompare(conditions).addSuccess(change);
        if (!conditions.isEmpty()) {
            transaction.addFailure(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder()
                            .setKey(conditions.getFirst().getKey())
                            .setKeysOnly(true)));
        }
        return transaction.build();
    }

    private static Compare isThere(Write write, boolean isThere) {
        return Compare.newBuilder()
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(isThere ? Compare.CompareResult.GREATER : Compare.CompareResult.EQUAL)
                .setKey(Pairs.bytes(write.key().bytes()))
                .setCreateRevision(0)
                .build();
    }

    private static List<Compare> conditions(Key path, Condition condition) {
        Compare.Builder compare = Compare.newBuilder().setKey(Pairs.bytes(path.bytes()));
        List<Compare> all = new java.util.ArrayList<>();
        condition
                .prevIndex()
                .ifPresent(index -> all.add(compare.clone()
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(index)
                        .build()));
        condition
                .prevValue()
                .ifPresent(value -> all.add(compare.clone()
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(Pairs.bytes(value))
                        .build()));
        return all;
    }

    /**
     * Puts a key if the conditions hold.
     *
     * @param value the value afterwards; absent: as before
     */
    private Reply<Event> put(Write write, Optional<Bytes> value, Ttl ttl) throws EtcdException, InterruptedException {
        long seconds = seconds(write);
        long lease = seconds == 0 ? 0 : KeyExpirations.grant(calls, seconds);
        Reply<TxnResponse> reply;
        try {
            reply = run(write, lease);
        } catch (RefusedException rejected) {
            // If the put was applied, revoking its lease would delete the key.
            if (lease != 0 && isCertainlyNotApplied(rejected.error())) {
                KeyExpirations.drop(calls, lease);
            }
            throw rejected;
        }
        PutResponse done = reply.value().getResponses(0).getResponsePut();
        Optional<KeyValue> before = done.hasPrevKv() ? Optional.of(done.getPrevKv()) : Optional.empty();
        long leaseBefore = before.map(KeyValue::getLease).orElse(0L);
        long leaseAfter = switch (ttl) {
            case Ttl.Forever _, Ttl.Seconds _ -> lease;
            case Ttl.OnLease existing -> existing.lease();
            case Ttl.Unchanged _ -> leaseBefore;
        };
        Optional<Duration> leftBefore = left(leaseBefore);
        Optional<Duration> left = switch (ttl) {
            case Ttl.Forever _ -> Optional.empty();
            case Ttl.Seconds _ -> Optional.of(Duration.ofSeconds(seconds));
            case Ttl.OnLease existing -> left(existing.lease());
            case Ttl.Unchanged _ -> leftBefore;
        };
        long revision = reply.value().getHeader().getRevision();
        KeyValue after = KeyValue.newBuilder()
                .setValue(value.map(Pairs::bytes).orElse(done.getPrevKv().getValue()))
                .setModRevision(revision)
                .setCreateRevision(before.map(KeyValue::getCreateRevision).orElse(revision))
                .setVersion(before.map(KeyValue::getVersion).orElse(0L) + 1)
                .setLease(leaseAfter)
                .build();
        return reply.map(_ -> new Event(
                before.isPresent() ? Action.SET : Action.CREATE,
                Pairs.key(write.key(), after, left),
                before.map(was -> Pairs.key(write.key(), was, leftBefore))));
    }

    /**
     * Not every error means that: etcd applies the transaction that exceeds its quota and then returns NOSPACE
     * ({@code quotaApplierV3}).
     */
    private static boolean isCertainlyNotApplied(EtcdError error) {
        return error.is(ErrorCode.COMPARE_FAILED)
                || error.is(ErrorCode.KEY_EXISTS)
                || error.is(ErrorCode.KEY_NOT_FOUND)
                || error.is(ErrorCode.UNAUTHORIZED);
    }

    /** The time that is left for a written key whose lease is still there. */
    private Optional<Duration> left(long lease) throws InterruptedException {
        try {
            return new KeyExpirations(calls).left(lease);
        } catch (EtcdException _) {
            // The write is done all the same.
            return Optional.empty();
        }
    }

    /** Names the key by the next revision, and tries again when another write has taken that name. */
    private Reply<Event> createInOrder(Write.CreateInOrder write) throws EtcdException, InterruptedException {
        while (true) {
            long next = calls.ask(V3Method.RANGE, calls.question()).etcdIndex().orElse(0) + 1;
            ByteString name = ByteString.copyFromUtf8(String.format("%020d", next));
            Key path = calls.path(Pairs.bytes(write.key().prefix()).concat(name));
            Write.Create create = new Write.Create(path, write.value(), write.ttl());
            try {
                return write(create);
            } catch (RefusedException refused) {
                if (!refused.error().is(ErrorCode.KEY_EXISTS)) {
                    throw refused;
                }
            }
        }
    }

    private Reply<Event> delete(Write write) throws EtcdException, InterruptedException {
        Key path = write.key();
        Reply<TxnResponse> reply = run(write, 0);
        KeyValue before = reply.value().getResponses(0).getResponseDeleteRange().getPrevKvs(0);
        Optional<Duration> left = left(before.getLease());
        return reply.map(answer -> {
            KeyValue gone = KeyValue.newBuilder()
                    .setModRevision(answer.getHeader().getRevision())
                    .setCreateRevision(before.getCreateRevision())
                    .build();
            return new Event(Action.DELETE, Pairs.withoutValue(path, gone), Optional.of(Pairs.key(path, before, left)));
        });
    }

    /** Removes a directory, and the key with the directory's own name, which is shown in it. */
    private Reply<Event> deleteTree(Write.DeleteTree write) throws EtcdException, InterruptedException {
        Key path = write.key();
        // A permission on the prefix "/a/" does not cover the key "/a".
        boolean withOwnKey =
                !calls.readableOf(ByteRange.only(Pairs.bytes(path.bytes()))).isEmpty();
        Reply<TxnResponse> reply = calls.ask(V3Method.TXN, treeDeletion(write, withOwnKey));
        if (!reply.value().getSucceeded()) {
            throw GrpcErrors.refused(
                    ErrorCode.COMPARE_FAILED,
                    "Compare failed",
                    path,
                    reply.etcdIndex().orElse(0),
                    reply.endpoint());
        }
        long deleted = reply.value().getResponsesList().stream()
                .mapToLong(one -> one.getResponseDeleteRange().getDeleted())
                .sum();
        if (deleted == 0) {
            throw GrpcErrors.notFound(path, reply.etcdIndex().orElse(0), reply.endpoint());
        }
        return reply.map(answer -> removed(path, answer.getHeader().getRevision()));
    }

    private static TxnRequest treeDeletion(Write.DeleteTree write, boolean withOwnKey) {
        ByteRange below = ByteRange.below(Pairs.bytes(write.key().prefix()));
        TxnRequest.Builder transaction = TxnRequest.newBuilder().addSuccess(deletion(below.key(), below.rangeEnd()));
        if (withOwnKey) {
            transaction.addSuccess(deletion(Pairs.bytes(write.key().bytes()), ByteString.EMPTY));
        }
        if (write.maxRevision().isPresent()) {
            for (RequestOp operation : transaction.getSuccessList()) {
                DeleteRangeRequest range = operation.getRequestDeleteRange();
                transaction.addCompare(Compare.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.LESS)
                        .setModRevision(write.maxRevision().getAsLong() + 1));
            }
        }
        return transaction.build();
    }

    private static RequestOp deletion(ByteString key, ByteString rangeEnd) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(rangeEnd))
                .build();
    }

    /** Removes an empty directory: only one for which a key stands can be empty. */
    private Reply<Event> deleteDirectory(Key path) throws EtcdException, InterruptedException {
        ByteRange below = ByteRange.below(Pairs.bytes(path.prefix()));
        var reply = calls.ask(
                V3Method.RANGE,
                RangeRequest.newBuilder()
                        .setKey(below.key())
                        .setRangeEnd(below.rangeEnd())
                        .setLimit(1)
                        .setKeysOnly(true)
                        .build());
        long revision = reply.etcdIndex().orElse(0);
        if (reply.value().getKvsCount() > 0) {
            throw GrpcErrors.refused(
                    ErrorCode.DIRECTORY_NOT_EMPTY, "Directory not empty", path, revision, reply.endpoint());
        }
        if (isMarked(path)) {
            Compare isMark = Compare.newBuilder()
                    .setTarget(Compare.CompareTarget.VALUE)
                    .setKey(Pairs.bytes(path.bytes()))
                    .setValue(Pairs.DIRECTORY_MARK)
                    .build();
            var _ = calls.ask(
                    V3Method.TXN,
                    TxnRequest.newBuilder()
                            .addCompare(isMark)
                            .addSuccess(deletion(Pairs.bytes(path.bytes()), ByteString.EMPTY))
                            .build());
        }
        return reply.map(_ -> removed(path, revision));
    }

    /** Whether a key stands for the directory. A user who may not read that key has rights below it alone. */
    private boolean isMarked(Key path) throws EtcdException, InterruptedException {
        ByteString key = Pairs.bytes(path.bytes());
        return !calls.readableOf(ByteRange.only(key)).isEmpty()
                && calls
                        .ask(
                                V3Method.RANGE,
                                RangeRequest.newBuilder().setKey(key).build())
                        .value()
                        .getKvsList()
                        .stream()
                        .anyMatch(Pairs::isDirectory);
    }

    private static Event removed(Key directory, long revision) {
        return new Event(Action.DELETE, Pairs.directory(directory, revision), Optional.empty());
    }

    private Reply<TxnResponse> run(Write write, long lease) throws EtcdException, InterruptedException {
        TxnRequest request = request(write, lease).orElseThrow();
        List<Compare> conditions = request.getCompareList();
        Reply<TxnResponse> reply = calls.ask(V3Method.TXN, request);
        if (reply.value().getSucceeded()) {
            return reply;
        }
        Key path = write.key();
        long revision = reply.etcdIndex().orElse(0);
        if (reply.value().getResponses(0).getResponseRange().getKvsCount() == 0) {
            throw GrpcErrors.notFound(path, revision, reply.endpoint());
        }
        boolean wasToBeNew = conditions.getFirst().getTarget() == Compare.CompareTarget.CREATE;
        throw GrpcErrors.refused(
                wasToBeNew ? ErrorCode.KEY_EXISTS : ErrorCode.COMPARE_FAILED,
                wasToBeNew ? "Key already exists" : "Compare failed",
                path,
                revision,
                reply.endpoint());
    }
}
