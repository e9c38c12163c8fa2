package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Step;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Applies a mutation in as few transactions as the server accepts, and never splits a group. The server does not report
 * its transaction size limits, so the first attempt sends the whole mutation. If that is too large, the next attempt
 * uses etcd's default limits, and each further attempt halves the size. Used once, by one thread.
 */
final class MutationRun {

    /** The default of {@code --max-txn-ops}. */
    static final int DEFAULT_MAX_TXN_OPS = 128;

    /** The default of {@code --max-request-bytes}. */
    private static final long DEFAULT_MAX_REQUEST_BYTES = 3 << 19;

    /**
     * The maximum number of operations for which a single transaction is attempted. A larger mutation is split from the
     * start, as is one that exceeds {@link #MAX_TRIED_BYTES}. That limit is 10 MiB, because etcd warns about a higher
     * {@code --max-request-bytes} and so few clusters accept more.
     */
    private static final int MAX_TRIED_OPS = 20_000;

    private static final long MAX_TRIED_BYTES = 10 << 20;

    /** An upper bound on the protobuf overhead of a compare, a put and a range. */
    private static final int OVERHEAD_BYTES = 64;

    private final V3Calls calls;
    private final Mutation mutation;
    private final Retries retries;
    private final BooleanSupplier isStopped;
    private final Mutation.Listener listener;
    private final MutationLeases leases;

    /** The indexes of the groups that have no outcome yet, in order. */
    private final Deque<Integer> pending = new ArrayDeque<>();

    private final BitSet reportedGroups = new BitSet();

    private long maxOps = MAX_TRIED_OPS;
    private long maxBytes = MAX_TRIED_BYTES;

    /**
     * The maximum number of groups per transaction. It is lowered temporarily to isolate the group that caused an
     * error.
     */
    private long maxGroups = Integer.MAX_VALUE;

    /**
     * A revision from before the next transaction is sent, or 0 until one has been read. If the transaction's outcome
     * is unknown, the history after this revision is searched for its writes.
     */
    private long seenRevision;

    private boolean isAborted;

    MutationRun(
            V3Calls calls, Mutation mutation, Retries retries, BooleanSupplier isStopped, Mutation.Listener listener) {
        this.calls = calls;
        this.mutation = mutation;
        this.retries = retries;
        this.isStopped = isStopped;
        this.listener = listener;
        List<Write> writes = mutation.groups().stream()
                .flatMap(group -> group.writes().stream())
                .toList();
        this.leases = new MutationLeases(calls, retries, writes);
        if (ops(writes) > maxOps || bytes(writes) > maxBytes) {
            useDefaultLimits();
        }
    }

    /** Whether a request was rejected for {@code --max-txn-ops} or {@code --max-request-bytes}. */
    static boolean exceedsLimits(RejectedException rejected) {
        String message = rejected.error().message();
        return hasTooManyOps(rejected)
                || message.contains("request is too large")
                || message.contains("larger than max");
    }

    /** Applies the mutation. If interrupted, reports the outcome of all remaining groups as unknown. */
    void run() {
        for (int index = 0; index < mutation.groups().size(); index++) {
            if (writes(index).stream().allMatch(TxnPart::isSupported)) {
                pending.add(index);
            } else {
                String message = "a v3 transaction does not support this write of "
                        + writes(index).getFirst().key().toString(calls.separator());
                report(List.of(failed(
                        index,
                        GrpcErrors.rejectedWithMessage(
                                message, calls.rotation().endpoints().getFirst()))));
            }
        }
        try {
            while (!pending.isEmpty() && !isAborted && !isStopped.getAsBoolean()) {
                List<Integer> batch = nextBatch();
                if (!batch.isEmpty()) {
                    apply(batch);
                }
            }
            leases.revokeUnused();
        } catch (InterruptedException _) {
            WriteOutcome unknown = WriteOutcome.interrupted();
            report(IntStream.range(0, mutation.groups().size())
                    .filter(index -> !reportedGroups.get(index))
                    .mapToObj(index -> new Step(index, writes(index).getFirst(), unknown))
                    .toList());
        }
    }

