package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Step;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Applies a mutation in as few transactions as the server accepts, and never splits a group. The server does not report
 * its transaction size limits, so the first attempt sends the whole mutation. If that is too large, the next attempt
 * uses etcd's default limits, and each further attempt halves the size. Used once, by one thread.
 *
 * <p>Transactions are sent in rounds. Those of one round are in flight together and write different keys, so their order
 * does not matter, and each resolves its own lost response. The next round starts when all have been reported. The
 * first round, and each round after a lost response or an error that forces a retry, is a single transaction.
 */
final class MutationRun {

    /** The default of {@code --max-txn-ops}. */
    static final int DEFAULT_MAX_TXN_OPS = 128;

    /** The default of {@code --max-request-bytes}. */
    private static final long DEFAULT_MAX_REQUEST_BYTES = 3 << 19;

    /** An upper bound on the protobuf overhead of a compare, a put and a range. */
    private static final int OVERHEAD_BYTES = 64;

    /** What etcd adds to the size of each put when it checks the quota. */
    private static final int QUOTA_OVERHEAD_BYTES = 256;

    /** The most transactions in one round. It bounds what is still written after a stop has been requested. */
    static final int MAX_ROUND_TXNS = 16;

    private static final int ROUND_GROWTH = 4;

    /** The groups of one transaction, and their writes. */
    private record Batch(List<Integer> groups, List<TxnPart> parts) {}

    /** What became of a transaction. */
    private sealed interface Sent {
        /** The transaction has a result, although a response may have been lost on the way. */
        record Resolved(Transaction.Result result, boolean wasLost) implements Sent {}

        record Failed(EtcdException failure) implements Sent {}
    }

    private final V3Calls calls;
    private final Mutation mutation;
    private final Retries retries;
    private final BooleanSupplier isStopped;
    private final Mutation.Listener listener;
    private final MutationLeases leases;

    /** The indexes of the groups that have no outcome yet, in order. */
    private final NavigableSet<Integer> pending = new TreeSet<>();

    private final BitSet reportedGroups = new BitSet();

    private long maxOps = Mutation.MAX_ATOMIC_OPS;
    private long maxBytes = Mutation.MAX_ATOMIC_BYTES;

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

    private int roundTxns = 1;
    private boolean isAborted;

    /** Whether a full database has rejected guarded deletes, so that each is now sent as a call of its own. */
    private boolean isUnguarded;

    MutationRun(
            V3Calls calls, Mutation mutation, Retries retries, BooleanSupplier isStopped, Mutation.Listener listener) {
        this.calls = mutation.groups().size() > 1 ? calls.withPriority(Priority.TASK) : calls;
        this.mutation = mutation;
        this.retries = retries;
        this.isStopped = isStopped;
        this.listener = listener;
        List<Write> writes = mutation.groups().stream()
                .flatMap(group -> group.writes().stream())
                .toList();
        this.leases = new MutationLeases(this.calls, retries, writes);
        if (ops(writes) > maxOps || bytes(writes) > maxBytes) {
            useDefaultLimits();
        }
    }

