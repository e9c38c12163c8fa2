package io.e3fx.app.ui.value;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.text.Marks;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.app.ui.value.ValueTransitions.Effect;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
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
 * Passes inputs to {@link ValueTransitions}, and does the work that they ask for. Slow work runs in the background, and
 * stale results are dropped. The value changes only if the user types, or reformats it during an edit. Confined to the FX
 * thread.
 */
final class ValueViewModel implements AutoCloseable {

    /** The debounce delay before an edited value is analysed. */
    private static final Duration DEBOUNCE = Duration.ofMillis(150);

    /** Values up to this length are highlighted and validated at once, which takes less than a frame and saves the next. */
    static final int MAX_SYNC_HIGHLIGHT_BYTES = 8_000;

    private final ValueChoices choices;
    private final ShownText text = new ShownText();
    private final KeyCharsets charsets;
    private final KeyViews views = new KeyViews();
    private final ReadOnlyObjectWrapper<ValueState> state = new ReadOnlyObjectWrapper<>(ValueState.initial());
    private final ReadOnlyObjectWrapper<EncodedText> content =
            new ReadOnlyObjectWrapper<>(state.get().content());
    private final ReadOnlyObjectWrapper<Bytes> value = new ReadOnlyObjectWrapper<>(Bytes.EMPTY);
    private final ReadOnlyBooleanWrapper invalidInput = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Spans> colours = new ReadOnlyObjectWrapper<>(Spans.none());
    private final ReadOnlyObjectWrapper<Marks> marks = new ReadOnlyObjectWrapper<>(Marks.NONE);

    private final Latest analysing;
    private final Latest converting;
    private final ValueLayout layout;
    private final ValueDecryption decryption;
    private final Subscription subscription;

    ValueViewModel(ValueContext context, KeyCharsets charsets) {
        this.charsets = charsets;
        choices = context.choices();
        analysing = new Latest(context.background());
        converting = new Latest(context.background());
        layout = new ValueLayout(context.background());
        decryption = new ValueDecryption(context);
        subscription = text.onEdit(this::edited)
                .and(choices.encryptionProperty().subscribe((_, _) -> {
                    if (isEncrypted()) {
                        reopen(content.get());
                    }
                }));
    }

    /** The only place that changes the state. */
    private void handle(ValueInput input) {
        Optional<KeyViews.View> viewBefore = now().wishes().view();
        ValueTransitions.Step step = ValueTransitions.next(now(), input);
        Optional<KeyViews.View> view = step.state().wishes().view();
        if (input instanceof ValueInput.Opened || !view.equals(viewBefore)) {
            views.set(step.state().value().key(), view);
        }
        state.set(step.state());
        // A listener may reject an edit by showing another value, so each of these reads the state again.
        content.set(now().content());
        invalidInput.set(now().hasInvalidInput());
        value.set(now().content().bytes());
        step.effects().forEach(this::run);
    }

