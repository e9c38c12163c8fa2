package io.e3fx.keyspace.undo;

import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.Retries;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Revisions.Changes;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.ForwardingReads;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.UnguardedDeletes;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.run.Evidence;
import io.e3fx.keyspace.run.PassRun;
import io.e3fx.keyspace.run.RunContext;
import io.e3fx.keyspace.run.RunLog;
import io.e3fx.keyspace.run.Settlement;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.undo.JournalEntry.Item;
import io.e3fx.keyspace.v2.HiddenKeys;
import io.e3fx.keyspace.v2.RawWrites;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A {@link KeyAccess} that records every write in the undo journal. A v3 task gets a {@link RunLog} for that. A
 * recursive v2 delete cannot be undone. Thread-safe.
 */
public final class JournaledKeys extends ForwardingReads implements RunContext.Journaled {

    /**
     * The maximum number of changes that are undone atomically. They must fit in one transaction, so this is the
     * default of etcd's {@code --max-txn-ops}.
     */
    private static final int MAX_GROUP_SIZE = 128;

    private static final long UNRECORDED = 0;

    /** The journal entry in which writes are recorded. */
    private record Target(long number, TaskLabel label) {}

    private final KeyAccess keys;
    private final JournalHolder journalHolder;
    private final JournalLimits limits;
    private final Scheduler clock;
    private final Consumer<? super WriteEvent> onUnwatchedWrite;
    private final OwnWrites ownWrites;

    /** The entry that records all writes; empty if each write or mutation gets a separate entry. */
    private final Optional<Target> target;

    /** The change in whose work this view was derived. A task passes such a view to other threads. */
    private final Optional<ChangeId> change;

    private final Optional<WrittenKeys.Collector> written;

    /**
     * Creates a wrapper that records the writes made through {@code keys}.
     *
     * @param onUnwatchedWrite receives TTL refreshes and changes to hidden keys, which a watch of the root does not
     *     report; called on the writing thread
     * @param ownWrites receives every change before the journal does
     */
    public JournaledKeys(
            KeyAccess keys,
            JournalHolder journalHolder,
            JournalLimits limits,
            Scheduler clock,
            Consumer<? super WriteEvent> onUnwatchedWrite,
            OwnWrites ownWrites) {
        this.keys = keys;
        this.journalHolder = journalHolder;
        this.limits = limits;
        this.clock = clock;
        this.onUnwatchedWrite = onUnwatchedWrite;
        this.ownWrites = ownWrites;
        this.target = Optional.empty();
        this.change = Optional.empty();
        this.written = Optional.empty();
    }

    private JournaledKeys(
            JournaledKeys base, KeyAccess keys, Optional<Target> target, Optional<WrittenKeys.Collector> written) {
        this(base, keys, target, written, base.change.or(ChangeId::current));
    }

    private JournaledKeys(
            JournaledKeys base,
            KeyAccess keys,
            Optional<Target> target,
            Optional<WrittenKeys.Collector> written,
            Optional<ChangeId> change) {
        this.change = change;
        this.written = written;
        this.keys = keys;
        this.journalHolder = base.journalHolder;
        this.limits = base.limits;
        this.clock = base.clock;
        this.onUnwatchedWrite = base.onUnwatchedWrite;
        this.ownWrites = base.ownWrites;
        this.target = target;
    }

    @Override
    protected KeyAccess delegate() {
        return keys;
    }

    @Override
    public WriteOutcome write(Write write) {
        Recorder recorder = new Recorder(Mutation.of(write), _ -> {});
        WriteOutcome outcome = keys.write(write);
        recorder.completed(List.of(new Mutation.Step(0, write, outcome)));
        return outcome;
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        if (!mutation.groups().isEmpty()) {
            keys.apply(mutation, maxInFlight, isStopped, new Recorder(mutation, listener));
        }
    }

    @Override
    public JournaledKeys withRetries(BooleanSupplier isCancelled) {
        return new JournaledKeys(this, keys.withRetries(isCancelled), target, written);
    }

