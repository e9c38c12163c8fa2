package io.e3fx.app.changes;

import io.e3fx.app.changes.JournalEntry.Item;
import io.e3fx.app.session.GroupWrite;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.Result;
import io.e3fx.app.session.Revisions;
import io.e3fx.app.session.RunResult;
import io.e3fx.app.session.SingleWrites;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Transactional.Changes;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.http.RawReply;
import io.e3fx.launcher.client.http.RawRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of a cluster, with every write in the journal. The contents of a deleted directory are read, within bounds, so that
 * they can be restored: in v3 from the revision before the delete, in v2 before it is sent. Thread-safe.
 */
public final class JournaledKeys implements KeyAccess {

    private static final String KEYS = "/v2/keys";

    /** The revision in the header of a v3 response. */
    private static final Pattern REVISION = Pattern.compile("\"revision\":\"(\\d{1,18})\"");

    /** etcd's default of {@code --max-txn-ops}: a larger group could not be undone. */
    private static final int MAX_GROUP_SIZE = 128;

    private final KeyAccess keys;
    private final JournalKeeper keeper;
    private final JournalLimits limits;
    private final Scheduler clock;
    private final Consumer<? super Event> silent;
    private final OwnWrites own;

    /**
     * Writes through to these keys.
     *
     * @param silent receives the changes that a watch of the root does not report, which are refreshes and hidden keys, on
     *     the thread that wrote
     * @param own receives every change before the journal does
     */
    public JournaledKeys(
            KeyAccess keys,
            JournalKeeper keeper,
            JournalLimits limits,
            Scheduler clock,
            Consumer<? super Event> silent,
            OwnWrites own) {
        this.keys = keys;
        this.keeper = keeper;
        this.limits = limits;
        this.clock = clock;
        this.silent = silent;
        this.own = own;
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        return keys.list(directory, listing);
    }

    @Override
    public Optional<Revisions> revisions() {
        return keys.revisions();
    }

    @Override
    public Result<List<KeyNode>> readAll(List<Key> wanted) throws InterruptedException {
        return keys.readAll(wanted);
    }

    @Override
    public Result<Optional<Instant>> leaseExpiration(long lease) throws InterruptedException {
        return keys.leaseExpiration(lease);
    }

    @Override
    public WriteResult write(Write write) {
        return together(label(write)).write(write);
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Consumer<List<GroupWrite>> sink) {
        if (!mutation.groups().isEmpty()) {
            together(label(mutation.groups().getFirst().writes().getFirst()))
                    .apply(mutation, maxInFlight, isStopped, sink);
        }
    }

    @Override
    public JournaledKeys persistent(BooleanSupplier isGivenUp) {
        return new JournaledKeys(keys.persistent(isGivenUp), keeper, limits, clock, silent, own);
    }

    /** Returns a view of these keys that records all its writes as one journal entry. */
    public Together together(TaskLabel label) {
        return new Together(keeper.nextNumber(), label, true);
    }

    /** Returns a view of these keys for undo and redo, which update an entry instead of adding one. */
    KeyAccess unrecorded(TaskLabel.Activity activity) {
        return new Together(0, new TaskLabel(activity, ""), false);
    }

    /** Whether the journal has this entry, and at least part of it can be undone. */
    public boolean isUndoable(long number) {
        return keeper.journal().entry(number).stream()
                .flatMap(entry -> entry.items().stream())
                .anyMatch(item -> item.change().refusal().isEmpty());
    }

    JournalKeeper keeper() {
        return keeper;
    }

    Scheduler clock() {
        return clock;
    }