    private ValueState now() {
        return state.get();
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.Blank _ -> blank();
            case Effect.Decrypt(boolean isOpening) ->
                decryption.start(
                        key(),
                        value.get(),
                        () -> handle(new ValueInput.Decrypted(
                                decryption.kind(content.get().kind()), isOpening)));
            case Effect.ShowPreferredText _ ->
                showOwnText(choices.formatsJsonProperty().get());
            case Effect.Show(Display display, Charset _) when display.isText() -> showOwnText(display.isExpansion());
            case Effect.Show(Display display, Charset charset) -> convert(display, charset);
            case Effect.Analyse _ -> analyse(Duration.ZERO);
        }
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
        return now().value().key();
    }

    /** The displayed text, which the user edits. */
    TextBuffer buffer() {
        return text.buffer();
    }

    void copyPlace(TreePath from, TreePath to) {
        text.copyPlace(from, to);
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

    ReadOnlyObjectProperty<Marks> marksProperty() {
        return marks.getReadOnlyProperty();
    }

    /** Shows or hides parts of a Kubernetes object. Secrets are masked again when another key is shown. */
    void disclose(Disclosure wanted) {
        decryption.finish();
        handle(new ValueInput.Disclosed(wanted));
    }

    /** Shows a key's value. The display mode is the one that the user has selected for the key, if that fits the value. */
    void show(TreePath key, Bytes newValue, long modRevision) {
        boolean isSameKey = key.equals(key());
        String name = isSameKey ? now().value().name() : key.toString();
        if (isSameKey && newValue.equals(value.get())) {
            relabel(new ValueState.Value(key, name, layout.base(), now().content(), modRevision));
            return;
        }
        EncodedText read = charsets.read(key, newValue, now().mayType());
        var next = new ValueState.Value(key, name, layout.base(), read, modRevision);
        load(
                isSameKey
                        ? new ValueInput.Replaced(next)
                        : new ValueInput.Opened(next, choices.format(key), views.get(key)));
    }

    /** Shows the key in its default mode, because its bytes now mean something else. */
    private void reopen(EncodedText next) {
        load(new ValueInput.Opened(now().value().with(next), choices.format(key()), Optional.empty()));
    }

    /** Sets the name under which the value will be written. */
    void setName(String name) {
        ValueState.Value old = now().value();
        relabel(new ValueState.Value(old.key(), name, old.stored(), old.content(), old.modRevision()));
    }

    private void relabel(ValueState.Value next) {
        if (!next.equals(now().value())) {
            decryption.finish();
            handle(new ValueInput.Relabelled(next));
        }
    }

    private void load(ValueInput input) {
        cancelWork();
        handle(input);
        layout.markFinal();
    }

    private void cancelWork() {
        converting.cancel();
        layout.cancel();
        analysing.cancel();
        decryption.clear();
    }

    /** Enables or disables editing. Enabling it switches to an editable display mode, and disabling it back to the selected one. */
    void setEditable(boolean isEditable) {
        if (isEditable == now().mayType()) {
            return;
        }
        decryption.finish();
        buffer().endUndoStep();
        EncodedText wanted = charsets.read(key(), value.get(), isEditable);
        if (!wanted.missingAt().equals(content.get().missingAt())) {
            load(new ValueInput.Replaced(now().value().with(wanted)));
        }
        handle(new ValueInput.EditingSet(isEditable));
    }

    /**
     * Starts editing at the cursor. If the value is shown decoded, reports an error instead, because the cursor has no
     * corresponding position in the raw value.
     */
    void startTyping(Runnable edit) {
        finishPending();
        Display display = now().display();
        Display editable = now().naturalDisplay(now().facts().bytes(), /* isEdited= */ true);
        TextBuffer.State shown = buffer().stateProperty().get();
        boolean isReformatted = editable == Display.AS_IS && display.isReformatted();
        boolean isInPlace = display == editable || display.isExpansion();
        if (!isInPlace && !(isReformatted && shown.mappedTo(ownCharacters()).isPresent())) {
            fail(new ConversionFailure.ReadOnlyView());
            return;
        }
        edit.run();
        layout.finishExpanding();
        if (now().mayType() && isReformatted) {
            showEditableText();
            shown.mappedTo(buffer().text()).ifPresent(place -> buffer().select(place.anchor(), place.caret()));
        }
    }

    /** Overrides the format; empty restores automatic detection. */
    void selectFormat(Optional<Format> format) {
        finishPending();
        if (now().display().isText()) {
            converting.cancel();
        }
        choices.selectFormat(key(), format);
        handle(new ValueInput.FormatSelected(
                format, choices.formatsJsonProperty().get()));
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
            charsets.select(key(), charset);
            charsets.edited(key(), next.get());
            reopen(next.get());
        }
    }

    /** Shows the base64-decoded value as text in this charset. */
    void decode(Charset charset) {
        handle(new ValueInput.ViewSelected(Display.DECODED, charset));
    }

    /** Switches the display mode without changing the value. For one-line JSON, the choice is remembered. */
    void showAs(Display wanted) {
        finishPending();
        converting.cancel();
        if (wanted.isExpansion() || (wanted.isText() && now().display().isExpansion())) {
            choices.formatsJsonProperty().set(wanted.isExpansion());
        }
        handle(new ValueInput.ViewSelected(wanted, now().charset()));
    }

    /** Leaves a read-only view for the text as it is edited. */
    void showEditableText() {
        if (!now().display().isText()) {
            handle(new ValueInput.TextNeeded(preferredText()));
        }
        layout.finishExpanding();
    }

    private Display preferredText() {
        return choices.formatsJsonProperty().get() ? Display.EXPANDED : Display.AS_IS;
    }

    /** Shows the value's text, formatted if that is wanted and it is one-line JSON. */
    private void showOwnText(boolean expands) {
        converting.cancel();
        layout.cancelExpanding();
        EncodedText shown = content.get();
        boolean mayBeJson = expands && mayBeJson();
        if (!mayBeJson || !layout.mustExpandLater(shown)) {
            showExpansion(mayBeJson ? layout.expand(shown) : Expansion.none(shown));
            return;
        }
        boolean keepsText = text.hasOwnTextOf(key());
        handle(new ValueInput.Expanding(keepsText ? now().display() : Display.AS_IS));
        if (!keepsText) {
            blank();
        }
        layout.expandLater(shown, expansion -> {
            showExpansion(expansion);
            analyse(Duration.ZERO);
        });
    }

    private boolean mayBeJson() {
        return content.get().isText() && now().selected().orElse(Format.JSON) == Format.JSON;
    }

    /** The text as it is edited, apart from its whitespace. A reformatted view starts from it, so that the cursor maps back. */
    private String ownCharacters() {
        String own = content.get().text();
        return choices.formatsJsonProperty().get() && mayBeJson() ? JsonEscapes.readable(own) : own;
    }

    private void showExpansion(Expansion expansion) {
        showText(expansion.display(), now().charset(), expansion.text(), Spans.none());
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
        subscription.unsubscribe();
        cancelWork();
    }

    private void reformat(Display wanted) {
        finishPending();
        if (!now().isEditedAsText()) {
            Display view = wanted == Display.FORMATTED && now().isExpandable() ? Display.EXPANDED : wanted;
            if (now().display() != view) {
                showAs(view);
            } else if (view != Display.EXPANDED) {
                handle(new ValueInput.ViewSelected(preferredText(), now().charset()));
                layout.finishExpanding();
            }
            return;
        }
        ValueState before = now();
        handle(new ValueInput.Reported(Optional.empty()));
        converting.run(
                () -> Conversion.of(wanted, before.format(), before.charset(), before.content(), 0, Disclosure.NONE),
                result -> {
                    if (result instanceof Conversion.Rejected(ConversionFailure failure)) {
                        fail(failure);
                    } else if (now().isEditable() && before.content().equals(content.get())) {
                        showReformatted(((Conversion.Text) result).text());
                    }
                });
    }

    /** Gives every line this ending, as one undoable edit. Does nothing unless the value is edited as text. */
    void changeLineEndings(LineEndings wanted) {
        finishPending();
        if (!now().isEditedAsText()) {
            return;
        }
        if (now().display() == Display.EXPANDED) {
            // The lines on the screen are not the stored ones.
            handle(new ValueInput.TextNeeded(Display.AS_IS));
        }
        buffer().change(wanted.applyTo(buffer().text()));
    }

    /** The new layout is stored as it is shown. Escapes that were readable stay so. */
    private void showReformatted(String reformatted) {
        if (now().display().isExpansion() && layout.hasEscapes()) {
            showExpansion(layout.unescape(content.get()));
            buffer().change(JsonEscapes.readable(reformatted));
        } else {
            handle(new ValueInput.TextNeeded(Display.AS_IS));
            buffer().change(reformatted);
        }
    }

    private void convert(Display wanted, Charset charset) {
        layout.cancelExpanding();
        if (wanted.encoding().isPresent()) {
            // Convert synchronously, so that the user cannot type before the encoded text appears.
            converting.cancel();
            showText(wanted, charset, wanted.encoding().get().encode(value.get()), Spans.none());
            return;
        }
        EncodedText own = wanted.isReformatted() ? EncodedText.of(Bytes.of(ownCharacters())) : content.get();
        EncodedText source = decryption
                .plaintext()
                .filter(_ -> wanted == Display.OBJECT)
                .map(EncodedText::of)
                .orElse(own);
        Format format = now().format();
        long revision = now().value().modRevision();
        Disclosure disclosure = now().wishes().disclosure();
        converting.run(() -> Conversion.of(wanted, format, charset, source, revision, disclosure), result -> {
            switch (result) {
                case Conversion.Text done -> showText(wanted, charset, done.text(), done.colours());
                case Conversion.Rejected(ConversionFailure failure) -> handle(new ValueInput.Rejected(wanted, failure));
            }
        });
    }

    void fail(ConversionFailure failure) {
        handle(new ValueInput.Reported(Optional.of(failure)));
    }

    private void blank() {
        text.blank();
        colours.set(Spans.none());
        marks.set(Marks.NONE);
    }

    private void showText(Display display, Charset charset, String shown, Spans parts) {
        handle(new ValueInput.Shown(display, charset));
        text.show(key(), display, shown, layout.isDraft(value.get()));
        colours.set(parts);
        marks.set(Marks.NONE);
    }

    private void edited(String typed) {
        String stored = layout.typed(typed, now().display());
        now().display()
                .encoding()
                .map(encoding -> encoding.decode(typed).map(bytes -> charsets.read(key(), bytes, false)))
                .orElseGet(() ->
                        Optional.of(EncodedText.encode(stored, content.get().charset())))
                .ifPresentOrElse(this::setTyped, () -> handle(new ValueInput.Typed(Optional.empty())));
        layout.compactLater(DEBOUNCE, typed, content.get().charset(), this::setTyped);
        analyse(DEBOUNCE);
    }

    private void setTyped(EncodedText typed) {
        charsets.edited(key(), typed);
        decryption.clear();
        handle(new ValueInput.Typed(Optional.of(typed)));
        if (isEncrypted() && typed.equals(content.get())) {
            decryption.start(key(), typed.bytes(), () -> analyse(DEBOUNCE));
        }
    }

    /**
     * Detects the format, highlights and validates. For a large or typed text, the previous format applies until that
     * finishes in the background.
     */
    private void analyse(Duration delay) {
        analysing.cancel();
        if (layout.isExpanding()) {
            return;
        }
        ValueState now = now();
        EncodedText shown = now.content();
        String checked = now.display().isText() ? buffer().text() : shown.text();
        boolean isSmall = shown.bytes().size() <= MAX_SYNC_HIGHLIGHT_BYTES;
        if (isSmall && delay.isZero()) {
            analysed(Analysis.of(now, checked));
            return;
        }
        if (isSmall && now.display().isText()) {
            colours.set(Colours.of(now.format(), checked));
        }
        analysing.run(delay, () -> Analysis.of(now, checked), this::analysed);
    }

    private void analysed(Analysis analysis) {
        Facts found = analysis.facts();
        Facts facts = new Facts(found.detected(), found.isBase64(), decryption.kind(found.bytes()), found.expansion());
        handle(new ValueInput.Analysed(facts, analysis.check()));
        if (now().display().isText()) {
            colours.set(analysis.colours());
            marks.set(analysis.marks());
        }
    }
}
