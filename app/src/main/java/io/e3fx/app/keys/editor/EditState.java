package io.e3fx.app.keys.editor;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.page.ShownEditor;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/**
 * The editor's state for one key: a pure state machine driven by {@link #next}. No change on the server ever discards a
 * draft. Immutable.
 */
public sealed interface EditState extends ShownEditor.State {

    /** No key is selected. */
    record Nothing() implements EditState {}

    /** The key or directory is being read. */
    record Loading(TreePath key) implements EditState {}

    /**
     * The key or directory does not exist.
     *
     * @param how the cause of the removal, or {@code UNKNOWN} if a read rather than a watch event revealed the removal
     * @param modRevision the revision of the removal, or 0 if it is unknown
     */
    record Gone(TreePath key, Theirs.Removal how, long modRevision) implements EditState {}

    record Unreadable(TreePath key, EtcdException failure) implements EditState {}

    /**
     * The server's version of a key or directory is shown.
     *
     * @param viewNote a notice to show with it
     */
    record Viewing(KeyNode node, ViewNote viewNote) implements EditState {
        public Viewing(KeyNode node) {
            this(node, ViewNote.NONE);
        }
    }

    /** A notice that is shown with the value. */
    enum ViewNote {
        NONE,
        /** The server already had the draft's value, so nothing was written. */
        UP_TO_DATE,
        /** The save got no response, but a later read showed that it was applied. */
        SAVE_CONFIRMED,
        /** Editing is blocked because the draft limit has been reached. */
        TOO_MANY_DRAFTS,
        /** Editing is blocked because another page of the cluster has a draft of the key. */
        DRAFT_ELSEWHERE
    }

    /**
     * The value is being edited.
     *
     * @param base the key as it was read; a save is conditional on its mod revision
     * @param draft the edited value
     * @param theirs any concurrent change on the server
     * @param note the outcome of the last attempt to save
     */
    record Editing(KeyRow base, Bytes draft, Theirs theirs, Note note) implements EditState {

        public boolean canSave() {
            return isChanged() && !(theirs instanceof Theirs.Removed);
        }
        /** Whether a save would change anything. */
        public boolean isChanged() {
            return !base.value().orElse(Bytes.EMPTY).equals(draft);
        }

        /** Whether a concurrent change has set the key to the draft's value. */
        public boolean isAlreadyStored() {
            return theirs instanceof Theirs.Changed(KeyNode node)
                    && node.value().orElse(Bytes.EMPTY).equals(draft);
        }
    }

    /** A save is in progress. The user can continue to type. */
    sealed interface Busy extends EditState {
        KeyRow base();

        /** The value that was sent. */
        Bytes draft();

        /** The value with what the user has typed since. */
        Bytes ahead();

        Busy withAhead(Bytes typed);
    }

    /** A save is in flight. */
    record Saving(KeyRow base, Bytes draft, Theirs theirs, Bytes ahead) implements Busy {
        public Saving(KeyRow base, Bytes draft, Theirs theirs) {
            this(base, draft, theirs, draft);
        }

        /** Whether a read has missed the key, which does not tell whether that was before or after this save. */
        boolean mayBeRemovedSince() {
            return theirs instanceof Theirs.Removed removed && removed.modRevision() == 0;
        }

        @Override
        public Busy withAhead(Bytes typed) {
            return new Saving(base, draft, theirs, typed);
        }
    }

    /** A save was rejected because the key has changed. The current value is being read for comparison. */
    record Comparing(KeyRow base, Bytes draft, Bytes ahead) implements Busy {
        public Comparing(KeyRow base, Bytes draft) {
            this(base, draft, draft);
        }

        @Override
        public Busy withAhead(Bytes typed) {
            return new Comparing(base, draft, typed);
        }
    }

    /** A save got no response. The key is being read to find out whether the save was applied. */
    record Resolving(KeyRow base, Bytes draft, String details, Bytes ahead) implements Busy {
        public Resolving(KeyRow base, Bytes draft, String details) {
            this(base, draft, details, draft);
        }

        @Override
        public Busy withAhead(Bytes typed) {
            return new Resolving(base, draft, details, typed);
        }
    }

    /** What has happened to the key on the server since the version on which the draft is based. */
    sealed interface Theirs {
        /**
         * There is no conflict: the key has not changed since the version on which the draft is based.
         *
         * @param directory normally empty. If a directory has replaced the key and the user chose to keep or merge the
         *     draft anyway, this is that directory
         */
        record Same(Optional<KeyNode> directory) implements Theirs {
            public Same() {
                this(Optional.empty());
            }
        }

        /** The key was changed, by another client or elsewhere in this app. */
        record Changed(KeyNode node) implements Theirs {}

        /**
         * The key was removed.
         *
         * @param modRevision the revision of the removal, or 0 if unknown
         */
        record Removed(long modRevision, Removal how) implements Theirs {}

        /** The cause of a removal. */
        enum Removal {
            /** The cause is unknown, because the removal was noticed by a read rather than by a watch event. */
            UNKNOWN,
            DELETED,
            /** The TTL of the key or of a parent directory expired. */
            EXPIRED
        }
    }

    /** The outcome of the last attempt to save. */
    sealed interface Note {
        /** No save was attempted, or the outcome of the last one has been dealt with. */
        record None() implements Note {}