    /**
     * Sends a raw request and records its changes. A recursive v2 delete cannot be undone.
     *
     * @param send sends the request and waits for the response
     */
    public RunResult run(RawRequest request, Function<? super RawRequest, RunResult> send) {
        RunResult result = send.apply(request);
        if (!request.isRead() && request.path().startsWith(KEYS)) {
            recordRequest(v2Change(request, result).stream().toList());
        } else if (result instanceof RunResult.Answered(RawReply reply, var _) && isWrittenByV3(request, reply)) {
            Matcher header = REVISION.matcher(reply.body());
            if (header.find()) {
                long revision = Long.parseLong(header.group(1));
                own.noteAll(revision, TaskLabel.Activity.REQUEST);
                keys.revisions()
                        .map(revisions -> revisions.changedBy(request, revision, limits.captured()))
                        .ifPresent(changed -> recordRequest(changes(changed, revision)));
            }
        }
        return result;
    }

    /** A transaction may write nothing, and then reports the revision of somebody else's change. */
    private static boolean isWrittenByV3(RawRequest request, RawReply reply) {
        return reply.isSuccess()
                && request.path().startsWith("/v3/kv/")
                && (request.path().endsWith("/put")
                        || reply.body().contains("\"response_put\"")
                        || reply.body().contains("\"deleted\""));
    }

    private Optional<Change> v2Change(RawRequest request, RunResult result) {
        Instant now = clock.instant();
        return switch (result) {
            case RunResult.Answered answered ->
                answered.event().map(event -> {
                    // Only the request shows whether it was a refresh; reporting an event twice does no harm.
                    own.note(event, TaskLabel.Activity.REQUEST);
                    silent.accept(event);
                    Change change = Change.of(event, now);
                    return change.kind() == Change.Kind.DIRECTORY_DELETED
                            ? change.withRefusal(UndoRefusal.UNREAD)
                            : change;
                });
            case RunResult.NotAnswered(Problem.Unknown _) ->
                Optional.of(Change.unknown(
                        request.method().equals("DELETE") ? Action.DELETE : Action.SET,
                        Key.of(request.path().substring(KEYS.length())),
                        now));
            case RunResult.NotAnswered _ -> Optional.empty();
        };
    }

    /** A transaction with a put may have moved a value, so it is undone as a whole or not at all. */
    private void recordRequest(List<Change> changes) {
        if (changes.isEmpty()) {
            return;
        }
        boolean isAtomic = changes.size() <= MAX_GROUP_SIZE
                && changes.stream().anyMatch(change -> change.after().isPresent());
        String subject = changes.getFirst().key() + (changes.size() > 1 ? ", \u2026" : "");
        record(
                keeper.nextNumber(),
                new TaskLabel(TaskLabel.Activity.REQUEST, subject),
                items(changes, isAtomic ? keeper.nextGroups(1) : Item.ALONE));
    }

    private List<Change> changes(Changes changes, long revision) {
        Instant now = clock.instant();
        return switch (changes) {
            case Changes.Complete(List<Event> events) ->
                events.stream().map(event -> Change.of(event, now)).toList();
            case Changes.Incomplete(Action action, Key key, boolean isTooLarge) ->
                List.of(new Change(
                        now,
                        action,
                        key,
                        Optional.empty(),
                        Optional.empty(),
                        revision,
                        Optional.of(isTooLarge ? UndoRefusal.TOO_LARGE : UndoRefusal.UNREAD)));
        };
    }

    private void record(long number, TaskLabel label, List<Item> items) {
        if (!items.isEmpty()) {
            keeper.update(journal -> journal.record(number, label, items));
        }
    }

    private static List<Item> items(List<Change> changes, long group) {
        return changes.stream()
                .map(change -> new Item(change, group, JournalEntry.State.DONE))
                .toList();
    }

    private static TaskLabel label(Write write) {
        return new TaskLabel(TaskLabel.Activity.WRITE, write.key().toString());
    }

