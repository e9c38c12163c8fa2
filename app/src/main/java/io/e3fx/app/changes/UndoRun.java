package io.e3fx.app.changes;

import io.e3fx.app.changes.Journal.Direction;
import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Takes an entry of the journal back, last change first, or does it again; what someone has changed since is left. */
final class UndoRun implements Job {

    private final JournaledKeys keys;
    private final JournalEntry entry;
    private final Direction direction;

    /** Values of a move that could not be written; a key that holds one of them must stay. */
    private final Set<Bytes> unwritten = new HashSet<>();

    /** Whether a move has deleted a source without learning its value: then any target may be the only copy. */
    private boolean isUncertain;

    UndoRun(JournaledKeys keys, JournalEntry entry, Direction direction) {
        this.keys = keys;
        this.entry = entry;
        this.direction = direction;
    }

    /** The keys whose value would be written with characters that stand for bytes which are lost. */
    static List<Key> damaged(JournalEntry entry, Direction direction) {
        return entry.items().stream()
                .filter(item -> isToBeTaken(item, direction))
                .map(JournalEntry.Item::change)
                .filter(change -> target(change, direction)
                        .flatMap(KeyNode::value)
                        .filter(LostBytes::areIn)
                        .isPresent())
                .map(Change::key)
                .distinct()
                .toList();
    }

    @Override
    public TaskReport run(Monitor monitor) {
        List<Integer> turns = turns();
        List<TaskFailure> failures = new ArrayList<>();
        int done = 0;
        for (int item : turns) {
            monitor.progress(done, turns.size());
            if (monitor.isCancelled()) {
                return new TaskReport(done, turns.size(), failures, TaskReport.End.CANCELLED);
            }
            Optional<TaskFailure> failure = take(item);
            if (failure.isEmpty()) {
                done++;
            } else {
                failures.add(failure.get());
                if (failure.get().endsAll()) {
                    return new TaskReport(done, turns.size(), failures, TaskReport.End.STOPPED);
                }
                keys.keeper().update(journal -> journal.refused(entry.number(), item, direction));
            }
        }
        return new TaskReport(done, turns.size(), failures, TaskReport.End.COMPLETE);
    }

    private List<Integer> turns() {
        List<Integer> turns = new ArrayList<>(IntStream.range(0, entry.items().size())
                .filter(i -> isToBeTaken(entry.items().get(i), direction))
                .boxed()
                .toList());
        if (direction == Direction.UNDO) {
            Collections.reverse(turns);
        }
        return turns;
    }

    private static boolean isToBeTaken(JournalEntry.Item item, Direction direction) {
        return (direction == Direction.UNDO) != (item.state() == JournalEntry.State.UNDONE);
    }

    private static Optional<KeyNode> target(Change change, Direction direction) {
        return direction == Direction.UNDO ? change.before() : change.after();
    }

    private Optional<TaskFailure> take(int item) {
        Change change = entry.items().get(item).change();
        Optional<KeyNode> replaced = direction == Direction.UNDO ? change.after() : change.before();
        if (replaced.flatMap(KeyNode::value)
                .filter(value -> isUncertain || unwritten.contains(value))
                .isPresent()) {
            return Optional.of(new TaskFailure.Impossible(change.key(), UndoRefusal.ONLY_COPY));
        }
        Optional<TaskFailure> failure = take(item, change);
        if (failure.isPresent() && entry.label().activity() == TaskLabel.Activity.MOVE) {
            if (change.kind() == Change.Kind.UNANSWERED) {
                isUncertain |= change.action().isRemoval() && !(keys.read(change.key()) instanceof ReadResult.Found);
            } else if (!(failure.get() instanceof TaskFailure.Impossible)) {
                target(change, direction).flatMap(KeyNode::value).ifPresent(unwritten::add);
            }
        }
        return failure;
    }

    private Optional<TaskFailure> take(int item, Change change) {
        Journal journal = keys.keeper().journal();
        return switch (UndoRequest.of(change, direction, journal, keys.clock().instant())) {
            case UndoRequest.Impossible(UndoRefusal refusal) ->
                Optional.of(new TaskFailure.Impossible(change.key(), refusal));
            case UndoRequest.Send(Write write) -> send(item, change, write);
            case UndoRequest.SendIfSame(Write write, KeyNode expected) ->
                switch (keys.read(change.key())) {
                    case ReadResult.Found(KeyNode now, long _)
                    when now.isDirectory() && now.expiration().equals(expected.expiration()) ->
                        send(item, change, write);
                    case ReadResult.Failed(Problem problem) ->
                        Optional.of(new TaskFailure.Failed(change.key(), problem));
                    case ReadResult.Found _, ReadResult.Missing _ -> changed(change);
                };
        };
    }

    private Optional<TaskFailure> send(int item, Change change, Write write) {
        return switch (keys.writeKnown(write, activity())) {
            case WriteResult.Done(Event event) -> {
                Optional<KeyNode> now = event.action().isRemoval() ? Optional.empty() : Optional.of(event.node());
                keys.keeper().update(journal -> journal.taken(entry.number(), item, direction, now));
                yield Optional.empty();
            }
            case WriteResult.Conflict _ -> changed(change);
            case WriteResult.NotDone(Problem problem) -> notDone(change, problem);
            case WriteResult.Unknown _ -> Optional.of(new TaskFailure.Unknown(change.key()));
        };
    }

    private TaskLabel.Activity activity() {
        return direction == Direction.UNDO ? TaskLabel.Activity.UNDO : TaskLabel.Activity.REDO;
    }

    private Optional<TaskFailure> notDone(Change change, Problem problem) {
        if (problem instanceof Problem.Refused(var error)) {
            if (error.is(ErrorCode.KEY_EXISTS) || error.is(ErrorCode.KEY_NOT_FOUND) || error.is(ErrorCode.NOT_A_FILE)) {
                return changed(change);
            }
            if (error.isLeaseNotFound()) {
                return Optional.of(new TaskFailure.Impossible(change.key(), UndoRefusal.EXPIRED));
            }
            if (error.is(ErrorCode.DIRECTORY_NOT_EMPTY)) {
                return Optional.of(new TaskFailure.HiddenRemain(change.key()));
            }
        }
        return Optional.of(new TaskFailure.Failed(change.key(), problem));
    }

    private Optional<TaskFailure> changed(Change change) {
        Optional<KeyNode> now = keys.read(change.key()) instanceof ReadResult.Found(KeyNode node, long _)
                ? Optional.of(node)
                : Optional.empty();
        return Optional.of(new TaskFailure.Changed(change.key(), target(change, direction), now));
    }
}
