package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.KeyFormat;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.ui.value.KeyViews.View;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Everything that decides how a value is displayed. Only {@link ValueTransitions} changes it. Immutable.
 *
 * @param mayType whether the pane's owner allows editing
 * @param facts the detected properties; those of the previous text until the analysis finishes
 * @param check the validation result; absent until it is available
 */
record ValueState(
        Value value, boolean mayType, Wishes wishes, Screen screen, Facts facts, Optional<FormatCheck> check) {

    ValueState {
        // A Secret is masked again each time it is shown, so it has no view to return to.
        if (wishes.view().isPresent() && value.isSecret()) {
            wishes = new Wishes(wishes.format(), Optional.empty(), wishes.disclosure());
        }
    }

    /**
     * The value, with all that has been typed.
     *
     * @param name the name under which it is written, which in a dialog is not that of its key
     * @param stored the value that it replaces; empty if there is none
     * @param modRevision 0 if it is unknown
     */
    record Value(TreePath key, String name, Bytes stored, EncodedText content, long modRevision) {

        Value with(EncodedText next) {
            return new Value(key, name, stored, next, modRevision);
        }

        private boolean isSecret() {
            return KubernetesObject.of(content.bytes())
                    .filter(KubernetesObject::isSecret)
                    .isPresent();
        }
    }

    /**
     * What the user has selected for the key.
     *
     * @param view the display mode to which the key returns; never present for a Secret
     */
    record Wishes(Optional<Format> format, Optional<View> view, Disclosure disclosure) {}

    /**
     * What the text on the screen is.
     *
     * @param charset the charset for decoded bytes
     * @param failure the reason why the last conversion failed
     */
    record Screen(Display display, Charset charset, Status status, Optional<ConversionFailure> failure) {}

    /** Whether the text on the screen stands for the value. */
    enum Status {
        CURRENT,
        /** The value is being decrypted or formatted. */
        WAITING,
        /** The typed text cannot be converted to bytes. */
        INVALID
    }

    /**
     * The properties detected from a value's content.
     *
     * @param expansion the mode of its {@link Expansion}
     */
    record Facts(Format detected, boolean isBase64, ByteKind bytes, Display expansion) {

        static final Facts NONE = new Facts(Format.PLAIN, false, ByteKind.TEXT, Display.AS_IS);
    }

    static ValueState initial() {
        return new ValueState(
                new Value(TreePath.ROOT, "", Bytes.EMPTY, EncodedText.of(Bytes.EMPTY), 0),
                false,
                new Wishes(Optional.empty(), Optional.empty(), Disclosure.NONE),
                new Screen(Display.AS_IS, StandardCharsets.UTF_8, Status.CURRENT, Optional.empty()),
                Facts.NONE,
                Optional.empty());
    }

    EncodedText content() {
        return value.content();
    }

    Display display() {
        return screen.display();
    }

    Charset charset() {
        return screen.charset();
    }

    Optional<ConversionFailure> failure() {
        return screen.failure();
    }

    Optional<Format> selected() {
        return wishes.format();
    }

    /** The effective format: the selected one, or else the detected one. */
    Format format() {
        return selected().orElse(facts.detected());
    }

    KeyFormat keyFormat() {
        return new KeyFormat(selected(), KeyFormat.textOf(storedInUtf8()), value.name());
    }

    /** The format that the text had before the latest edits. It counts only in a dialog, where no key is open. */
    Format typedAs() {
        return check.isPresent() && value.key().isRoot() ? facts.detected() : Format.PLAIN;
    }

    /** The warning, if any, before the value is written. May be slow. */
    Optional<ValueWarning> warning() {
        Bytes written = EncodedText.toUtf8(content().bytes(), content().charset());
        return ValueWarning.of(keyFormat(), typedAs(), storedInUtf8(), written);
    }

    /** A value that is only displayed is itself the stored one. */
    private Bytes storedInUtf8() {
        boolean isOnlyDisplayed = !mayType && value.stored().isEmpty();
        return EncodedText.toUtf8(
                isOnlyDisplayed ? content().bytes() : value.stored(), content().charset());
    }

    /** Whether the value can be edited in the current display mode. */
    boolean isEditable() {
        if (!mayType || screen.status() == Status.WAITING) {
            return false;
        }
        // Editing binary data as text would corrupt the bytes that are not valid UTF-8.
        return display().isText() ? content().isText() : display().isEditable();
    }

    boolean isEditedAsText() {
        return isEditable() && display().isText();
    }

    /** Whether the value must not be stored, because it is not what was typed. */
    boolean hasInvalidInput() {
        return screen.status() == Status.INVALID || content().missingAt().isPresent();
    }

    /** Whether the value can be shown {@link Display#EXPANDED}. */
    boolean isExpandable() {
        return expansion() == Display.EXPANDED;
    }

    /** The most readable mode in which the text can be edited. */
    Display expansion() {
        return display().isExpansion() ? display() : facts.expansion();
    }

    /** The selected view, if it can show a value of this kind, and edit it if that is needed. */
    Optional<View> view(ByteKind kind, boolean isEdited) {
        return wishes.view().filter(view -> view.canShow(kind)).filter(view -> !isEdited || view.canEdit());
    }

    /** The selected mode if it fits, or else the default one. */
    Display naturalDisplay(ByteKind kind, boolean isEdited) {
        return view(kind, isEdited).map(View::display).orElse(Display.of(kind, isEdited));
    }

    ValueState with(Value next) {
        return new ValueState(next, mayType, wishes, screen, facts, check);
    }

    ValueState with(Wishes next) {
        return new ValueState(value, mayType, next, screen, facts, check);
    }

    ValueState with(Facts nextFacts, Optional<FormatCheck> nextCheck) {
        return new ValueState(value, mayType, wishes, screen, nextFacts, nextCheck);
    }

    ValueState withMayType(boolean next) {
        return new ValueState(value, next, wishes, screen, facts, check);
    }

    ValueState withView(Optional<View> next) {
        return with(new Wishes(selected(), next, wishes.disclosure()));
    }

    ValueState withDisplay(Display next, Charset nextCharset) {
        return with(new Screen(next, nextCharset, screen.status(), failure()));
    }

    ValueState with(Status next) {
        return with(new Screen(display(), charset(), next, failure()));
    }

    ValueState withFailure(Optional<ConversionFailure> next) {
        return with(new Screen(display(), charset(), screen.status(), next));
    }

    private ValueState with(Screen next) {
        return new ValueState(value, mayType, wishes, next, facts, check);
    }
}