    /** The changes of a v2 directory delete. The directory is last, so that undo creates it first. */
    private static List<Change> removed(Event event, SubtreeReader.Result captured, Instant now) {
        return switch (captured) {
            case SubtreeReader.Result.Read(var subtree) ->
                subtree.nodes().reversed().stream()
                        .map((KeyNode node) -> Change.removed(node, event, now))
                        .toList();
            case SubtreeReader.Result.TooLarge _ ->
                List.of(Change.of(event, now).withRefusal(UndoRefusal.TOO_LARGE));
            case SubtreeReader.Result.Missing _, SubtreeReader.Result.Failed _, SubtreeReader.Result.Cancelled _ ->
                List.of(Change.of(event, now).withRefusal(UndoRefusal.UNREAD));
        };
    }

    /** Records all its writes as one journal entry. Thread-safe. */
    public final class Together implements KeyAccess {

        private final long number;
        private final TaskLabel label;
        private final boolean isRecorded;

        private Together(long number, TaskLabel label, boolean isRecorded) {
            this.number = number;
            this.label = label;
            this.isRecorded = isRecorded;
        }

        @Override
        public Together persistent(BooleanSupplier isGivenUp) {
            return JournaledKeys.this.persistent(isGivenUp).new Together(number, label, isRecorded);
        }

        /** Returns the number of the journal entry, which exists only after the first write. */
        public long number() {
            return number;
        }

        @Override
        public ReadResult list(Key directory, Listing listing) {
            return keys.list(directory, listing);
        }

        @Override
        public Optional<Revisions> revisions() {
            return keys.revisions();
        }

        @Override
        public WriteResult write(Write write) {
            return write(write, Item.ALONE);
        }

        @Override
        public void apply(
                Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Consumer<List<GroupWrite>> sink) {
            long firstGroup = keeper.nextGroups(mutation.groups().size());
            IntToLongFunction group =
                    index -> mutation.groups().get(index).writes().size() > 1 ? firstGroup + index : Item.ALONE;
            if (revisions().isEmpty()) {
                new SingleWrites(keys, (index, write) -> write(write, group.applyAsLong(index)), isStopped, sink)
                        .apply(mutation, maxInFlight, clock);
                return;
            }
            keys.apply(mutation, maxInFlight, isStopped, results -> {
                List<Item> items = new ArrayList<>();
                for (GroupWrite written : results) {
                    List<Change> changes = noted(written.write(), written.result(), Optional.empty());
                    items.addAll(items(changes, group.applyAsLong(written.groupIndex())));
                }
                record(number, label, items);
                sink.accept(results);
            });
        }

        private WriteResult write(Write write, long group) {
            Optional<SubtreeReader.Result> captured = write instanceof Write.DeleteTree
                            && revisions().isEmpty()
                    ? Optional.of(new SubtreeReader(keys, limits.captured()).read(write.key(), () -> false, _ -> {}))
                    : Optional.empty();
            WriteResult result = keys.write(write);
            record(number, label, items(noted(write, result, captured), group));
            return result;
        }

        /** Notes a write as our own, and returns its changes for the journal. */
        private List<Change> noted(Write write, WriteResult result, Optional<SubtreeReader.Result> captured) {
            Instant now = clock.instant();
            if (!(result instanceof WriteResult.Done(Event event))) {
                return isRecorded && result instanceof WriteResult.Unknown
                        ? List.of(Change.unknown(write, now))
                        : List.of();
            }
            Optional<Revisions> revisions = revisions();
            long revision = event.node().modRevision();
            if (revisions.isEmpty()) {
                own.note(event, label.activity());
            } else if (event.node().isDirectory() && !(write instanceof Write.DeleteTree)) {
                // A v3 directory is only a prefix, so nothing was written.
                return List.of();
            } else {
                own.noteAll(revision, label.activity());
            }
            if (write instanceof Write.Refresh
                    || (revisions.isEmpty() && event.node().key().isInHidden())) {
                silent.accept(event);
            }
            if (!isRecorded) {
                return List.of();
            }
            if (write instanceof Write.DeleteTree && revisions.isPresent()) {
                return changes(revisions.get().deletedBy(write.key(), revision, limits.captured()), revision);
            }
            return captured.map(read -> removed(event, read, now)).orElseGet(() -> List.of(Change.of(event, now)));
        }
    }
}