    /** Takes as many pending groups as fit into one transaction, which must not write any key twice. */
    private List<Integer> nextBatch() {
        List<Integer> batch = new ArrayList<>();
        List<Step> failed = new ArrayList<>();
        Set<Key> keys = new HashSet<>();
        long ops = 0;
        long bytes = 0;
        long grants = 0;
        while (!pending.isEmpty() && batch.size() < maxGroups) {
            List<Write> writes = writes(pending.getFirst());
            Optional<RejectedException> leaseGone = writes.stream()
                    .flatMap(write -> leases.failure(write).stream())
                    .findFirst();
            if (leaseGone.isPresent()) {
                failed.add(failed(pending.removeFirst(), leaseGone.get()));
                continue;
            }
            ops += ops(writes);
            bytes += bytes(writes);
            // Limit the leases that are granted for one transaction. They are granted before it is sent, so with too
            // many, the first ones could expire before they are used.
            grants += writes.stream().filter(leases::needsOwnGrant).count();
            boolean fits = ops <= maxOps
                    && bytes <= maxBytes
                    && grants <= DEFAULT_MAX_TXN_OPS
                    && writes.stream().allMatch(write -> keys.add(write.key()));
            if (!fits && !batch.isEmpty()) {
                break;
            }
            batch.add(pending.removeFirst());
        }
        report(failed);
        return batch;
    }

    private void apply(List<Integer> batch) throws InterruptedException {
        List<Write> writes =
                batch.stream().flatMap(index -> writes(index).stream()).toList();
        try {
            try {
                List<TxnPart> parts = new ArrayList<>();
                for (Write write : writes) {
                    parts.add(TxnPart.of(write, leases.of(write), withOwnKey(write)));
                }
                evaluate(batch, parts, commit(parts));
            } catch (RejectedException rejected) {
                rejected(batch, writes, rejected);
            }
        } catch (OutcomeUnknownException unknown) {
            report(batch.stream().map(index -> failed(index, unknown)).toList());
        } catch (EtcdException unavailable) {
            isAborted = true;
            report(List.of(failed(batch.getFirst(), unavailable)));
        }
    }

    private Transaction.Result commit(List<TxnPart> parts) throws EtcdException, InterruptedException {
        Transaction transaction = new Transaction(calls, parts);
        if (seenRevision == 0) {
            seenRevision = retries.read(calls::currentRevision);
        }
        Retries.Call<Transaction.Result> send = () -> {
            try {
                return transaction.send();
            } catch (OutcomeUnknownException unknown) {
                leases.markUsed(parts);
                throw unknown;
            } catch (RejectedException rejected) {
                if (rejected.is(Reason.NO_SPACE)) {
                    leases.markUsed(parts);
                }
                throw rejected;
            }
        };
        Transaction.Result result = retries.write(
                send,
                transaction::hasChanged,
                () -> transaction.find(seenRevision),
                parts.stream().allMatch(part -> part.write().isGuarded()));
        seenRevision = result.revision();
        return result;
    }

    /** Reports the outcomes of a transaction. A group that failed only because of another group is queued again. */
    private void evaluate(List<Integer> batch, List<TxnPart> parts, Transaction.Result result) {
        List<Step> outcomes = new ArrayList<>();
        List<Integer> again = new ArrayList<>();
        int next = 0;
        for (int index : batch) {
            int reported = outcomes.size();
            for (int i = 0; i < writes(index).size(); i++, next++) {
                TxnPart part = parts.get(next);
                outcome(part, result.found().get(next), result)
                        .ifPresent(outcome -> outcomes.add(new Step(index, part.write(), outcome)));
            }
            if (outcomes.size() == reported) {
                again.add(index);
            }
        }
        if (result.isApplied()) {
            leases.markUsed(parts);
            maxGroups = Math.min(2 * maxGroups, Integer.MAX_VALUE);
        }
        if (!outcomes.isEmpty()) {
            putBack(again);
            report(outcomes);
        } else if (batch.size() > 1) {
            // One of the prefix deletes failed its guard, but the response does not say which. Split the batch to find
            // that delete.
            split(batch);
        } else {
            Write write = parts.getFirst().write();
            report(List.of(
                    new Step(batch.getFirst(), write, new WriteOutcome.Conflict(write.key(), Optional.empty()))));
        }
    }