    @Override
    public BulkReads<KeyAccess> inBulk() {
        BulkReads<KeyAccess> bulk = keys.inBulk();
        return bulk.through(new JournaledKeys(this, bulk.keys(), target, written));
    }

    /** Returns a view of these keys that {@linkplain Mutation#allowsUnguardedDeletes allows unguarded deletes}. */
    public JournaledKeys withUnguardedDeletes() {
        return new JournaledKeys(this, new UnguardedDeletes(keys), target, written);
    }

    /** Returns a view of these keys whose writes belong to this change, also outside its {@link ChangeId#call}. */
    public JournaledKeys forChange(ChangeId id) {
        return new JournaledKeys(this, keys, target, written, Optional.of(id));
    }

    /** Returns a view of these keys that records all its writes as one journal entry. */
    public JournaledKeys asOneEntry(TaskLabel label) {
        return new JournaledKeys(
                this,
                keys,
                Optional.of(new Target(journalHolder.nextNumber(), label)),
                Optional.of(new WrittenKeys.Collector()));
    }

    /** Returns a view of these keys whose {@link #written} ignores the writes of other views. */
    public JournaledKeys withOwnWrittenKeys() {
        return new JournaledKeys(this, keys, target, Optional.of(new WrittenKeys.Collector()));
    }

    /** What a view from {@link #asOneEntry} or {@link #withOwnWrittenKeys} has written so far. */
    public WrittenKeys written() {
        return written.orElseThrow().collected();
    }

    /** Adds to {@link #written} the keys that a request has deleted without naming them. They cannot be undone. */
    public void deletedWithLease(List<Key> attached, long revision) {
        wrote(attached.stream()
                .map(key -> KeyWrite.of(key, EventType.DELETE, revision))
                .toList());
    }

    private void wrote(List<KeyWrite> writes) {
        written.ifPresent(collector -> collector.add(writes));
    }

    private void wrote(WriteEvent event) {
        wrote(List.of(KeyWrite.of(event)));
    }

    /** Call it before sending, so that nothing is written that the journal and the log could not match up. */
    private ChangeId change() {
        return change.or(ChangeId::current)
                .orElseThrow(() -> new IllegalStateException("a write outside a change; see ChangeId.call"));
    }

    /**
     * Returns a view of these keys whose writes add no journal entry. Undo and redo use it, because they update an
     * existing entry instead.
     */
    KeyAccess unrecorded(TaskLabel.Activity activity) {
        return new JournaledKeys(this, keys, Optional.of(new Target(UNRECORDED, new TaskLabel(activity, ""))), written);
    }

    /**
     * Returns the number of the journal entry that receives this view's writes. Valid only for a view returned by
     * {@link #asOneEntry}. The entry exists only after the first write.
     */
    public long entryNumber() {
        return target.orElseThrow().number();
    }

    /** Whether one of the latest writes has granted this lease for its TTL. */
    public boolean hasGranted(long lease) {
        return ownWrites.hasGranted(lease);
    }

    /** Whether the journal has this entry, and at least part of it can be undone. */
    public boolean isUndoable(long number) {
        return journalHolder
                .journal()
                .entry(number)
                .filter(JournalEntry::isUndoable)
                .isPresent();
    }

    @Override
    public RunContext runContext() {
        return new RunContext(keys, keys.inBulk(), clock, ownWrites, written);
    }

    @Override
    public RunLog newLog() {
        Target entry = target.orElseThrow(() -> new IllegalStateException("a task needs a journal entry"));
        return journalHolder.newLog(entry.number(), change(), entry.label());
    }

    /** Returns the job that continues the latest pass over an entry. */
    public Job continuation(LoggedEntry entry) {
        return PassRun.of(runContext(), entry.log(), entry.summary().pass());
    }

