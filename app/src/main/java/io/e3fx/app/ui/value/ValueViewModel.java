package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.HexDump;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import io.e3fx.keyspace.syntax.Format;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * A value with its display mode and detected format. Slow work runs in the background, and stale results are dropped.
 * The value changes only if the user types, or reformats it during an edit. Confined to the FX thread.
 */
final class ValueViewModel implements AutoCloseable {

    /** The debounce delay before an edited value is analysed. */
    private static final Duration DEBOUNCE = Duration.ofMillis(150);

    /** Values up to this length are highlighted synchronously, which takes less than a frame and avoids flicker. */
    static final int MAX_SYNC_HIGHLIGHT_BYTES = 8_000;

    private final ValueChoices choices;
    private final TextBuffer buffer = new TextBuffer();
    private final KeyCharsets charsets;
    private final KeyViews views = new KeyViews();
    private final ReadOnlyObjectWrapper<EncodedText> content = new ReadOnlyObjectWrapper<>(EncodedText.of(Bytes.EMPTY));
    private final ReadOnlyObjectWrapper<Bytes> value = new ReadOnlyObjectWrapper<>(Bytes.EMPTY);
    private final ReadOnlyObjectWrapper<ValueState> state = new ReadOnlyObjectWrapper<>(ValueState.initial());
    private final ReadOnlyObjectWrapper<Spans> colours = new ReadOnlyObjectWrapper<>(Spans.none());
    private final ReadOnlyBooleanWrapper invalidInput = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Disclosure> disclosure = new ReadOnlyObjectWrapper<>(Disclosure.NONE);

    private final Latest analysing;
    private final Latest converting;
    private final ValueLayout layout;
    private final ValueDecryption decryption;
    private final Subscription typing;
    private final Subscription decrypting;
    private final TextPlaces places = new TextPlaces();
    private TreePath key = TreePath.ROOT;

    /** Whose text the buffer holds, and in which mode; absent while it is blank and waits for a conversion. */
    private Optional<Loaded> loaded = Optional.empty();

    private record Loaded(TreePath key, Display display) {}

    /** The text that the key had before it was last replaced, whose undo history returns with it. */
    private Optional<TextBuffer.Place> replaced = Optional.empty();

    private long modRevision;

    /** The value format that {@code analyse} detected most recently. */
    private Format lastDetected = Format.PLAIN;

    private boolean isShowing;
    private boolean mayType;

    ValueViewModel(ValueContext context, KeyCharsets charsets) {
        this.charsets = charsets;
        choices = context.choices();
        analysing = new Latest(context.background());
        converting = new Latest(context.background());
        layout = new ValueLayout(context.background());
        decryption = new ValueDecryption(context);
        typing = buffer.stateProperty().subscribe((before, now) -> edited(before, now));
        decrypting = choices.encryptionProperty().subscribe((_, _) -> {
            if (isEncrypted()) {
                views.forget(key);
                load(content.get(), false);
            }
        });
    }

    KeyViews views() {
        return views;
    }

    ValueDecryption decryption() {
        return decryption;
    }

    private boolean isEncrypted() {
        return EncryptedValue.of(value.get()).isPresent();
    }

    ValueLayout layout() {
        return layout;
    }

    /** Shows the text now, if it is still being decrypted or formatted. */
    void finishLoading() {
        decryption.finish();
        layout.finishExpanding();
    }

    private void finishPending() {
        finishLoading();
        layout.finishTyping();
    }

    TreePath key() {
        return key;
    }

    /** The displayed text, which the user edits. */
    TextBuffer buffer() {
        return buffer;
    }

    /** The underlying value, regardless of the display mode. */
    ReadOnlyObjectProperty<Bytes> valueProperty() {
        return value.getReadOnlyProperty();
    }

    /** The value with its charset and its text. */
    ReadOnlyObjectProperty<EncodedText> contentProperty() {
        return content.getReadOnlyProperty();
    }

