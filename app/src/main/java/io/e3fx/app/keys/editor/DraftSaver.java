package io.e3fx.app.keys.editor;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Saves drafts by compare-and-swap on the mod revision that was read. A save runs to its end whether or not its key is
 * still shown. Confined to the FX thread.
 */
final class DraftSaver {

    private static final Duration MIN_TTL = Duration.ofSeconds(1);

    /** Checking a megabyte of YAML takes about a second. */
    private static final int MAX_SYNC_CHECK_BYTES = 64_000;

    private final EditorViewModel editor;
    private final KeyAccess access;
    private final Background background;
    private final InstantSource clock;
    private final Map<TreePath, Latest> checks = new HashMap<>();

    /** One write of a save. {@code repeats} counts how often the save has merged again, with the consent of its review. */
    private record Attempt(TreePath key, Bytes sent, Charset charset, int repeats, Executor consent) {}

    private record CheckedMerge(Bytes text, Optional<ValueWarning> warning) {}

    /** Runs {@code save} if the change may be written. */
    interface Review {
        void ask(TreePath key, Bytes before, Bytes after, Runnable save);
    }

    DraftSaver(EditorViewModel editor, KeyAccess access, Background background, InstantSource clock) {
        this.editor = editor;
        this.access = access;
        this.background = background;
        this.clock = clock;
    }

    /**
     * Validates the draft against the value that it replaces, and then calls {@link #save} with the result. A large value
     * is validated in the background, and stays a draft if it is edited meanwhile.
     */
    void checkAndSave(
            EditState.Editing editing,
            KeyNode replaced,
            DraftSyntax syntax,
            Function<Optional<ValueWarning>, Input> input,
            Review review) {
        TreePath key = editing.base().path();
        Bytes draft = editing.draft();
        Latest check = Objects.requireNonNullElseGet(checks.remove(key), () -> new Latest(background));
        check.cancel();
        if (Math.max(draft.size(), replaced.valueBytes()) <= MAX_SYNC_CHECK_BYTES) {
            save(editing, input.apply(syntax.warning(replaced, draft)), syntax.charset(), review);
            return;
        }
        checks.put(key, check);
        check.run(() -> syntax.warning(replaced, draft), warning -> {
            checks.remove(key);
            if (!(stateOf(key) instanceof EditState.Editing now)) {
                // The draft was discarded, or another save has taken it.
                return;
            }
            if (!now.draft().equals(draft) || editor.isInvalid(key)) {
                editor.listener().editedDuringCheck(key);
                return;
            }
            Input checked = input.apply(warning);
            if (!editor.isShown(key)
                    && now.next(checked).equals(now)
                    && !now.theirs().equals(editing.theirs())) {
                // The key was removed or recreated meanwhile, and no banner shows that.
                editor.listener().endedUnseen(key, new EditState.Note.Conflict());
                return;
            }
            save(now, checked, syntax.charset(), review);
        });
    }

    /** Passes the input to the key's state. If that starts a save, has it reviewed and sends it. */
    void save(EditState.Editing editing, Input input, Charset charset, Review review) {
        TreePath key = editing.base().path();
        Runnable send = () -> send(
                new Attempt(key, editing.draft(), charset, 0, background.gate().consent()), input);
        if (!(editing.next(input) instanceof EditState.Saving saving) || onlyConfirmsConflict(saving)) {
            send.run();
            return;
        }
        boolean isRemoved = editing.theirs() instanceof EditState.Theirs.Removed;
        Bytes before = saving.base().value().filter(_ -> !isRemoved).orElse(Bytes.EMPTY);
        review.ask(key, EncodedText.toUtf8(before, charset), EncodedText.toUtf8(editing.draft(), charset), send);
    }

    /** A save over a known change only confirms the conflict, unless it can merge again. */
    private boolean onlyConfirmsConflict(EditState.Saving saving) {
        return saving.theirs() instanceof EditState.Theirs.Changed
                && !editor.isMerged(saving.base().path());
    }

    private void send(Attempt attempt, Input input) {
        TreePath key = attempt.key();
        Bytes draft = attempt.sent();
        if (editor.isInvalid(key)
                || !(stateOf(key) instanceof EditState.Editing editing)
                || !editing.draft().equals(draft)) {
            return;
        }
        editor.handle(key, input);
        if (!(stateOf(key) instanceof EditState.Saving saving)) {
            reportIfHidden(key);
            return;
        }
        KeyRow base = saving.base();
        if (onlyConfirmsConflict(saving) && background.gate().isProduction()) {
            // Such a save is not reviewed, so production gets no write, not even one that must fail.
            Optional<Stored> theirs = editing.latest().map(KeyNode::stored);
            responded(attempt, new Input.Written(new WriteOutcome.Conflict(key.key(), theirs)));
            return;
        }
        boolean isRestored = editor.edited(key).isRestored();
        attempt.consent()
                .execute(() -> background.change(
                        ChangeIntent.ofKey(ChangeKind.WRITE, key).from(Input.Written::outcome),
                        () -> editing.theirs() instanceof EditState.Theirs.Removed
                                ? written(Guard.ABSENT, access.restore(key.key(), draft, base.lease()))
                                : replace(base, draft, isRestored),
                        written -> responded(attempt, written),
                        failure -> responded(attempt, new Input.Written(WriteOutcome.of(failure)))));
    }