    /** Whether a request was rejected for {@code --max-txn-ops} or {@code --max-request-bytes}. */
    static boolean exceedsLimits(RejectedException rejected) {
        return hasTooManyOps(rejected) || rejected.is(FailureCause.REQUEST_TOO_LARGE);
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
            checkOpsLimit();
            while (!pending.isEmpty() && !isAborted && !isStopped.getAsBoolean()) {
                List<List<Integer>> round = nextRound();
                if (!round.isEmpty()) {
                    apply(round);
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

    /**
     * Asks with a read whether the server accepts a large mutation's number of operations. etcd checks a write against
     * the quota before it rejects it as too large, so merely trying it could raise NOSPACE.
     */
    private void checkOpsLimit() throws InterruptedException {
        if (maxOps <= DEFAULT_MAX_TXN_OPS) {
            return;
        }
        List<Write> writes = writes(List.copyOf(pending));
        long ops = ops(writes);
        if (ops <= DEFAULT_MAX_TXN_OPS || bytes(writes) + QUOTA_OVERHEAD_BYTES * ops <= DEFAULT_MAX_REQUEST_BYTES) {
            return;
        }
        try {
            RequestOp read =
                    RequestOp.newBuilder().setRequestRange(calls.probeRequest()).build();
            // Without compares, the failure branch is counted but never run.
            TxnRequest probe = TxnRequest.newBuilder()
                    .addAllFailure(Collections.nCopies((int) ops, read))
                    .build();
            if (calls.tryReadOnlyTxn(probe).isEmpty()) {
                useDefaultLimits();
            }
        } catch (EtcdException _) {
            useDefaultLimits();
        }
    }

    /**
     * Takes the groups for the transactions of a round, without skipping any. Together they are no larger than one
     * transaction may be, so a slow link does not make them time out. Only the first may need other requests before it.
     */
    private List<List<Integer>> nextRound() {
        List<List<Integer>> round = new ArrayList<>();
        Set<Key> keys = new HashSet<>();
        long bytes = 0;
        while (!pending.isEmpty() && round.size() < roundTxns) {
            List<Integer> batch = nextBatch();
            List<Write> writes = writes(batch);
            bytes += bytes(writes);
            // A prefix delete may overlap the keys of another transaction.
            boolean hasPrefix = writes.stream().anyMatch(Write.DeletePrefix.class::isInstance);
            List<Key> written = writes.stream().map(Write::key).toList();
            boolean joins = !hasPrefix
                    && bytes <= DEFAULT_MAX_REQUEST_BYTES
                    && written.stream().noneMatch(keys::contains)
                    && writes.stream().noneMatch(leases::needsGrant);
            if (batch.isEmpty() || !(joins || round.isEmpty())) {
                pending.addAll(batch);
                break;
            }
            round.add(batch);
            keys.addAll(written);
            if (hasPrefix) {
                break;
            }
        }
        return round;
    }

    /** Takes as many pending groups as fit into one transaction, which must not write any key twice. */
    private List<Integer> nextBatch() {
        List<Integer> batch = new ArrayList<>();
        List<Step> failed = new ArrayList<>();
        Set<Key> keys = new HashSet<>();
        long ops = 0;
        long bytes = 0;
        long grants = 0;
        while (!pending.isEmpty() && batch.size() < (isUnguarded ? 1 : maxGroups)) {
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
            grants += writes.stream()
                    .filter(write -> write.ttl() instanceof Ttl.Seconds && leases.needsGrant(write))
                    .count();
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

    private void apply(List<List<Integer>> round) throws InterruptedException {
        List<Batch> batches = new ArrayList<>();
        List<Sent> sent;
        try {
            if (seenRevision == 0) {
                seenRevision = retries.read(calls::currentRevision);
            }
            for (List<Integer> groups : round) {
                batches.add(new Batch(groups, parts(writes(groups))));
            }
            long sinceRevision = seenRevision;
            if (!listener.beforeRound(batches.stream().map(this::attempt).toList(), sinceRevision)) {
                isAborted = true;
                return;
            }
            sent = InFlight.map(calls.scheduler(), batches, batch -> commit(batch.parts(), sinceRevision));
        } catch (EtcdException unprepared) {
            round.stream().skip(1).forEach(pending::addAll);
            handleFailure(round.getFirst(), unprepared);
            return;
        }
        roundTxns = Math.min(ROUND_GROWTH * roundTxns, MAX_ROUND_TXNS);
        for (int i = 0; i < batches.size(); i++) {
            if (sent.get(i) instanceof Sent.Resolved(Transaction.Result result, boolean wasLost)) {
                seenRevision = Math.max(seenRevision, result.revision());
                // The responses hold the previous values, so large ones also keep the rounds short.
                long fitting = DEFAULT_MAX_REQUEST_BYTES / Math.max(1, result.foundBytes());
                roundTxns = wasLost ? 1 : Math.clamp(fitting, 1, roundTxns);
                evaluate(batches.get(i).groups(), batches.get(i).parts(), result);
            }
        }
        // Report all results first, because finding the cause of a failure may take long.
        boolean wasGuarded = !isUnguarded;
        for (int i = 0; i < batches.size(); i++) {
            if (!(sent.get(i) instanceof Sent.Failed(EtcdException failure))) {
                continue;
            }
            if (wasGuarded && failure.is(Reason.NO_SPACE) && mayDropGuards()) {
                isUnguarded = true;
                putBack(batches.get(i).groups());
            } else {
                handleFailure(batches.get(i).groups(), failure);
            }
        }
    }

    private boolean mayDropGuards() {
        return mutation.allowsUnguardedDeletes()
                && mutation.groups().stream()
                        .allMatch(group -> group.writes().size() == 1
                                && group.writes().getFirst().isDelete());
    }

    private Mutation.Attempt attempt(Batch batch) {
        return new Mutation.Attempt(batch.groups(), leases.of(writes(batch.groups())));
    }

    /** Builds the parts of a transaction, after granting its leases and looking for the own keys of its directories. */
    private List<TxnPart> parts(List<Write> writes) throws EtcdException, InterruptedException {
        List<Write> prefixes =
                writes.stream().filter(Write.DeletePrefix.class::isInstance).toList();
        Iterator<Boolean> hasOwnKey =
                InFlight.map(calls.scheduler(), prefixes, this::withOwnKey).iterator();
        leases.grant(writes);
        List<TxnPart> parts = new ArrayList<>();
        for (Write write : writes) {
            parts.add(TxnPart.of(write, leases.of(write), write instanceof Write.DeletePrefix && hasOwnKey.next()));
        }
        return parts;
    }

    private void handleFailure(List<Integer> batch, EtcdException failure) throws InterruptedException {
        if (failure instanceof RejectedException rejected) {
            try {
                rejected(batch, writes(batch), rejected);
            } catch (EtcdException unchecked) {
                giveUp(batch, unchecked);
            }
        } else {
            giveUp(batch, failure);
        }
    }

    private void giveUp(List<Integer> batch, EtcdException failure) {
        roundTxns = 1;
        if (failure instanceof OutcomeUnknownException) {
            report(batch.stream().map(index -> failed(index, failure)).toList());
        } else if (!isAborted) {
            isAborted = true;
            report(List.of(failed(batch.getFirst(), failure)));
        }
    }

    /** Sends a transaction and resolves a lost response. Runs concurrently with the others of its round. */
    private Sent commit(List<TxnPart> parts, long sinceRevision) throws InterruptedException {
        Transaction transaction = new Transaction(calls, parts);
        AtomicBoolean wasLost = new AtomicBoolean();
        Retries.Call<Transaction.Result> send = () -> {
            try {
                return isUnguarded ? transaction.sendUnguarded() : transaction.send();
            } catch (OutcomeUnknownException unknown) {
                wasLost.set(true);
                leases.markUsed(parts);
                throw unknown;
            } catch (RejectedException rejected) {
                if (rejected.is(Reason.NO_SPACE)) {
                    leases.markUsed(parts);
                }
                throw rejected;
            }
        };
        try {
            Transaction.Result result = retries.write(
                    send,
                    transaction::hasChanged,
                    () -> transaction.find(sinceRevision),
                    !isUnguarded && parts.stream().allMatch(part -> part.write().isGuarded()));
            return new Sent.Resolved(result, wasLost.get());
        } catch (EtcdException failure) {
            return new Sent.Failed(failure);
        }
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
            pending.addAll(again);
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
                maxOps = Math.min(maxOps, ops(writes) / 2);
            } else {
                maxBytes = Math.min(maxBytes, bytes(writes) / 2);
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

    /** Queues the groups of a transaction that must be built differently. */
    private void putBack(List<Integer> groups) {
        roundTxns = 1;
        pending.addAll(groups);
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

    private List<Write> writes(List<Integer> groups) {
        return groups.stream().flatMap(index -> writes(index).stream()).toList();
    }

    /**
     * Whether deleting the directory "/a/" should also delete the key "/a". True only if that key exists and the user
     * may read it. If the key were always included, the delete would fail for a user who may access only the prefix
     * "/a/".
     */
    private boolean withOwnKey(Write write) throws EtcdException, InterruptedException {
        if (write.key().equals(Key.EMPTY)) {
            return false;
        }
        ByteRange own = ByteRange.singleKey(Pairs.bytes(write.key().bytes()));
        RangeRequest count =
                RangeRequest.newBuilder().setKey(own.key()).setCountOnly(true).build();
        return retries.read(() -> !calls.readableOf(own).isEmpty()
                && calls.call(V3Method.RANGE, count).value().getCount() > 0);
    }

    private static boolean hasTooManyOps(RejectedException rejected) {
        return rejected.is(FailureCause.TOO_MANY_OPS);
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
