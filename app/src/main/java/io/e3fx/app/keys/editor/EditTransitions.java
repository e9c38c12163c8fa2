package io.e3fx.app.keys.editor;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.editor.EditState.Comparing;
import io.e3fx.app.keys.editor.EditState.Editing;
import io.e3fx.app.keys.editor.EditState.Gone;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.keys.editor.EditState.Loading;
import io.e3fx.app.keys.editor.EditState.Note;
import io.e3fx.app.keys.editor.EditState.Nothing;
import io.e3fx.app.keys.editor.EditState.Resolving;
import io.e3fx.app.keys.editor.EditState.Saving;
import io.e3fx.app.keys.editor.EditState.Theirs;
import io.e3fx.app.keys.editor.EditState.Unreadable;
import io.e3fx.app.keys.editor.EditState.ViewNote;
import io.e3fx.app.keys.editor.EditState.Viewing;
import io.e3fx.client.Bytes;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/** The transitions of {@link EditState}. Stateless. */
final class EditTransitions {

    private static final Theirs SAME = new Theirs.Same();
    private static final Theirs GONE = new Theirs.Removed(0, Theirs.Removal.UNKNOWN);
    private static final Note NONE = new Note.None();

    private EditTransitions() {}

    static EditState next(EditState state, Input input) {
        EditState next = step(state, input);
        boolean keepsTyping = !(input instanceof Input.Typed || input instanceof Input.Selected);
        return keepsTyping
                        && state instanceof EditState.Busy busy
                        && !busy.ahead().equals(busy.draft())
                ? withAhead(next, busy.ahead())
                : next;
    }

    /** Keeps what the user has typed during a save as the draft, whatever became of that save. */
    private static EditState withAhead(EditState state, Bytes typed) {
        return switch (state) {
            case EditState.Busy busy -> busy.ahead().equals(typed) ? busy : busy.withAhead(typed);
            case Editing editing -> new Editing(editing.base(), typed, editing.theirs(), editing.note());
            case Viewing viewing -> new Editing(asBase(viewing.node()), typed, sameAs(viewing.node()), NONE);
            case Nothing _, Loading _, Gone _, Unreadable _ -> state;
        };
    }

    private static EditState step(EditState state, Input input) {
        return switch (input) {
            case Input.Selected selected ->
                selected.key().<EditState>map(Loading::new).orElseGet(Nothing::new);
            case Input.Read read -> read(state, read.node());
            case Input.Reread(KeyNode node) ->
                state instanceof Editing editing && isAbout(state, node.path())
                        ? withTheirs(editing.base(), editing.draft(), node, editing.note())
                        : read(state, node);
            case Input.NotFound notFound -> isAbout(state, notFound.key()) ? notFound(state, notFound.key()) : state;
            case Input.NotRead notRead -> isAbout(state, notRead.key()) ? notRead(state, notRead) : state;
            case Input.Recovered _ -> recovered(state);
            case Input.Begin _ -> begin(state);
            case Input.Hold hold -> hold(state, hold.reason());
            case Input.Typed typed -> typed(state, typed.draft());
            case Input.Save(Optional<ValueWarning> warning) -> save(state, warning);
            case Input.SaveAnyway _ -> saveAnyway(state);
            case Input.SaveTogether _ ->
                state instanceof Editing editing
                        ? new Saving(editing.base(), editing.draft(), editing.theirs())
                        : state;
            case Input.Withdrawn _ -> state instanceof Saving saving ? notSaved(saving, NONE) : state;
            case Input.Recreate(Optional<ValueWarning> warning) -> recreate(state, warning);
            case Input.Written written -> state instanceof Saving saving ? written(saving, written) : state;
            case Input.ServerChanged changed -> serverChanged(state, changed.node());
            case Input.ServerRemoved removed -> serverRemoved(state, removed);
            case Input.Revert _ -> revert(state);
            case Input.Overwrite(KeyNode seen, Optional<ValueWarning> warning) -> overwrite(state, seen, warning);
            case Input.Merged merged -> merged(state, merged);
        };
    }

    private static boolean isAbout(EditState state, TreePath key) {
        return state.path().filter(key::equals).isPresent();
    }

    private static EditState read(EditState state, KeyNode node) {
        if (!isAbout(state, node.path())) {
            return state;
        }
        return switch (state) {
            case Loading _, Gone _, Unreadable _, Viewing _ -> new Viewing(node);
            // Ignore a version that is older than the draft's base. A lagging member may return such a version.
            case Editing editing when node.modRevision() < editing.base().modRevision() -> state;
            case Editing editing -> withTheirs(editing.base(), editing.draft(), node, editing.note());
            case Comparing comparing -> compared(comparing, node);
            case Resolving resolving -> resolved(resolving, node);
            // After a gap in the watch, only this read can tell that the save's response will be outdated.
            case Saving _ -> serverChanged(state, node);
            case Nothing _ -> state;
        };
    }