    private Input.Written replace(KeyRow base, Bytes draft, boolean checksValue)
            throws EtcdException, InterruptedException {
        Optional<WriteOutcome> conflict = checksValue ? mismatch(base) : Optional.empty();
        if (conflict.isPresent()) {
            return new Input.Written(conflict.get());
        }
        return written(Guard.PRESENT, access.save(base.path().key(), draft, remainingTtl(base), base.modRevision()));
    }

    private Input.Written written(Guard guard, WriteOutcome outcome) {
        return new Input.Written(outcome, ConflictText.of(access, guard, outcome));
    }

    /** Returns a conflict if the key's mod revision or value on the server differs from the draft's base. Blocks. */
    private Optional<WriteOutcome> mismatch(KeyRow base) throws EtcdException, InterruptedException {
        return mismatch(base, access.getAt(base.path()).map(KeyNode::stored));
    }

    static Optional<WriteOutcome> mismatch(KeyRow base, Optional<Stored> current) {
        boolean isSame = current.filter(now ->
                        now.modRevision() == base.modRevision() && now.value().equals(base.value()))
                .isPresent();
        return isSame
                ? Optional.empty()
                : Optional.of(new WriteOutcome.Conflict(base.path().key(), current));
    }

    /** Returns the TTL to save with, so that editing the value preserves the key's TTL or lease. Blocks. */
    private Ttl remainingTtl(KeyRow base) throws EtcdException, InterruptedException {
        if (base.lease() == 0 && base.expires()) {
            // A v2 expiration is a time on the server's clock, which may differ from this computer's.
            Optional<Duration> left = access.getAt(base.path())
                    .filter(now -> now.modRevision() == base.modRevision())
                    .flatMap(KeyNode::remainingTtl);
            if (left.isPresent()) {
                return new Ttl.Unchanged(Ttl.of(left.get()).toSeconds());
            }
        }
        return new Ttl.Unchanged(base.expiration()
                .map(expiration -> Duration.between(clock.instant(), expiration))
                .flatMap(left ->
                        Ttl.of(left.compareTo(MIN_TTL) < 0 ? MIN_TTL : left).toSeconds()));
    }

    private void responded(Attempt attempt, Input.Written written) {
        TreePath key = attempt.key();
        if (written.outcome() instanceof WriteOutcome.Unknown(var failure)) {
            ShownErrors.logCause(failure);
        }
        if (written.outcome() instanceof WriteOutcome.Applied(var event)) {
            if (attempt.repeats() > 0) {
                editor.listener().savedAfterMerging(key, event.node().modRevision());
            } else {
                editor.listener().saved(key, event.node().modRevision());
            }
        }
        editor.handle(key, written);
        if (stateOf(key) instanceof EditState.Busy) {
            editor.readUnderDraft(key, () -> finish(attempt));
        } else {
            finish(attempt);
        }
    }

    /** If a reviewed merge has lost to a newer version, merges that in and saves again, guarded by its revision. */
    private void finish(Attempt attempt) {
        TreePath key = attempt.key();
        if (!(stateOf(key) instanceof EditState.Editing editing)) {
            return;
        }
        MergedSave lost = new MergedSave(attempt.sent(), attempt.repeats());
        if (!editor.isMerged(key)
                || !lost.canRepeat(editing)
                || editing.latest().isEmpty()) {
            reportIfHidden(key);
            return;
        }
        KeyNode theirs = editing.latest().orElseThrow();
        DraftSyntax syntax = new DraftSyntax(attempt.charset(), editor.selectedFormat(key));
        Supplier<Optional<CheckedMerge>> merge = () -> lost.mergedWith(editing.base(), theirs)
                .map(text -> new CheckedMerge(text, syntax.warning(theirs, text)));
        background.run(merge, merged -> {
            boolean isStillWanted = stateOf(key) instanceof EditState.Editing now
                    && now.base().equals(editing.base())
                    && lost.canRepeat(now);
            if (merged.isEmpty() || !isStillWanted || editor.isInvalid(key)) {
                reportIfHidden(key);
                return;
            }
            Bytes text = merged.get().text();
            editor.handle(key, new Input.Merged(text, theirs));
            send(
                    new Attempt(key, text, attempt.charset(), attempt.repeats() + 1, attempt.consent()),
                    new Input.Save(merged.get().warning()));
        });
    }

    /** The editor shows why a save has failed only while it shows that key. */
    private void reportIfHidden(TreePath key) {
        if (!editor.isShown(key) && stateOf(key) instanceof EditState.Editing editing) {
            editor.listener().endedUnseen(key, editing.note());
        }
    }

    private EditState stateOf(TreePath key) {
        return editor.edited(key).state();
    }
}
