package io.e3fx.app.value;

import io.e3fx.app.formats.Base64Content;
import io.e3fx.app.formats.ByteKind;
import io.e3fx.app.formats.HexDump;
import io.e3fx.app.fx.Latest;
import io.e3fx.app.kubernetes.Disclosure;
import io.e3fx.app.text.Spans;
import io.e3fx.app.text.TextBuffer;
import io.e3fx.app.value.ValueState.Facts;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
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
 * Only typing, and reformatting while editable, modify the value. Confined to the FX thread.
 */
final class ValueViewModel implements AutoCloseable {

    /** The debounce delay before an edited value is analysed. */
    private static final Duration QUIET = Duration.ofMillis(150);

    /** Values up to this length are highlighted synchronously, which takes less than a frame and avoids flicker. */
    static final int LITTLE = 8_000;

    private final ValueChoices choices;
    private final TextBuffer buffer = new TextBuffer();
    private final ReadOnlyObjectWrapper<Bytes> value = new ReadOnlyObjectWrapper<>(Bytes.EMPTY);
    private final ReadOnlyObjectWrapper<ValueState> state = new ReadOnlyObjectWrapper<>(ValueState.initial());
    private final ReadOnlyObjectWrapper<Spans> colours = new ReadOnlyObjectWrapper<>(Spans.none());
    private final ReadOnlyBooleanWrapper broken = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Disclosure> disclosure = new ReadOnlyObjectWrapper<>(Disclosure.NONE);
    private final Latest looking;
    private final Latest converting;
    private final Subscription typing;
    private Key key = Key.ROOT;
    private long modRevision;

    /** The format that the last analysis detected. */
    private Format told = Format.PLAIN;

    private boolean isShowing;
    private boolean mayType;

    ValueViewModel(ValueContext context) {
        choices = context.choices();
        looking = new Latest(context.background());
        converting = new Latest(context.background());
        typing = buffer.stateProperty().subscribe((before, now) -> taken(before, now));
    }

    /** The displayed text, which the user edits. */
    TextBuffer buffer() {
        return buffer;
    }

    /** The underlying value, regardless of the display mode. */
    ReadOnlyObjectProperty<Bytes> valueProperty() {
        return value.getReadOnlyProperty();
    }

    /** Whether the typed text cannot be decoded. If so, the value is the last valid one. */
    ReadOnlyBooleanProperty brokenProperty() {
        return broken.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<ValueState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** The syntax highlighting of the displayed text. */
    ReadOnlyObjectProperty<Spans> coloursProperty() {
        return colours.getReadOnlyProperty();
    }

    /** Which hidden parts of a Kubernetes object are shown. */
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
    void show(Key newKey, Bytes newValue) {
        show(newKey, newValue, 0);
    }

    /** Shows a key's value. The display mode is retained if the key and the kind of value are unchanged. */
    void show(Key newKey, Bytes newValue, long newModRevision) {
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
            told = Format.PLAIN;
            disclosure.set(new Disclosure(disclosure.get().managedFields(), false));
        }
        ByteKind kind = ByteKind.of(newValue);
        Display natural = Display.of(kind, mayType);
        ValueState now = state.get().refused(Optional.empty()).checked(Optional.empty());
        boolean isOther = !isSameKey || kind != now.facts().bytes();
        ValueState known = isSameKey ? now : now.chosen(choices.format(newKey));
        state.set(
                isOther
                        ? known.shown(natural, now.charset())
                                .known(new Facts(atFirstSight(newValue, kind), false, kind))
                        : known);
        if (isOther && natural != Display.AS_IS) {
            showText("", Spans.none(), false);
        }
        if (state.get().display() == Display.AS_IS) {
            showText(newValue.text(), Spans.none(), isSameKey);
        } else {
            convert(state.get().display(), state.get().charset());
        }
        look(Duration.ZERO);
        updateEditable();
    }

    /** Enables or disables editing. Enabling it switches to an editable display mode. */
    void setEditable(boolean isEditable) {
        boolean isOther = isEditable != mayType;
        mayType = isEditable;
        ByteKind kind = state.get().facts().bytes();
        if (isOther && (isEditable || kind != ByteKind.TEXT)) {
            Display natural = Display.of(kind, isEditable);
            if (natural == Display.OBJECT) {
                // The stored form of a Secret must not stay on screen while it is decoded.
                state.set(state.get().shown(natural, state.get().charset()));
                showText("", Spans.none(), false);
            }
            showAs(natural);
        }
        updateEditable();
    }

