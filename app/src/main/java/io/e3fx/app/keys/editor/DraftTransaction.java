package io.e3fx.app.keys.editor;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.DiffReport;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.util.Subscription;

/**
 * Saves the drafts that a v3 editor has at one moment in one transaction. Each key is guarded by its mod revision, and
 * keeps its lease. Confined to the FX thread.
 */
public final class DraftTransaction {

    /** One draft as the user reviews it, with both values in UTF-8 if they are text. */
    public record Preview(TreePath key, Bytes before, Bytes after, Optional<ValueWarning> warning) {}

    /** Why a draft prevents the transaction. */
    public enum Obstacle {
        CHANGED,
        REMOVED,
        INVALID,
        BUSY
    }

    /** Nothing was written, unless the result is {@link Saved} or {@link Unknown}. */
    public sealed interface Result {
        record Saved(long revision) implements Result {}

        record Blocked(TreePath key, Obstacle obstacle) implements Result {}

        record TooLarge() implements Result {}

        record Rejected(EtcdException failure) implements Result {}

        /** All drafts were saved, or none. The editor reads the keys, and ends the drafts that they have. */
        record Unknown() implements Result {}
    }

    private final EditorViewModel editor;
    private final Background background;
    private final List<Draft> drafts;

    public DraftTransaction(EditorViewModel editor, Background background) {
        this.editor = editor;
        this.background = background;
        editor.finishTyping();
        drafts = editor.draftsProperty().get().values().stream()
                .sorted(Comparator.comparing(Draft::key))
                .toList();
    }

    public List<TreePath> keys() {
        return drafts.stream().map(Draft::key).toList();
    }

    /** Validates the drafts in the background. */
    public Subscription preview(Consumer<List<Preview>> done) {
        Map<TreePath, Optional<Format>> formats = new HashMap<>();
        drafts.forEach(draft -> formats.put(draft.key(), editor.selectedFormat(draft.key())));
        return background.runInterruptibly(
                () -> drafts.stream()
                        .map(draft -> preview(draft, formats.getOrDefault(draft.key(), Optional.empty())))
                        .toList(),
                done);
    }

    /** Words the drafts as a text for a review, in the background. */
    public void report(String cluster, Texts texts, Consumer<DiffReport> done) {
        background.run(() -> report(cluster, texts), done);
    }

    private DiffReport report(String cluster, Texts texts) {
        DiffReport report = new DiffReport(texts.get("drafts.text.heading", cluster), drafts.size(), texts);
        for (Draft draft : drafts) {
            String base = Long.toString(draft.base().modRevision());
            report.add(texts.get("drafts.text.key", draft.key(), base), draft.readableBase(), draft.readableText());
        }
        return report;
    }

    private static Preview preview(Draft draft, Optional<Format> selected) {
        Bytes before = draft.readableBase();
        Bytes after = draft.readableText();
        return new Preview(draft.key(), before, after, ValueWarning.of(draft.key(), selected, before, after));
    }

    /** Why the transaction cannot be sent now, as far as is known without a request. */
    public Optional<Result> check() {
        for (Draft draft : drafts) {
            Optional<Obstacle> obstacle = obstacle(draft);
            if (obstacle.isPresent()) {
                return Optional.of(new Result.Blocked(draft.key(), obstacle.get()));
            }
        }
        long bytes = drafts.stream().mapToLong(draft -> draft.text().size()).sum();
        return bytes > Mutation.MAX_ATOMIC_BYTES ? Optional.of(new Result.TooLarge()) : Optional.empty();
    }

    private Optional<Obstacle> obstacle(Draft reviewed) {
        EditState state = editor.edited(reviewed.key()).state();
        if (state instanceof EditState.Busy) {
            return Optional.of(Obstacle.BUSY);
        }
        if (!(state instanceof EditState.Editing now) || !hasSameDiff(now, reviewed)) {
            return Optional.of(Obstacle.CHANGED);
        }
        if (editor.isInvalid(reviewed.key())) {
            return Optional.of(Obstacle.INVALID);
        }
        return switch (now.theirs()) {
            case EditState.Theirs.Same _ -> Optional.empty();
            case EditState.Theirs.Changed _ -> Optional.of(Obstacle.CHANGED);
            case EditState.Theirs.Removed _ -> Optional.of(Obstacle.REMOVED);
        };
    }

    private static boolean hasSameDiff(EditState.Editing now, Draft reviewed) {
        return now.draft().equals(reviewed.text())
                && now.base().value().equals(reviewed.base().value());
    }