    /**
     * Returns the editor's state after a save was rejected because the key had changed. If the key already has the
     * draft's value, editing ends. If it still has its original value, the user can simply save again. Any other value
     * is a conflict.
     */
    private static EditState compared(Comparing comparing, KeyNode node) {
        if (isValue(node, comparing.draft())) {
            return new Viewing(node, ViewNote.UP_TO_DATE);
        }
        return withTheirs(comparing.base(), comparing.draft(), node, new Note.Conflict());
    }

    private static boolean isValue(KeyNode node, Bytes draft) {
        return node instanceof KeyRow && node.value().orElse(Bytes.EMPTY).equals(draft);
    }

    /**
     * Converts a node to a {@code KeyRow}, so that it can serve as a draft's base version. If the node is a directory
     * that has replaced the key, the result has the directory's revision and no value.
     */
    private static KeyRow asBase(KeyNode node) {
        return node instanceof KeyRow entry
                ? entry
                : new KeyRow(
                        node.path(),
                        node.value(),
                        node.expiration(),
                        node.ttl(),
                        node.modRevision(),
                        node.createRevision());
    }

    private static Theirs sameAs(KeyNode node) {
        return node instanceof KeyRow ? SAME : new Theirs.Same(Optional.of(node));
    }

    /**
     * Returns the editor's state after a save with an unknown outcome. The save counts as applied if the key now has a
     * newer revision and the draft's value.
     */
    private static EditState resolved(Resolving resolving, KeyNode node) {
        boolean isMine = node.modRevision() > resolving.base().modRevision() && isValue(node, resolving.draft());
        if (isMine) {
            return new Viewing(node, ViewNote.SAVE_CONFIRMED);
        }
        return withTheirs(resolving.base(), resolving.draft(), node, new Note.Unknown(resolving.details()));
    }

    /**
     * Returns the editor's state given {@code now}, the server's current version of the key being edited. If its value
     * differs from that of the draft's base, the state records a concurrent change. Otherwise {@code now} becomes the
     * draft's new base.
     */
    private static Editing withTheirs(KeyRow base, Bytes draft, KeyNode now, Note note) {
        return base.value().equals(now.value())
                ? new Editing(asBase(now), draft, sameAs(now), afterRenewal(note))
                : new Editing(base, draft, new Theirs.Changed(now), note);
    }

    private static Note afterRenewal(Note note) {
        return note instanceof Note.Conflict ? new Note.Renewed() : note;
    }

    private static EditState notFound(EditState state, TreePath key) {
        return switch (state) {
            case Gone gone -> gone;
            case Loading _, Unreadable _, Viewing _, Nothing _ -> new Gone(key, Theirs.Removal.UNKNOWN, 0);
            case Editing editing ->
                new Editing(
                        editing.base(),
                        editing.draft(),
                        editing.theirs() instanceof Theirs.Removed known ? known : GONE,
                        editing.note());
            case Comparing comparing -> new Editing(comparing.base(), comparing.draft(), GONE, new Note.Conflict());
            case Resolving resolving ->
                new Editing(resolving.base(), resolving.draft(), GONE, new Note.Unknown(resolving.details()));
            case Saving saving -> new Saving(saving.base(), saving.draft(), GONE);
        };
    }

    private static EditState notRead(EditState state, Input.NotRead notRead) {
        return switch (state) {
            case Loading _, Gone _, Unreadable _ -> new Unreadable(notRead.key(), notRead.failure());
            case Comparing comparing -> new Editing(comparing.base(), comparing.draft(), SAME, new Note.Conflict());
            case Resolving resolving ->
                new Editing(resolving.base(), resolving.draft(), SAME, new Note.Unknown(resolving.details()));
            case Viewing _
            when notRead.failure() instanceof RejectedException -> new Unreadable(notRead.key(), notRead.failure());
            case Nothing _, Viewing _, Editing _, Saving _ -> state;
        };
    }

    private static EditState recovered(EditState state) {
        if (state instanceof Editing(KeyRow base, Bytes draft, Theirs theirs, Note.Failed(var failure))
                && failure.isTransient()) {
            return new Editing(base, draft, theirs, new Note.Recovered());
        }
        return state;
    }

    private static EditState hold(EditState state, ViewNote reason) {
        return switch (state) {
            case Viewing(KeyRow entry, var _) -> new Viewing(entry, reason);
            case Editing editing when !editing.isChanged() -> new Viewing(editing.base(), reason);
            default -> state;
        };
    }