    /** Overrides the format; empty restores automatic detection. */
    void choose(Optional<Format> format) {
        choices.choose(key, format);
        state.set(state.get().chosen(format));
        look(Duration.ZERO);
        Display display = state.get().display();
        if (display == Display.LAID_OUT || display == Display.MINIFIED) {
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
        boolean isOther = state.get().display() != Display.AS_IS;
        state.set(state.get().shown(Display.AS_IS, state.get().charset()));
        if (isOther) {
            showText(value.get().text(), Spans.none(), false);
            look(Duration.ZERO);
        }
        updateEditable();
    }

    /** Pretty-prints the value if it is editable, and otherwise only the displayed text. */
    void layOut() {
        reformat(Display.LAID_OUT);
    }

    /** Minifies the value if it is editable, and otherwise only the displayed text. */
    void minify() {
        reformat(Display.MINIFIED);
    }

    @Override
    public void close() {
        typing.unsubscribe();
        looking.cancel();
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
        state.set(state.get().refused(Optional.empty()));
        converting.run(() -> Conversion.of(wanted, format, charset, text, 0, Disclosure.NONE), result -> {
            switch (result) {
                case Conversion.Text done -> {
                    if (state.get().isEditable() && text.equals(value.get())) {
                        buffer.change(done.text());
                    }
                }
                case Conversion.Refused refused -> refuse(refused.failure());
            }
        });
    }

    private void convert(Display wanted, Charset charset) {
        Bytes text = value.get();
        Format format = state.get().format();
        if (wanted.spelling().isPresent()) {
            // Convert synchronously, so that the user cannot type before the encoded text appears.
            converting.cancel();
            state.set(state.get().shown(wanted, charset));
            showText(wanted.spelling().get().spell(text), Spans.none(), false);
            updateEditable();
            return;
        }
        long revision = modRevision;
        Disclosure disclosed = disclosure.get();
        converting.run(() -> Conversion.of(wanted, format, charset, text, revision, disclosed), result -> {
            switch (result) {
                case Conversion.Text done -> {
                    state.set(state.get().shown(wanted, charset));
                    showText(done.text(), done.colours(), false);
                }
                case Conversion.Refused refused -> {
                    if (state.get().facts().bytes().isText()) {
                        showAs(Display.AS_IS);
                    } else {
                        state.set(state.get().shown(Display.BYTES, charset));
                        showText(HexDump.of(text.toArray()), Spans.none(), false);
                    }
                    refuse(refused.failure());
                }
            }
            updateEditable();
        });
    }

    private void refuse(ConversionFailure failure) {
        state.set(state.get().refused(Optional.of(failure)));
    }

    private void showText(String text, Spans parts, boolean keepsPlace) {
        isShowing = true;
        int caret = keepsPlace ? buffer.stateProperty().get().caret() : 0;
        buffer.show(text);
        buffer.select(caret, caret);
        isShowing = false;
        broken.set(false);
        colours.set(parts);
    }

    private void taken(TextBuffer.State before, TextBuffer.State now) {
        if (!isShowing && !before.text().equals(now.text())) {
            Optional<Bytes> typed = state.get()
                    .display()
                    .spelling()
                    .map(spelling -> spelling.value(now.text()))
                    .orElseGet(() -> Optional.of(Bytes.of(now.text())));
            broken.set(typed.isEmpty());
            state.set(state.get()
                    .refused(typed.isEmpty() ? Optional.of(new ConversionFailure.NoBytes()) : Optional.empty()));
            typed.ifPresent(value::set);
            look(QUIET);
        }
    }

    private static Format atFirstSight(Bytes value, ByteKind kind) {
        return kind.isText() && value.size() <= LITTLE ? Format.atFirstSight(value.text()) : Format.PLAIN;
    }

    /**
     * Detects the format, highlights and validates in the background. The previous format applies until that finishes.
     */
    private void look(Duration quiet) {
        Bytes shown = value.get();
        Optional<Format> chosen = state.get().chosen();
        Format before = told;
        if (shown.size() <= LITTLE && state.get().display() == Display.AS_IS) {
            colours.set(Colours.of(state.get().format(), shown.text()));
        }
        looking.run(quiet, () -> Look.at(shown, chosen, before), this::looked);
    }

    private void looked(Look look) {
        told = look.facts().detected();
        state.set(state.get().known(look.facts()).checked(Optional.of(look.check())));
        if (state.get().display() == Display.AS_IS) {
            colours.set(look.colours());
        }
    }

    private void updateEditable() {
        Display display = state.get().display();
        // Typing into the text of binary data would replace its invalid bytes.
        boolean isLossless = display.spelling().isPresent() || value.get().isText();
        state.set(state.get().editable(mayType && display.isTyped() && isLossless));
    }

    /** The result of analysing a value. */
    private record Look(Facts facts, Spans colours, FormatCheck check) {
        static Look at(Bytes value, Optional<Format> chosen, Format before) {
            ByteKind kind = ByteKind.of(value);
            String text = value.text();
            Format detected = kind.isText() ? Format.of(text, before) : Format.PLAIN;
            boolean isBase64 =
                    detected == Format.PLAIN && Base64Content.of(text).isPresent();
            Format format = chosen.orElse(detected);
            return new Look(new Facts(detected, isBase64, kind), Colours.of(format, text), Formats.check(format, text));
        }
    }
}