    /** Sends the transaction, unless the {@link #check} fails. It must have at least one key. */
    public void send(KeyAccess access, Consumer<Result> done) {
        Optional<Result> problem = check();
        if (problem.isPresent()) {
            done.accept(problem.get());
            return;
        }
        List<Write> puts = new ArrayList<>();
        List<KeyRow> restored = new ArrayList<>();
        for (Draft draft : drafts) {
            EditedKey edited = editor.edited(draft.key());
            KeyRow base = edited.state().edited().orElseThrow();
            puts.add(new Write.Put(
                    draft.key().key(),
                    draft.text(),
                    new Ttl.Unchanged(Optional.empty()),
                    Guard.modRevision(base.modRevision())));
            if (edited.isRestored()) {
                restored.add(base);
            }
            editor.handle(draft.key(), new Input.SaveTogether());
        }
        String names = drafts.stream().map(draft -> draft.key().toString()).collect(Collectors.joining(", "));
        background.change(
                new ChangeIntent<>(ChangeKind.WRITE, names, DraftTransaction::logged),
                () -> write(access, puts, restored),
                outcomes -> done.accept(responded(outcomes)),
                failure -> done.accept(responded(Map.of(puts.getFirst().key(), WriteOutcome.of(failure)))));
    }

    private static ChangeResult logged(Map<Key, WriteOutcome> outcomes) {
        ChangeResult.Outcome outcome = outcomes.values().stream()
                .findAny()
                .map(any -> ChangeResult.of(any).outcome())
                .orElse(ChangeResult.Outcome.UNKNOWN);
        List<KeyWrite> writes = outcomes.values().stream()
                .flatMap(each -> ChangeResult.of(each).keys().writes().stream())
                .toList();
        return ChangeResult.of(outcome, WrittenKeys.of(writes));
    }

    /** Returns outcomes of one kind: for all keys if applied, for those in conflict, or else for the first. Blocks. */
    private static Map<Key, WriteOutcome> write(KeyAccess access, List<Write> puts, List<KeyRow> restored)
            throws EtcdException, InterruptedException {
        Map<Key, WriteOutcome> outcomes = new ConcurrentHashMap<>();
        if (!restored.isEmpty()) {
            Map<Key, Stored> current = new HashMap<>();
            access.readAll(restored.stream().map(base -> base.path().key()).toList())
                    .forEach(entry -> current.put(entry.key(), entry));
            for (KeyRow base : restored) {
                Key key = base.path().key();
                // A key that was omitted may be unreadable instead of missing, which only its own read tells.
                Optional<Stored> stored = current.containsKey(key)
                        ? Optional.of(current.get(key))
                        : access.getAt(base.path()).map(KeyNode::stored);
                DraftSaver.mismatch(base, stored).ifPresent(conflict -> outcomes.put(key, conflict));
            }
        }
        if (outcomes.isEmpty()) {
            access.apply(
                    new Mutation(List.of(new Mutation.Group(puts))),
                    1,
                    () -> false,
                    steps -> steps.forEach(step -> outcomes.put(step.write().key(), step.outcome())));
        }
        return outcomes;
    }

    private Result responded(Map<Key, WriteOutcome> outcomes) {
        TreePath named = keys().stream()
                .filter(key -> outcomes.containsKey(key.key()))
                .findFirst()
                .orElseThrow();
        WriteOutcome first = Objects.requireNonNull(outcomes.get(named.key()));
        for (TreePath key : keys()) {
            Optional<WriteOutcome> own = switch (first) {
                case WriteOutcome.Applied _, WriteOutcome.Conflict _ -> Optional.ofNullable(outcomes.get(key.key()));
                case WriteOutcome.Unknown _ -> Optional.of(first);
                // The editor's Retry would save this key without the others.
                case WriteOutcome.Rejected _ -> Optional.empty();
            };
            editor.handle(key, own.<Input>map(Input.Written::new).orElseGet(Input.Withdrawn::new));
            if (editor.edited(key).state() instanceof EditState.Busy) {
                editor.readUnderDraft(key, () -> {});
            }
        }
        return result(named, first);
    }

    private static Result result(TreePath key, WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Applied(var event) ->
                new Result.Saved(event.node().modRevision());
            case WriteOutcome.Conflict(var _, var current) ->
                new Result.Blocked(key, current.isPresent() ? Obstacle.CHANGED : Obstacle.REMOVED);
            case WriteOutcome.Rejected(RejectedException failure)
            when failure.is(FailureCause.TOO_MANY_OPS) || failure.is(FailureCause.REQUEST_TOO_LARGE) ->
                new Result.TooLarge();
            case WriteOutcome.Rejected(var failure) -> new Result.Rejected(failure);
            case WriteOutcome.Unknown(var failure) -> {
                ShownErrors.logCause(failure);
                yield new Result.Unknown();
            }
        };
    }
}