    /**
     * Finds out what the interrupted run of an entry has applied. Blocks.
     *
     * @param isClusterConfirmed whether the user has said that the run took place in this cluster
     * @return {@code NONE} if the user must be asked; {@code CONTRADICTED} if the entry has been {@linkplain #release released}
     */
    public Evidence settle(LoggedEntry entry, boolean isClusterConfirmed) throws EtcdException, InterruptedException {
        Evidence evidence = new Settlement(runContext(), entry.log()).run(isClusterConfirmed);
        if (evidence == Evidence.CONTRADICTED) {
            release(entry);
        }
        return evidence;
    }

    /** Removes the entry of an unfinished run, and leaves its file for the cluster in which it started. Blocks. */
    public void release(LoggedEntry entry) {
        journalHolder.remove(entry);
    }

    JournalHolder journalHolder() {
        return journalHolder;
    }

    OwnWrites ownWrites() {
        return ownWrites;
    }

    Scheduler clock() {
        return clock;
    }

    /**
     * Sends a v3 request and records its changes. These keys must be v3 keys.
     *
     * @param send sends the request and waits for the response
     */
    public <A extends Message> Reply<A> run(GatewayCall call, Retries.Call<Reply<A>> send)
            throws EtcdException, InterruptedException {
        List<GatewayCall.KeyWrite> writes = GatewayCall.writes(call.message());
        if (writes.isEmpty()) {
            return send.call();
        }
        ChangeId id = change();
        Reply<A> reply =
                sendWrite(id, writes.getFirst().type(), writes.getFirst().key(), send);
        GatewayCall.writtenAt(reply.value()).ifPresent(revision -> {
            ownWrites.recordRevision(revision, TaskLabel.Activity.REQUEST);
            Changes changed =
                    keys.revisions().orElseThrow().changedBy(call.message(), revision, limits.captureBounds());
            written.ifPresent(collector -> collector.addRevision(revision));
            if (changed instanceof Changes.Complete(var events)) {
                events.forEach(this::wrote);
            }
            recordRequest(id, changes(changed, revision));
        });
        return reply;
    }

    /** Sends a v2 write and records its change. These keys must be v2 keys. A recursive delete cannot be undone. */
    public RawReply run(ApiRequest.V2Write write, Retries.Call<RawReply> send)
            throws EtcdException, InterruptedException {
        ChangeId id = change();
        RawReply reply = sendWrite(id, write.type(), RawWrites.key(write), send);
        RawWrites.event(reply).ifPresent(event -> recordV2(id, event));
        return reply;
    }

    /** Sends a raw write. If its outcome is unknown, records that under the first key that it names. */
    private <T> T sendWrite(ChangeId id, EventType type, Key first, Retries.Call<T> send)
            throws EtcdException, InterruptedException {
        try {
            return send.call();
        } catch (EtcdException | InterruptedException failure) {
            if (!(failure instanceof EtcdException known) || known.is(EtcdException.Reason.OUTCOME_UNKNOWN)) {
                recordRequest(id, List.of(Change.unknown(type, first, clock.instant())));
            }
            throw failure;
        }
    }

    private void recordV2(ChangeId id, WriteEvent event) {
        wrote(event);
        ownWrites.record(event, TaskLabel.Activity.REQUEST);
        // Always report the event, because it may be a TTL refresh, which watches miss. Reporting an event twice is
        // harmless.
        onUnwatchedWrite.accept(event);
        Change change = Change.of(event, clock.instant());
        recordRequest(
                id,
                List.of(
                        change.kind() == Change.Kind.DIRECTORY_DELETED
                                ? change.withRejection(UndoRejection.UNREAD)
                                : change));
    }

    /**
     * Records the changes of a raw request. If they include a put, the request may have moved a value from one key to
     * another. They are then recorded as one group, which is undone atomically.
     */
    private void recordRequest(ChangeId id, List<Change> changes) {
        if (changes.isEmpty()) {
            return;
        }
        boolean isAtomic = changes.size() <= MAX_GROUP_SIZE
                && changes.stream().anyMatch(change -> change.after().isPresent());
        String subject = display(changes.getFirst().key()) + (changes.size() > 1 ? ", \u2026" : "");
        record(
                id,
                target.map(Target::number).orElseGet(journalHolder::nextNumber),
                new TaskLabel(TaskLabel.Activity.REQUEST, subject),
                items(changes, isAtomic ? journalHolder.reserveGroups(1) : Item.NO_GROUP));
    }