    private static EditState begin(EditState state) {
        return state instanceof Viewing(KeyRow entry, var _)
                ? new Editing(entry, entry.value().orElse(Bytes.EMPTY), SAME, NONE)
                : state;
    }

    private static EditState typed(EditState state, Bytes draft) {
        if (state instanceof EditState.Busy busy) {
            return busy.withAhead(draft);
        }
        return state instanceof Editing editing
                ? new Editing(editing.base(), draft, editing.theirs(), afterTyping(editing.note()))
                : state;
    }

    /**
     * Clears a value warning after the user types, because the warning was about the previous text. The next save
     * checks the value again.
     */
    private static Note afterTyping(Note note) {
        return note instanceof Note.Warned || note instanceof Note.LeaseGone ? NONE : note;
    }

    private static EditState save(EditState state, Optional<ValueWarning> warning) {
        if (state instanceof Editing editing
                && editing.theirs() instanceof Theirs.Changed(KeyNode now)
                && editing.isAlreadyStored()) {
            return new Viewing(now, ViewNote.UP_TO_DATE);
        }
        return state instanceof Editing editing && editing.canSave()
                ? warned(editing, warning)
                        .orElseGet(() -> new Saving(editing.base(), editing.draft(), editing.theirs()))
                : state;
    }

    private static EditState recreate(EditState state, Optional<ValueWarning> warning) {
        return state instanceof Editing editing && editing.theirs() instanceof Theirs.Removed
                ? warned(editing, warning).orElseGet(() -> created(editing))
                : state;
    }

    private static EditState saveAnyway(EditState state) {
        if (state instanceof Editing(KeyRow base, Bytes draft, Theirs.Removed _, Note.LeaseGone _)) {
            return new Saving(withoutLease(base), draft, SAME);
        }
        if (!(state instanceof Editing editing && editing.note() instanceof Note.Warned)) {
            return state;
        }
        return editing.theirs() instanceof Theirs.Removed
                ? created(editing)
                : new Saving(editing.base(), editing.draft(), editing.theirs());
    }

    private static KeyRow withoutLease(KeyRow row) {
        KeyEntry key = row.entry();
        return new KeyRow(
                row.path(),
                new KeyEntry(
                        key.key(),
                        key.value(),
                        Optional.empty(),
                        Optional.empty(),
                        key.modRevision(),
                        key.createRevision(),
                        0,
                        key.version()));
    }

    private static EditState created(Editing editing) {
        return new Saving(editing.base(), editing.draft(), SAME);
    }

    /** Returns the state with a warning attached, if saving the draft needs one. */
    private static Optional<EditState> warned(Editing editing, Optional<ValueWarning> warning) {
        return warning.map(
                found -> new Editing(editing.base(), editing.draft(), editing.theirs(), new Note.Warned(found)));
    }

    private static EditState written(Saving saving, Input.Written written) {
        return switch (written.outcome()) {
            case WriteOutcome.Applied(var event) ->
                saved(saving, KeyNode.of(saving.base().path(), event.node()));
            case WriteOutcome.Conflict(var _, var current) ->
                written.conflictText()
                        .map(text -> notSaved(saving, new Note.GuardFailed(text)))
                        .orElseGet(() -> conflict(saving, current));
            case WriteOutcome.Rejected rejected
            when rejected.isLeaseGone() && !(saving.theirs() instanceof Theirs.Changed) ->
                new Editing(saving.base(), saving.draft(), GONE, new Note.LeaseGone());
            case WriteOutcome.Rejected(var failure) -> notSaved(saving, new Note.Failed(failure));
            case WriteOutcome.Unknown(var failure) -> new Resolving(saving.base(), saving.draft(), failure.details());
        };
    }

    /**
     * Handles a save conflict. Normally the draft is compared at once with the entry in the server's response. The key
     * is read again first if that entry may be stale, or lacks data such as its lease's TTL.
     */
    private static EditState conflict(Saving saving, Optional<Stored> current) {
        Comparing comparing = new Comparing(saving.base(), saving.draft());
        boolean isIncomplete = current.filter(
                        node -> node.lease() != 0 || node.value().isEmpty() || KeyEntry.isMarker(node))
                .isPresent();
        boolean mayBeStale = saving.theirs() instanceof Theirs.Changed(KeyNode seen)
                && seen.modRevision() > current.map(Stored::modRevision).orElse(0L);
        if (isIncomplete || mayBeStale || saving.theirs() instanceof Theirs.Removed) {
            return comparing;
        }
        TreePath key = saving.base().path();
        return current.map(node -> compared(comparing, KeyNode.of(key, node)))
                .orElseGet(() -> notFound(comparing, key));
    }