        /** The save was rejected because another write changed the key first; nothing was overwritten. */
        record Conflict() implements Note {}

        /**
         * The save was rejected because another write changed the key but not its value, as a TTL change does. The user
         * can simply save again.
         */
        record Renewed() implements Note {}

        /** The save was definitely not applied. */
        record Failed(EtcdException failure) implements Note {}

        /** The save was not applied because of an outage, which has ended. */
        record Recovered() implements Note {}

        /** The save's condition failed, and the conflict is shown as an error message. */
        record GuardFailed(ConflictText text) implements Note {}

        /** The save got no response, and the new value is not visible on the server so far. */
        record Unknown(String details) implements Note {}

        /**
         * The save was not sent, because it would corrupt the value. It is sent only if the user confirms the warning.
         */
        record Warned(ValueWarning warning) implements Note {}

        /** The key was not recreated, because its lease no longer exists. The user may recreate it without one. */
        record LeaseGone() implements Note {}
    }

    /** An event that drives the state machine. */
    sealed interface Input {
        record Selected(Optional<TreePath> key) implements Input {}

        /** The key was read. */
        record Read(KeyNode node) implements Input {}

        /**
         * The key was read because a stored draft of it was restored. The cluster may have been rolled back since the
         * draft was started. So, unlike {@code Read}, this input applies even if the key's revision is older than the
         * one on which the draft is based.
         */
        record Reread(KeyNode node) implements Input {}

        /** A read found that the key does not exist. */
        record NotFound(TreePath key) implements Input {}

        /** The key could not be read. */
        record NotRead(TreePath key, EtcdException failure) implements Input {}

        /** An outage has ended. */
        record Recovered() implements Input {}

        record Begin() implements Input {}

        /** The user tried to start editing, but editing is blocked for the given reason. */
        record Hold(ViewNote reason) implements Input {}

        /** The user edited the draft. */
        record Typed(Bytes draft) implements Input {}

        /** The user asked to save the draft, whose validation has given this warning. */
        record Save(Optional<ValueWarning> warning) implements Input {}

        /** The user confirmed a save despite a warning. */
        record SaveAnyway() implements Input {}

        /** The user asked to recreate the removed key from the draft. */
        record Recreate(Optional<ValueWarning> warning) implements Input {}

        /** The draft is being saved in one transaction with others, after a review that included its warning. */
        record SaveTogether() implements Input {}

        /** That transaction was not applied, for a reason that is not this key's. */
        record Withdrawn() implements Input {}

        /** The save has completed. */
        record Written(WriteOutcome outcome, Optional<ConflictText> conflictText) implements Input {
            public Written(WriteOutcome outcome) {
                this(outcome, Optional.empty());
            }
        }

        /** The watch reported a new version of the key. */
        record ServerChanged(KeyNode node) implements Input {}

        /** The watch reported that the key was removed. */
        record ServerRemoved(TreePath key, long modRevision, Theirs.Removal how) implements Input {}

        /** The user discarded the draft. */
        record Revert() implements Input {}

        /** The user asked to save the draft over {@code seen}. A later version is still a conflict. */
        record Overwrite(KeyNode seen, Optional<ValueWarning> warning) implements Input {}

        /**
         * The user completed a merge.
         *
         * @param draft the merged value
         * @param theirs the server's version that was merged, which becomes the base of the next save
         */
        record Merged(Bytes draft, KeyNode theirs) implements Input {}
    }

    static EditState initial() {
        return new Nothing();
    }

    @Override
    default Optional<TreePath> path() {
        return switch (this) {
            case Nothing _ -> Optional.empty();
            case Loading loading -> Optional.of(loading.key());
            case Gone gone -> Optional.of(gone.key());
            case Unreadable unreadable -> Optional.of(unreadable.key());
            case Viewing viewing -> Optional.of(viewing.node().path());
            case Editing editing -> Optional.of(editing.base().path());
            case Busy busy -> Optional.of(busy.base().path());
        };
    }

    @Override
    default Optional<Bytes> typed() {
        return switch (this) {
            case Editing editing -> Optional.of(editing.draft());
            case Busy busy -> Optional.of(busy.ahead());
            case Nothing _, Loading _, Gone _, Unreadable _, Viewing _ -> Optional.empty();
        };
    }

    @Override
    default Optional<KeyNode> shown() {
        return this instanceof Viewing viewing ? Optional.of(viewing.node()) : edited().map(base -> base);
    }

    @Override
    default Optional<KeyNode> latest() {
        return switch (this instanceof Editing editing ? editing.theirs() : new Theirs.Same()) {
            case Theirs.Same _ -> shown();
            case Theirs.Changed changed -> Optional.of(changed.node());
            case Theirs.Removed _ -> Optional.empty();
        };
    }

    /** The version of the key on which the draft is based, if there is a draft. */
    default Optional<KeyRow> edited() {
        return switch (this) {
            case Editing editing -> Optional.of(editing.base());
            case Busy busy -> Optional.of(busy.base());
            case Nothing _, Loading _, Gone _, Unreadable _, Viewing _ -> Optional.empty();
        };
    }

    /** Returns the next state, or this instance if the input does not apply. */
    default EditState next(Input input) {
        return EditTransitions.next(this, input);
    }
}