    private List<Change> changes(Changes changes, long revision) {
        Instant now = clock.instant();
        return switch (changes) {
            case Changes.Complete(List<WriteEvent> events) ->
                events.stream().map(event -> Change.of(event, now)).toList();
            case Changes.Incomplete(EventType type, Key key, boolean isTooLarge) ->
                List.of(Change.withoutValues(
                        type, key, now, revision, isTooLarge ? UndoRejection.TOO_LARGE : UndoRejection.UNREAD));
        };
    }

    private void record(ChangeId id, long number, TaskLabel label, List<Item> items) {
        if (!items.isEmpty()) {
            journalHolder.update(journal -> journal.record(number, id, label, items));
        }
    }

    private static List<Item> items(List<Change> changes, long group) {
        return changes.stream()
                .map(change -> new Item(change, group, JournalEntry.State.DONE))
                .toList();
    }

    /** Journals the outcomes of one mutation, and passes them on. */
    private final class Recorder implements Mutation.Listener {
        private final ChangeId id = change();
        private final Target entry;
        private final Mutation mutation;
        private final Mutation.Listener next;
        private final long firstGroup;

        Recorder(Mutation mutation, Mutation.Listener next) {
            Key first = mutation.groups().getFirst().writes().getFirst().key();
            this.entry = target.orElseGet(() ->
                    new Target(journalHolder.nextNumber(), new TaskLabel(TaskLabel.Activity.WRITE, display(first))));
            this.mutation = mutation;
            this.next = next;
            this.firstGroup = journalHolder.reserveGroups(mutation.groups().size());
        }

        @Override
        public boolean beforeRound(List<Mutation.Attempt> attempts, long sinceRevision) {
            return next.beforeRound(attempts, sinceRevision);
        }

        @Override
        public void completed(List<Mutation.Step> steps) {
            List<Item> items = new ArrayList<>();
            steps.forEach(step -> {
                if (step.outcome() instanceof WriteOutcome.Applied(WriteEvent event)) {
                    recordOwnWrite(step.write(), event);
                }
            });
            for (Mutation.Step step : steps) {
                if (entry.number() != UNRECORDED) {
                    boolean isUngrouped =
                            mutation.groups().get(step.groupIndex()).writes().size() == 1;
                    items.addAll(items(
                            changesOf(step.write(), step.outcome()),
                            isUngrouped ? Item.NO_GROUP : firstGroup + step.groupIndex()));
                }
            }
            record(id, entry.number(), entry.label(), items);
            next.completed(steps);
        }

        private void recordOwnWrite(Write write, WriteEvent event) {
            wrote(event);
            if (revisions().isPresent()) {
                ownWrites.recordRevision(
                        event.node().modRevision(), entry.label().activity());
            } else {
                ownWrites.record(event, entry.label().activity());
            }
            if (write.ttl() instanceof Ttl.Seconds) {
                ownWrites.recordLease(event.node().lease());
            }
            if (write instanceof Write.SetTtl
                    || HiddenKeys.isUnwatched(keys, event.node().key())) {
                onUnwatchedWrite.accept(event);
            }
        }

        private List<Change> changesOf(Write write, WriteOutcome outcome) {
            Instant now = clock.instant();
            if (!(outcome instanceof WriteOutcome.Applied(WriteEvent event))) {
                return outcome instanceof WriteOutcome.Unknown ? List.of(Change.unknown(write, now)) : List.of();
            }
            Change change = Change.of(event, now);
            return List.of(write instanceof Write.DeletePrefix ? change.withRejection(UndoRejection.UNREAD) : change);
        }
    }
}
