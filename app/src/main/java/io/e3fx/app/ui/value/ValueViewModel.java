package io.e3fx.app.ui.value;

import io.e3fx.app.format.Base64Content;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.HexDump;
import io.e3fx.app.format.kubernetes.Disclosure;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.nio.charset.Charset;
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
    private final ReadOnlyObjectWrapper<Bytes> value = new ReadOnlyObjectWrapper<>(Bytes.EMPTY);
    private final ReadOnlyObjectWrapper<ValueState> state = new ReadOnlyObjectWrapper<>(ValueState.initial());
    private final ReadOnlyObjectWrapper<Spans> colours = new ReadOnlyObjectWrapper<>(Spans.none());
    private final ReadOnlyBooleanWrapper invalidInput = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Disclosure> disclosure = new ReadOnlyObjectWrapper<>(Disclosure.NONE);
    private final Latest analysing;
    private final Latest converting;
    private final Subscription typing;
    private TreePath key = TreePath.ROOT;
    private long modRevision;

    /** The value format that {@code analyse} detected most recently. */
    private Format lastDetected = Format.PLAIN;

    private boolean isShowing;
    private boolean mayType;

    ValueViewModel(ValueContext context) {
        choices = context.choices();
        analysing = new Latest(context.background());
        converting = new Latest(context.background());
        typing = buffer.stateProperty().subscribe((before, now) -> edited(before, now));
    }

    /** The displayed text, which the user edits. */
    TextBuffer buffer() {
        return buffer;
    }

    /** The underlying value, regardless of the display mode. */
    ReadOnlyObjectProperty<Bytes> valueProperty() {
        return value.getReadOnlyProperty();
    }

    /**
     * Whether the typed text cannot be decoded to bytes. While this is true, {@code valueProperty} keeps the last valid
     * value.
     */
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
        if (state.get().display() == Display.OBJECT) {
            convert(Display.OBJECT, state.get().charset());
        }
    }

    /** Shows a value whose revision is not known. */
    void show(TreePath newKey, Bytes newValue) {
        show(newKey, newValue, 0);
    }

    /** Shows a key's value. The display mode is retained if the key and the kind of value are unchanged. */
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
        converting.cancel();
        key = newKey;
        value.set(newValue);
        if (!isSameKey) {
            lastDetected = Format.PLAIN;
            disclosure.set(new Disclosure(disclosure.get().managedFields(), false));
        }
        ByteKind kind = ByteKind.of(newValue);
        Display natural = Display.of(kind, mayType);
        ValueState now = state.get().withFailure(Optional.empty()).withCheck(Optional.empty());
        boolean isChanged = !isSameKey || kind != now.facts().bytes();
        ValueState known = isSameKey ? now : now.selected(choices.format(newKey));
        state.set(
                isChanged
                        ? known.withDisplay(natural, now.charset())
                                .withFacts(new Facts(guessFormat(newValue, kind), false, kind))
                        : known);
        if (isChanged && natural != Display.AS_IS) {
            showText("", Spans.none(), false);
        }
        if (state.get().display() == Display.AS_IS) {
            showText(newValue.text(), Spans.none(), isSameKey);
        } else {
            convert(state.get().display(), state.get().charset());
        }
        analyse(Duration.ZERO);
        updateEditable();
    }

    /** Enables or disables editing. Enabling it switches to an editable display mode. */
    void setEditable(boolean isEditable) {
        boolean isChanged = isEditable != mayType;
        mayType = isEditable;
        ByteKind kind = state.get().facts().bytes();
        if (isChanged && (isEditable || kind != ByteKind.TEXT)) {
            Display natural = Display.of(kind, isEditable);
            if (natural == Display.OBJECT) {
                // Switch the display now, so that a Secret's raw bytes do not stay visible while it is being decoded.
                state.set(state.get().withDisplay(natural, state.get().charset()));
                showText("", Spans.none(), false);
            }
            showAs(natural);
        }
        updateEditable();
    }

    /**
     * Starts editing at the cursor. If the value is shown decoded, reports an error instead, because the cursor has no
     * corresponding position in the raw value.
     */
    void startTyping(Runnable edit) {
        Display display = state.get().display();
        Display editable = Display.of(state.get().facts().bytes(), true);
        TextBuffer.State shown = buffer.stateProperty().get();
        boolean isReformatted =
                editable == Display.AS_IS && (display == Display.FORMATTED || display == Display.MINIFIED);
        Optional<TextBuffer.State> place = isReformatted
                ? shown.mappedTo(value.get().text())
                : Optional.of(shown).filter(_ -> display == editable);
        if (place.isEmpty()) {
            fail(new ConversionFailure.ReadOnlyView());
            return;
        }
        edit.run();
        if (mayType) {
            showAs(editable);
            buffer.select(place.get().anchor(), place.get().caret());
        }
    }

    /** Overrides the format; empty restores automatic detection. */
    void selectFormat(Optional<Format> format) {
        choices.selectFormat(key, format);
        state.set(state.get().selected(format));
        analyse(Duration.ZERO);
        Display display = state.get().display();
        if (display == Display.FORMATTED || display == Display.MINIFIED) {
            convert(display, state.get().charset());
        }
    }

    /** Shows the base64-decoded value as text in this charset. */
    void decode(Charset charset) {
        convert(Display.DECODED, charset);
    }

    /** Switches the display mode without changing the value. */
    void showAs(Display wanted) {
        if (wanted != Display.AS_IS) {
            convert(wanted, state.get().charset());
            return;
        }
        converting.cancel();
        boolean isChanged = state.get().display() != Display.AS_IS;
        state.set(state.get().withDisplay(Display.AS_IS, state.get().charset()));
        if (isChanged) {
            showText(value.get().text(), Spans.none(), false);
            analyse(Duration.ZERO);
        }
        updateEditable();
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
        analysing.cancel();
        converting.cancel();
    }

    private void reformat(Display wanted) {
        if (!state.get().isEditable() || state.get().display() != Display.AS_IS) {
            showAs(state.get().display() == wanted ? Display.AS_IS : wanted);
            return;
        }
        Bytes text = value.get();
        Format format = state.get().format();
        Charset charset = state.get().charset();
        state.set(state.get().withFailure(Optional.empty()));
        converting.run(() -> Conversion.of(wanted, format, charset, text, 0, Disclosure.NONE), result -> {
            switch (result) {
                case Conversion.Text done -> {
                    if (state.get().isEditable() && text.equals(value.get())) {
                        buffer.change(done.text());
                    }
                }
                case Conversion.Rejected rejected -> fail(rejected.failure());
            }
        });
    }

    private void convert(Display wanted, Charset charset) {
        Bytes text = value.get();
        Format format = state.get().format();
        if (wanted.encoding().isPresent()) {
            // Convert synchronously, so that the user cannot type before the encoded text appears.
            converting.cancel();
            state.set(state.get().withDisplay(wanted, charset));
            showText(wanted.encoding().get().encode(text), Spans.none(), false);
            updateEditable();
            return;
        }
        long revision = modRevision;
        Disclosure disclosed = disclosure.get();
        converting.run(() -> Conversion.of(wanted, format, charset, text, revision, disclosed), result -> {
            switch (result) {
                case Conversion.Text done -> {
                    state.set(state.get().withDisplay(wanted, charset));
                    showText(done.text(), done.colours(), false);
                }
                case Conversion.Rejected rejected -> {
                    if (state.get().facts().bytes().isText()) {
                        showAs(Display.AS_IS);
                    } else {
                        state.set(state.get().withDisplay(Display.BYTES, charset));
                        showText(HexDump.of(text.toArray()), Spans.none(), false);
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

    private void showText(String text, Spans parts, boolean keepsCaret) {
        isShowing = true;
        int caret = keepsCaret ? buffer.stateProperty().get().caret() : 0;
        buffer.show(text);
        buffer.select(caret, caret);
        isShowing = false;
        invalidInput.set(false);
        colours.set(parts);
    }

    private void edited(TextBuffer.State before, TextBuffer.State now) {
        if (!isShowing && !before.text().equals(now.text())) {
            Optional<Bytes> typed = state.get()
                    .display()
                    .encoding()
                    .map(encoding -> encoding.decode(now.text()))
                    .orElseGet(() -> Optional.of(Bytes.of(now.text())));
            invalidInput.set(typed.isEmpty());
            state.set(state.get()
                    .withFailure(
                            typed.isEmpty() ? Optional.of(new ConversionFailure.InvalidInput()) : Optional.empty()));
            typed.ifPresent(value::set);
            analyse(DEBOUNCE);
        }
    }

    private static Format guessFormat(Bytes value, ByteKind kind) {
        return kind.isText() && value.size() <= MAX_SYNC_HIGHLIGHT_BYTES ? Format.guess(value.text()) : Format.PLAIN;
    }

    /**
     * Detects the format, highlights and validates in the background. The previous format applies until that finishes.
     */
    private void analyse(Duration delay) {
        Bytes shown = value.get();
        Optional<Format> selected = state.get().selected();
        Format before = lastDetected;
        if (shown.size() <= MAX_SYNC_HIGHLIGHT_BYTES && state.get().display() == Display.AS_IS) {
            colours.set(Colours.of(state.get().format(), shown.text()));
        }
        analysing.run(delay, () -> Analysis.of(shown, selected, before), this::analysed);
    }

    private void analysed(Analysis analyse) {
        lastDetected = analyse.facts().detected();
        state.set(state.get().withFacts(analyse.facts()).withCheck(Optional.of(analyse.check())));
        if (state.get().display() == Display.AS_IS) {
            colours.set(analyse.colours());
        }
    }

    private void updateEditable() {
        Display display = state.get().display();
        // Editing binary data as text would corrupt the bytes that are not valid UTF-8.
        boolean isLossless = display.encoding().isPresent() || value.get().isText();
        state.set(state.get().withEditable(mayType && display.isEditable() && isLossless));
    }

    private record Analysis(Facts facts, Spans colours, FormatCheck check) {
        static Analysis of(Bytes value, Optional<Format> selected, Format before) {
            ByteKind kind = ByteKind.of(value);
            String text = value.text();
            Format detected = kind.isText() ? Format.of(text, before) : Format.PLAIN;
            boolean isBase64 =
                    detected == Format.PLAIN && Base64Content.of(text).isPresent();
            Format format = selected.orElse(detected);
            return new Analysis(
                    new Facts(detected, isBase64, kind), Colours.of(format, text), Formats.check(format, text));
        }
    }
}