    /** Whether the typed text cannot be converted to bytes. While this is true, the value must not be stored. */
    ReadOnlyBooleanProperty invalidInputProperty() {
        return invalidInput.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<ValueState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Spans> coloursProperty() {
        return colours.getReadOnlyProperty();
    }

    /** Which of the normally hidden parts of a Kubernetes object the user has revealed. */
    ReadOnlyObjectProperty<Disclosure> disclosureProperty() {
        return disclosure.getReadOnlyProperty();
    }

    /** Shows or hides parts of a Kubernetes object. Secrets are masked again when another key is shown. */
    void disclose(Disclosure wanted) {
        disclosure.set(wanted);
        refreshObject();
    }

    private void refreshObject() {
        decryption.finish();
        if (state.get().display() == Display.OBJECT) {
            convert(Display.OBJECT, state.get().charset());
        }
    }

    /** Shows a key's value. The display mode is the one that the user has selected for the key, if that fits the value. */
    void show(TreePath newKey, Bytes newValue, long newModRevision) {
        boolean isSameRevision = newModRevision == modRevision;
        modRevision = newModRevision;
        boolean isSameKey = newKey.equals(key);
        if (isSameKey && newValue.equals(value.get())) {
            if (!isSameRevision) {
                refreshObject();
            }
            return;
        }
        key = newKey;
        load(charsets.read(key, newValue, mayType), isSameKey);
    }

    private void load(EncodedText next, boolean isSameKey) {
        converting.cancel();
        layout.cancel();
        analysing.cancel();
        setContent(next);
        layout.markFinal();
        if (!isSameKey) {
            state.set(state.get().selected(choices.format(key)));
            lastDetected = Format.PLAIN;
            disclosure.set(new Disclosure(disclosure.get().managedFields(), false));
        }
        if (!isEncrypted()) {
            present(next, isSameKey);
            return;
        }
        state.set(state.get().withEditable(false));
        if (!isSameKey) {
            state.set(state.get()
                    .withDisplay(Display.AS_IS, state.get().charset())
                    .withFacts(Facts.NONE));
            blank();
        }
        decryption.start(key, next.bytes(), () -> present(next, isSameKey));
    }

    private void present(EncodedText next, boolean isSameKey) {
        ByteKind kind = decryption.kind(next.kind());
        if (views.selected(key, kind, mayType).isPresent() && isSecret(next.bytes())) {
            // The view was selected for a draft that was no Secret.
            views.forget(key);
        }
        Optional<KeyViews.View> selected = views.selected(key, kind, mayType);
        Display natural = selected.map(KeyViews.View::display).orElse(Display.of(kind, mayType));
        ValueState now = state.get().withFailure(Optional.empty()).withCheck(Optional.empty());
        boolean hasLeftView = selected.isPresent() && !natural.isText() && natural != now.display();
        boolean isChanged = !isSameKey || kind != now.facts().bytes() || hasLeftView;
        if (isChanged) {
            // Text gets its mode below. Passing through another one would lay out the bars for each key.
            Display first = natural.isText() && now.display().isText() ? now.display() : natural;
            Format format = natural.isReformatted() ? selected.orElseThrow().format() : guessFormat(next, kind);
            now = now.withDisplay(first, selected.map(KeyViews.View::charset).orElse(now.charset()))
                    .withFacts(new Facts(format, false, kind, Display.AS_IS));
        }
        state.set(now);
        if (isChanged && natural != Display.AS_IS) {
            blank();
        }
        if (state.get().display().isText()) {
            showOwnText(choices.formatsJsonProperty().get());
        } else {
            convert(state.get().display(), state.get().charset());
        }
        analyse(Duration.ZERO);
        updateEditable();
    }

    /** Enables or disables editing. Enabling it switches to an editable display mode, and disabling it back to the selected one. */
    void setEditable(boolean isEditable) {
        if (isEditable == mayType) {
            return;
        }
        decryption.finish();
        mayType = isEditable;
        buffer.endUndoStep();
        EncodedText wanted = charsets.read(key, value.get(), mayType);
        if (!wanted.missingAt().equals(content.get().missingAt())) {
            load(wanted, true);
        }
        ByteKind kind = state.get().facts().bytes();
        if (isEditable && state.get().display().isReformatted()) {
            // The user types on in such a view, which must not become read-only again with each save.
            views.forget(key);
        }
        Optional<KeyViews.View> selected = views.selected(key, kind, isEditable);
        if (isEditable || kind != ByteKind.TEXT || selected.isPresent()) {
            Display natural = selected.map(KeyViews.View::display).orElse(Display.of(kind, isEditable));
            if (!natural.isEditable()) {
                // Switch the display now, so that a Secret's raw bytes do not stay visible while it is being decoded.
                Charset charset =
                        selected.map(KeyViews.View::charset).orElse(state.get().charset());
                state.set(state.get().withDisplay(natural, charset));
                blank();
            }
            if (natural.isReformatted()) {
                // The format of a large value is not detected yet.
                state.set(
                        state.get().withFacts(new Facts(selected.orElseThrow().format(), false, kind, Display.AS_IS)));
            }
            showNaturally(natural);
        }
        updateEditable();
    }

    /** Switches to the default mode for the kind of value, which for text follows the user's choice. */
    private void showNaturally(Display natural) {
        if (natural != Display.AS_IS) {
            convert(natural, state.get().charset());
        } else if (!state.get().display().isText()) {
            switchToOwnText(choices.formatsJsonProperty().get());
        }
    }

    /**
     * Starts editing at the cursor. If the value is shown decoded, reports an error instead, because the cursor has no
     * corresponding position in the raw value.
     */
    void startTyping(Runnable edit) {
        finishPending();
        Display display = state.get().display();
        ByteKind kind = state.get().facts().bytes();
        Display editable =
                views.selected(key, kind, true).map(KeyViews.View::display).orElse(Display.of(kind, true));
        TextBuffer.State shown = buffer.stateProperty().get();
        boolean isReformatted = editable == Display.AS_IS && display.isReformatted();
        boolean isInPlace = display == editable || display.isExpansion();
        if (!isInPlace && !(isReformatted && shown.mappedTo(ownCharacters()).isPresent())) {
            fail(new ConversionFailure.ReadOnlyView());
            return;
        }
        edit.run();
        layout.finishExpanding();
        if (mayType && isReformatted) {
            showNaturally(editable);
            layout.finishExpanding();
            shown.mappedTo(buffer.text()).ifPresent(place -> buffer.select(place.anchor(), place.caret()));
        }
    }

    /** Overrides the format; empty restores automatic detection. */
    void selectFormat(Optional<Format> format) {
        finishPending();
        choices.selectFormat(key, format);
        state.set(state.get().selected(format));
        analyse(Duration.ZERO);
        Display display = state.get().display();
        if (display.isReformatted()) {
            remember(display, state.get().charset());
            convert(display, state.get().charset());
        } else if (display.isText()) {
            switchToOwnText(choices.formatsJsonProperty().get() && format.orElse(Format.JSON) == Format.JSON);
        }
    }

    Charset selectedCharset(TreePath of) {
        return charsets.selected(of);
    }

    /** Reads the same bytes in another charset. Only a text that its present charset cannot store is converted. */
    void selectCharset(Charset charset) {
        finishPending();
        Optional<EncodedText> next;
        if (content.get().missingAt().isPresent()) {
            next = Optional.of(EncodedText.encode(content.get().text(), charset));
        } else if (charset.equals(StandardCharsets.UTF_8)) {
            next = Optional.of(EncodedText.of(value.get()));
        } else {
            next = EncodedText.decode(value.get(), charset);
        }
        if (next.isEmpty()) {
            fail(new ConversionFailure.InvalidText(charset));
        } else if (!next.get().equals(content.get())) {
            views.forget(key);
            charsets.select(key, charset);
            charsets.edited(key, next.get());
            load(next.get(), false);
        }
    }

    /** Shows the base64-decoded value as text in this charset. */
    void decode(Charset charset) {
        remember(Display.DECODED, charset);
        convert(Display.DECODED, charset);
    }

    private static boolean isSecret(Bytes bytes) {
        return KubernetesObject.of(bytes).filter(KubernetesObject::isSecret).isPresent();
    }

    private void remember(Display wanted, Charset charset) {
        if (isSecret(value.get())) {
            // A Secret is masked again each time it is shown.
            views.forget(key);
            return;
        }
        ValueState now = state.get();
        Display display = wanted.isText() ? Display.AS_IS : wanted;
        views.select(key, new KeyViews.View(display, charset, now.facts().bytes(), now.format()));
    }

    /** Switches the display mode without changing the value. For one-line JSON, the choice is remembered. */
    void showAs(Display wanted) {
        finishPending();
        remember(wanted, state.get().charset());
        if (!wanted.isText()) {
            convert(wanted, state.get().charset());
            return;
        }
        boolean isChoice = wanted.isExpansion() || state.get().display().isExpansion();
        if (isChoice) {
            choices.formatsJsonProperty().set(wanted.isExpansion());
        }
        switchToOwnText(wanted.isExpansion());
    }

    /** Leaves a read-only view for the text as it is edited. */
    void showEditableText() {
        showNaturally(Display.AS_IS);
        layout.finishExpanding();
    }

    private void switchToOwnText(boolean expands) {
        converting.cancel();
        Display before = state.get().display();
        state.set(state.get().withFailure(Optional.empty()));
        if (!before.isText() || before.isExpansion() != expands) {
            showOwnText(expands);
            analyse(Duration.ZERO);
        }
        updateEditable();
    }

    /** Shows the value's text, formatted if that is wanted and it is one-line JSON. */
    private void showOwnText(boolean expands) {
        layout.cancelExpanding();
        EncodedText shown = content.get();
        boolean mayBeJson = expands && mayBeJson();
        if (!mayBeJson || !layout.mustExpandLater(shown)) {
            showExpansion(mayBeJson ? layout.expand(shown) : Expansion.none(shown));
            return;
        }
        if (loaded.filter(old -> old.key().equals(key) && old.display().isText())
                .isEmpty()) {
            state.set(state.get().withDisplay(Display.AS_IS, state.get().charset()));
            blank();
        }
        layout.expandLater(shown, expansion -> {
            showExpansion(expansion);
            analyse(Duration.ZERO);
            updateEditable();
        });
    }

    private boolean mayBeJson() {
        return content.get().isText() && state.get().selected().orElse(Format.JSON) == Format.JSON;
    }

    /** The text as it is edited, apart from its whitespace. A reformatted view starts from it, so that the cursor maps back. */
    private String ownCharacters() {
        String text = content.get().text();
        return choices.formatsJsonProperty().get() && mayBeJson() ? JsonEscapes.readable(text) : text;
    }

    private void showExpansion(Expansion expansion) {
        state.set(state.get().withDisplay(expansion.display(), state.get().charset()));
        showText(expansion.text(), Spans.none());
    }

    /** Pretty-prints the value. If the value is read-only, changes only how it is displayed. */
    void prettyPrint() {
        reformat(Display.FORMATTED);
    }

    /** Minifies the value. If the value is read-only, changes only how it is displayed. */
    void minify() {
        reformat(Display.MINIFIED);
    }

    @Override
    public void close() {
        typing.unsubscribe();
        decrypting.unsubscribe();
        decryption.clear();
        layout.cancel();
        analysing.cancel();
        converting.cancel();
    }

    private void reformat(Display wanted) {
        finishPending();
        if (!state.get().isEditable() || !state.get().display().isText()) {
            Display view = wanted == Display.FORMATTED && state.get().isExpandable() ? Display.EXPANDED : wanted;
            if (state.get().display() != view) {
                showAs(view);
            } else if (view != Display.EXPANDED) {
                views.forget(key);
                showEditableText();
            }
            return;
        }
        EncodedText text = content.get();
        Format format = state.get().format();
        Charset charset = state.get().charset();
        state.set(state.get().withFailure(Optional.empty()));
        converting.run(() -> Conversion.of(wanted, format, charset, text, 0, Disclosure.NONE), result -> {
            switch (result) {
                case Conversion.Text done -> {
                    if (state.get().isEditable() && text.equals(content.get())) {

                        showReformatted(done.text());
                    }
                }
                case Conversion.Rejected rejected -> fail(rejected.failure());
            }
        });
    }

    /** Gives every line this ending, as one undoable edit. Does nothing unless the value is edited as text. */
    void changeLineEndings(LineEndings wanted) {
        finishPending();
        if (!state.get().isEditable() || !state.get().display().isText()) {
            return;
        }
        if (state.get().display() == Display.EXPANDED) {
            // The lines on the screen are not the stored ones.
            switchToOwnText(false);
        }
        buffer.change(wanted.applyTo(buffer.text()));
    }

    /** The new layout is stored as it is shown. Escapes that were readable stay so. */
    private void showReformatted(String text) {
        if (state.get().display().isExpansion() && layout.hasEscapes()) {
            showExpansion(layout.unescape(content.get()));
            buffer.change(JsonEscapes.readable(text));
        } else {
            switchToOwnText(false);
            buffer.change(text);
        }
    }

    private void convert(Display wanted, Charset charset) {
        layout.cancelExpanding();
        EncodedText own = wanted.isReformatted() ? EncodedText.of(Bytes.of(ownCharacters())) : content.get();
        EncodedText text = decryption
                .plaintext()
                .filter(_ -> wanted == Display.OBJECT)
                .map(EncodedText::of)
                .orElse(own);
        Format format = state.get().format();
        if (wanted.encoding().isPresent()) {
            // Convert synchronously, so that the user cannot type before the encoded text appears.
            converting.cancel();
            state.set(state.get().withDisplay(wanted, charset));
            showText(wanted.encoding().get().encode(text.bytes()), Spans.none());
            updateEditable();
            return;
        }
        long revision = modRevision;
        Disclosure disclosed = disclosure.get();
        converting.run(() -> Conversion.of(wanted, format, charset, text, revision, disclosed), result -> {
            switch (result) {
                case Conversion.Text done -> {
                    state.set(state.get().withDisplay(wanted, charset));
                    showText(done.text(), done.colours());
                }
                case Conversion.Rejected rejected -> {
                    boolean wasNeverShown = state.get().display() != wanted;
                    if (wasNeverShown) {
                        views.forget(key);
                    }
                    if (state.get().facts().bytes().isText()) {
                        showEditableText();
                    } else {
                        state.set(state.get().withDisplay(Display.BYTES, charset));
                        showText(HexDump.of(value.get().toArray()), Spans.none());
                    }
                    fail(rejected.failure());
                }
            }
            updateEditable();
        });
    }

    private void fail(ConversionFailure failure) {
        state.set(state.get().withFailure(Optional.of(failure)));
    }

    /** Empties the view until a conversion has finished. */
    private void blank() {
        leave();
        isShowing = true;
        buffer.show("");
        isShowing = false;
        invalidInput.set(content.get().missingAt().isPresent());
        colours.set(Spans.none());
    }

    private void leave() {
        loaded.ifPresent(left -> places.put(left.key(), left.display(), buffer.place()));
        loaded = Optional.empty();
        replaced = Optional.empty();
    }

    /** Shows the text of the current key and mode, at the place where the user last saw it. */
    private void showText(String text, Spans parts) {
        Loaded next = new Loaded(key, state.get().display());
        Optional<TextBuffer.Place> place;
        if (loaded.equals(Optional.of(next))) {
            boolean isRestoringDraft = layout.isDraft(value.get());
            TextBuffer.Place current = buffer.place();
            place = Optional.of(replaced.filter(
                            earlier -> isRestoringDraft && earlier.text().equals(text))
                    .orElse(current));
            replaced = text.equals(current.text()) ? replaced : Optional.of(current);
        } else {
            leave();
            place = places.take(key, next.display());
        }
        loaded = Optional.of(next);
        isShowing = true;
        place.ifPresentOrElse(earlier -> buffer.show(text, earlier), () -> buffer.show(text));
        isShowing = false;
        invalidInput.set(content.get().missingAt().isPresent());
        colours.set(parts);
    }

    private void edited(TextBuffer.State before, TextBuffer.State now) {
        if (isShowing || before.text().equals(now.text())) {
            return;
        }
        String stored = layout.typed(now.text(), state.get().display());
        Optional<EncodedText> typed = state.get()
                .display()
                .encoding()
                .map(encoding -> encoding.decode(now.text()).map(bytes -> charsets.read(key, bytes, false)))
                .orElseGet(() ->
                        Optional.of(EncodedText.encode(stored, content.get().charset())));
        if (typed.isPresent()) {
            state.set(state.get().withFailure(Optional.empty()));
            setTyped(typed.get());
        } else {
            invalidInput.set(true);
            fail(new ConversionFailure.InvalidInput());
        }
        layout.compactLater(DEBOUNCE, now.text(), content.get().charset(), this::setTyped);
        analyse(DEBOUNCE);
    }

    private void setTyped(EncodedText typed) {
        charsets.edited(key, typed);
        setContent(typed);
        if (isEncrypted() && typed.equals(content.get())) {
            decryption.start(key, typed.bytes(), () -> analyse(DEBOUNCE));
        }
    }

    private void setContent(EncodedText next) {
        decryption.clear();
        content.set(next);
        invalidInput.set(next.missingAt().isPresent());
        value.set(next.bytes());
    }

    private static Format guessFormat(EncodedText value, ByteKind kind) {
        return kind.isText() && value.bytes().size() <= MAX_SYNC_HIGHLIGHT_BYTES
                ? Format.guess(value.text())
                : Format.PLAIN;
    }

    /**
     * Detects the format, highlights and validates in the background. The previous format applies until that finishes.
     */
    private void analyse(Duration delay) {
        if (layout.isExpanding()) {
            analysing.cancel();
            return;
        }
        EncodedText shown = content.get();
        Optional<Format> selected = state.get().selected();
        Format before = mayType && lastDetected == Format.PLAIN && isSmallJson(shown) ? Format.JSON : lastDetected;
        String text = state.get().display().isText() ? buffer.text() : shown.text();
        if (shown.bytes().size() <= MAX_SYNC_HIGHLIGHT_BYTES
                && state.get().display().isText()) {
            colours.set(Colours.of(state.get().format(), text));
        }
        Display display = state.get().display();
        analysing.run(delay, () -> Analysis.of(shown, text, display, selected, before), this::analysed);
    }

    /** Recognizes JSON that is being typed, before its closing brace. */
    private static boolean isSmallJson(EncodedText value) {
        return value.bytes().size() <= MAX_SYNC_HIGHLIGHT_BYTES && Format.startsLikeJson(value.text());
    }

    private void analysed(Analysis analyse) {
        lastDetected = analyse.facts().detected();
        Facts found = analyse.facts();
        Facts facts = new Facts(found.detected(), found.isBase64(), decryption.kind(found.bytes()), found.expansion());
        state.set(state.get().withFacts(facts).withCheck(Optional.of(analyse.check())));
        if (state.get().display().isText()) {
            colours.set(analyse.colours());
        }
    }

    private void updateEditable() {
        Display display = state.get().display();
        // Editing binary data as text would corrupt the bytes that are not valid UTF-8.
        boolean isLossless = display.encoding().isPresent() || content.get().isText();
        state.set(state.get().withEditable(mayType && display.isEditable() && isLossless && !layout.isExpanding()));
    }
}