    private static EditState saved(Saving saving, KeyNode node) {
        boolean hasTyped = !saving.ahead().equals(saving.draft());
        if (saving.theirs() instanceof Theirs.Changed(KeyNode later) && later.modRevision() > node.modRevision()) {
            // What was typed meanwhile is based on the saved value, so it must not overwrite the later one unasked.
            return hasTyped ? withTheirs(asBase(node), saving.ahead(), later, NONE) : new Viewing(later);
        }
        if (saving.theirs() instanceof Theirs.Removed removed && removed.modRevision() > node.modRevision()) {
            return hasTyped
                    ? new Editing(asBase(node), saving.ahead(), removed, NONE)
                    : new Gone(node.path(), removed.how(), removed.modRevision());
        }
        return new Viewing(node);
    }

    private static EditState notSaved(Saving saving, Note reason) {
        return new Editing(saving.base(), saving.draft(), saving.theirs(), reason);
    }

    private static EditState serverChanged(EditState state, KeyNode node) {
        if (!isAbout(state, node.path())) {
            return state;
        }
        return switch (state) {
            // A v2 directory keeps its index when its TTL changes.
            case Viewing viewing
            when !(node instanceof KeyRow)
                    && !(viewing.node() instanceof KeyRow)
                    && node.modRevision() == viewing.node().modRevision() -> new Viewing(node);
            case Viewing viewing -> node.modRevision() > viewing.node().modRevision() ? new Viewing(node) : state;
            case Gone _, Unreadable _ -> new Viewing(node);
            case Editing editing
            when isNewer(node, editing.base(), editing.theirs()) ->
                withTheirs(editing.base(), editing.draft(), node, editing.note());
            case Saving saving
            when isNewer(node, saving.base(), saving.theirs()) ->
                new Saving(saving.base(), saving.draft(), new Theirs.Changed(node));
            case Nothing _, Loading _, Editing _, Saving _, Comparing _, Resolving _ -> state;
        };
    }

    private static boolean isNewer(KeyNode node, KeyRow base, Theirs theirs) {
        return node.modRevision() > newest(base, theirs);
    }

    /** The mod revision of the newest version that the editor has seen. */
    private static long newest(KeyRow base, Theirs theirs) {
        return theirs instanceof Theirs.Changed changed ? changed.node().modRevision() : base.modRevision();
    }

    private static EditState serverRemoved(EditState state, Input.ServerRemoved removed) {
        if (!isAbout(state, removed.key())) {
            return state;
        }
        return switch (state) {
            case Viewing viewing ->
                removed.modRevision() >= viewing.node().modRevision()
                        ? new Gone(removed.key(), removed.how(), removed.modRevision())
                        : state;
            // A read can be ahead of the watch.
            case Editing editing when removed.modRevision() < newest(editing.base(), editing.theirs()) -> state;
            case Saving saving when removed.modRevision() < newest(saving.base(), saving.theirs()) -> state;
            case Editing editing ->
                new Editing(
                        editing.base(),
                        editing.draft(),
                        new Theirs.Removed(removed.modRevision(), removed.how()),
                        editing.note());
            case Saving saving ->
                new Saving(saving.base(), saving.draft(), new Theirs.Removed(removed.modRevision(), removed.how()));
            case Nothing _, Loading _, Gone _, Unreadable _, Comparing _, Resolving _ -> state;
        };
    }

    private static EditState revert(EditState state) {
        if (!(state instanceof Editing editing)) {
            return state;
        }
        return switch (editing.theirs()) {
            case Theirs.Same same -> new Viewing(same.directory().orElse(editing.base()));
            case Theirs.Changed changed -> new Viewing(changed.node());
            case Theirs.Removed removed -> new Gone(editing.base().path(), removed.how(), removed.modRevision());
        };
    }

    private static EditState overwrite(EditState state, KeyNode seen, Optional<ValueWarning> warning) {
        return state instanceof Editing editing
                ? save(merged(editing, new Input.Merged(editing.draft(), seen)), warning)
                : state;
    }

    /** Applies a finished merge. If the key changed again during the merge, that change is still a conflict. */
    private static EditState merged(EditState state, Input.Merged merged) {
        if (!(state instanceof Editing editing)) {
            return state;
        }
        Theirs still = switch (editing.theirs()) {
            case Theirs.Removed removed -> removed;
            case Theirs.Changed changed -> newer(changed.node(), merged.theirs());
            case Theirs.Same _ -> newer(editing.base(), merged.theirs());
        };
        return new Editing(asBase(merged.theirs()), merged.draft(), still, NONE);
    }

    private static Theirs newer(KeyNode known, KeyNode merged) {
        return known.modRevision() > merged.modRevision() ? new Theirs.Changed(known) : sameAs(merged);
    }
}