    private Optional<WriteOutcome> outcome(TxnPart part, Optional<KeyValue> found, Transaction.Result result) {
        Write write = part.write();
        if (!result.isApplied()) {
            return part.comparesKey() && !part.holds(found)
                    ? Optional.of(new WriteOutcome.Conflict(
                            write.key(), found.map(pair -> Pairs.withValue(Pairs.key(pair.getKey()), pair))))
                    : Optional.empty();
        }
        return Optional.of(
                part.isPrefixDelete() && found.isEmpty()
                        ? new WriteOutcome.Conflict(write.key(), Optional.empty())
                        : new WriteOutcome.Applied(part.event(found, result.revision())));
    }

    private void rejected(List<Integer> batch, List<Write> writes, RejectedException rejected)
            throws EtcdException, InterruptedException {
        if (rejected.is(Reason.LEASE_NOT_FOUND) && leases.findGone(writes, rejected)) {
            putBack(batch);
        } else if (batch.size() == 1 || rejected.is(Reason.NO_SPACE)) {
            report(batch.stream().map(index -> failed(index, rejected)).toList());
        } else if (exceedsLimits(rejected)) {
            if (ops(writes) > DEFAULT_MAX_TXN_OPS || bytes(writes) > DEFAULT_MAX_REQUEST_BYTES) {
                useDefaultLimits();
            } else if (hasTooManyOps(rejected)) {
                maxOps = ops(writes) / 2;
            } else {
                maxBytes = bytes(writes) / 2;
            }
            putBack(batch);
        } else {
            split(batch);
        }
    }

    private void useDefaultLimits() {
        maxOps = Math.min(maxOps, DEFAULT_MAX_TXN_OPS);
        maxBytes = Math.min(maxBytes, DEFAULT_MAX_REQUEST_BYTES);
    }

    private void split(List<Integer> batch) {
        maxGroups = batch.size() / 2;
        putBack(batch);
    }

    private void putBack(List<Integer> groups) {
        groups.reversed().forEach(pending::addFirst);
    }

    private void report(List<Step> outcomes) {
        if (!outcomes.isEmpty()) {
            outcomes.forEach(step -> reportedGroups.set(step.groupIndex()));
            listener.completed(outcomes);
        }
    }

    private Step failed(int index, EtcdException failure) {
        return new Step(index, writes(index).getFirst(), WriteOutcome.of(failure));
    }

    private List<Write> writes(int index) {
        return mutation.groups().get(index).writes();
    }

    /**
     * Whether deleting the directory "/a/" should also delete the key "/a". True only if that key exists and the user
     * may read it. If the key were always included, the delete would fail for a user who may access only the prefix
     * "/a/".
     */
    private boolean withOwnKey(Write write) throws EtcdException, InterruptedException {
        if (!(write instanceof Write.DeletePrefix) || write.key().equals(Key.EMPTY)) {
            return false;
        }
        ByteRange own = ByteRange.singleKey(Pairs.bytes(write.key().bytes()));
        RangeRequest count =
                RangeRequest.newBuilder().setKey(own.key()).setCountOnly(true).build();
        return retries.read(() -> !calls.readableOf(own).isEmpty()
                && calls.call(V3Method.RANGE, count).value().getCount() > 0);
    }

    private static boolean hasTooManyOps(RejectedException rejected) {
        return rejected.error().message().contains("too many operations");
    }

    private static long ops(List<Write> writes) {
        return writes.size()
                + writes.stream().filter(Write.DeletePrefix.class::isInstance).count();
    }

    /**
     * Estimates the request size. Each key appears three times: in the compare, in the write and in the read of the
     * failure branch.
     */
    private static long bytes(List<Write> writes) {
        return writes.stream()
                .mapToLong(
                        write -> 3L * write.key().bytes().size() + write.value().size() + OVERHEAD_BYTES)
                .sum();
    }
}
