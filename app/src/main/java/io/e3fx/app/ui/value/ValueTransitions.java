package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.ui.value.KeyViews.View;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.app.ui.value.ValueState.Status;
import io.e3fx.app.ui.value.ValueState.Value;
import io.e3fx.app.ui.value.ValueState.Wishes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
import io.e3fx.keyspace.syntax.Format;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/** Decides how a value is displayed after each input, and what must be computed for that. Pure. */
final class ValueTransitions {

    /** The next state, and the work that it needs, in order. */
    record Step(ValueState state, List<Effect> effects) {

        Step(ValueState state, Effect... effects) {
            this(state, List.of(effects));
        }
    }

    sealed interface Effect {
        /** Empties the screen, because its text must not stay until the next is ready. */
        record Blank() implements Effect {}

        record Decrypt(boolean isOpening) implements Effect {}

        /** Shows the value's own text, with JSON formatted if the user prefers that. */
        record ShowPreferredText() implements Effect {}

        /** Shows the value in this mode. */
        record Show(Display display, Charset charset) implements Effect {}

        record Analyse() implements Effect {}
    }

    private static final Effect BLANK = new Effect.Blank();
    private static final Effect ANALYSE = new Effect.Analyse();
    private static final Effect PREFERRED_TEXT = new Effect.ShowPreferredText();

    private ValueTransitions() {}

    static Step next(ValueState now, ValueInput input) {
        return switch (input) {
            case ValueInput.Opened opened -> opened(now, opened);
            case ValueInput.Replaced(Value value) -> loaded(now.with(value), /* isOpening= */ false);
            case ValueInput.Relabelled(Value value) -> relabelled(now, value);
            case ValueInput.Decrypted(ByteKind kind, boolean isOpening) -> presented(now, kind, isOpening);
            case ValueInput.EditingSet(boolean mayType) -> editingSet(now.withMayType(mayType));
            case ValueInput.Typed(Optional<EncodedText> content) -> new Step(typed(now, content));
            case ValueInput.FormatSelected selected -> formatSelected(now, selected);
            case ValueInput.ViewSelected(Display display, Charset charset) -> viewSelected(now, display, charset);
            case ValueInput.TextNeeded(Display display) -> ownText(now, display);
            case ValueInput.Disclosed(Disclosure disclosure) ->
                objectChanged(now.with(new Wishes(now.selected(), now.wishes().view(), disclosure)));
            case ValueInput.Expanding(Display display) ->
                new Step(now.withDisplay(display, now.charset()).with(Status.WAITING));
            case ValueInput.Shown(Display display, Charset charset) ->
                new Step(now.withDisplay(display, charset).with(Status.CURRENT));
            case ValueInput.Rejected rejected -> rejected(now, rejected);
            case ValueInput.Reported(Optional<ConversionFailure> failure) -> new Step(now.withFailure(failure));
            case ValueInput.Analysed analysed -> new Step(now.with(analysed.facts(), Optional.of(analysed.check())));
        };
    }

    private static Step opened(ValueState now, ValueInput.Opened opened) {
        Disclosure masked = new Disclosure(now.wishes().disclosure().managedFields(), false);
        Wishes wishes = new Wishes(opened.format(), opened.view(), masked);
        return loaded(now.with(opened.value()).with(wishes), /* isOpening= */ true);
    }

    private static Step loaded(ValueState now, boolean isOpening) {
        if (EncryptedValue.of(now.content().bytes()).isEmpty()) {
            return presented(now, now.content().kind(), isOpening);
        }
        ValueState waiting = now.with(Status.WAITING).withFailure(Optional.empty());
        Effect decrypt = new Effect.Decrypt(isOpening);
        if (!isOpening) {
            return new Step(waiting, decrypt);
        }
        return new Step(
                waiting.withDisplay(Display.AS_IS, now.charset()).with(Facts.NONE, Optional.empty()), BLANK, decrypt);
    }

    /** Another value of the same key and kind stays in its mode, unless it can return to the selected one. */
    private static Step presented(ValueState before, ByteKind kind, boolean isOpening) {
        ValueState now =
                before.with(Status.CURRENT).withFailure(Optional.empty()).with(before.facts(), Optional.empty());
        Optional<View> view = now.view(kind, now.mayType());
        Display natural = now.naturalDisplay(kind, now.mayType());
        boolean returnsToView = view.isPresent() && !natural.isText() && natural != now.display();
        if (!isOpening && kind == now.facts().bytes() && !returnsToView) {
            return new Step(now, show(now), ANALYSE);
        }
        Format format = natural.isReformatted() ? view.orElseThrow().format() : formatUntilAnalysed(now);
        // Text gets its mode when it is shown. Passing through another one would lay out the bars for each key.
        Display first = natural.isText() && now.display().isText() ? now.display() : natural;
        ValueState next = now.withDisplay(first, view.map(View::charset).orElse(now.charset()))
                .with(new Facts(format, false, kind, Display.AS_IS), Optional.empty());
        return natural.isText() ? new Step(next, PREFERRED_TEXT, ANALYSE) : new Step(next, BLANK, show(next), ANALYSE);
    }

    private static Effect show(ValueState now) {
        return now.display().isText() ? PREFERRED_TEXT : new Effect.Show(now.display(), now.charset());
    }

    /** A small value is analysed in the same frame, and another label in between would lay out the bars again. */
    private static Format formatUntilAnalysed(ValueState now) {
        boolean isSmall = now.content().bytes().size() <= ValueViewModel.MAX_SYNC_HIGHLIGHT_BYTES;
        return isSmall ? now.facts().detected() : Format.PLAIN;
    }

    /** An edit needs an editable mode, and its end returns to the selected one. */
    private static Step editingSet(ValueState before) {
        // The user types on in a reformatted view, which must not become read-only again with each save.
        ValueState now =
                before.mayType() && before.display().isReformatted() ? before.withView(Optional.empty()) : before;
        ByteKind kind = now.facts().bytes();
        Optional<View> view = now.view(kind, now.mayType());
        if (!now.mayType() && kind == ByteKind.TEXT && view.isEmpty()) {
            return new Step(now);
        }
        Display natural = now.naturalDisplay(kind, now.mayType());
        if (natural.isText()) {
            return preferredText(now);
        }
        now = now.withFailure(Optional.empty());
        if (natural.isEditable()) {
            return new Step(now, new Effect.Show(natural, now.charset()));
        }
        if (natural.isReformatted()) {
            // The format of a large value is not detected yet.
            now = now.with(new Facts(view.orElseThrow().format(), false, kind, Display.AS_IS), now.check());
        }
        // A Secret's raw bytes must not stay visible while it is being decoded.
        now = now.withDisplay(natural, view.map(View::charset).orElse(now.charset()));
        return new Step(now.with(Status.CURRENT), BLANK, show(now));
    }

    private static Step preferredText(ValueState now) {
        if (now.display().isText()) {
            return new Step(now);
        }
        return new Step(now.withFailure(Optional.empty()), PREFERRED_TEXT, ANALYSE);
    }

    private static ValueState typed(ValueState now, Optional<EncodedText> content) {
        if (content.isEmpty()) {
            return now.with(Status.INVALID).withFailure(Optional.of(new ConversionFailure.InvalidInput()));
        }
        return now.with(now.value().with(content.get())).with(Status.CURRENT).withFailure(Optional.empty());
    }

    private static Step formatSelected(ValueState before, ValueInput.FormatSelected selected) {
        Wishes wishes = new Wishes(
                selected.format(), before.wishes().view(), before.wishes().disclosure());
        ValueState now =
                before.with(wishes).with(before.facts(), Optional.empty()).withFailure(Optional.empty());
        if (now.display().isReformatted()) {
            return new Step(selecting(now, now.display(), now.charset()), ANALYSE, show(now));
        }
        boolean expands = selected.formatsJson() && selected.format().orElse(Format.JSON) == Format.JSON;
        if (now.display().isText() && now.display().isExpansion() != expands) {
            return ownText(now, expands ? Display.EXPANDED : Display.AS_IS);
        }
        return new Step(now, ANALYSE);
    }

    private static Step viewSelected(ValueState before, Display display, Charset charset) {
        ValueState now = selecting(before, display, charset).withFailure(Optional.empty());
        return display.isText() ? ownText(now, display) : new Step(now, new Effect.Show(display, charset));
    }

    private static ValueState selecting(ValueState now, Display display, Charset charset) {
        ByteKind kind = now.facts().bytes();
        if (display.isText() && kind == ByteKind.TEXT) {
            return now.withView(Optional.empty());
        }
        return now.withView(
                Optional.of(new View(display.isText() ? Display.AS_IS : display, charset, kind, now.format())));
    }

    private static Step ownText(ValueState before, Display wanted) {
        ValueState now = before.withFailure(Optional.empty());
        if (now.display().isText() && now.display().isExpansion() == wanted.isExpansion()) {
            return new Step(now);
        }
        return new Step(now, new Effect.Show(wanted, now.charset()), ANALYSE);
    }

    private static Step relabelled(ValueState before, Value value) {
        boolean keepsStored = value.stored().equals(before.value().stored());
        boolean keepsFormat = keepsStored && value.name().equals(before.value().name());
        if (keepsFormat || !before.display().isText()) {
            return objectChanged(before.with(value));
        }
        if (keepsStored && before.keyFormat().ofExtension().isEmpty()) {
            return new Step(before.with(value), ANALYSE);
        }
        // A format that came from the previous name or stored value was not typed.
        return new Step(before.with(value).with(before.facts(), Optional.empty()), ANALYSE);
    }

    private static Step objectChanged(ValueState now) {
        return now.display() == Display.OBJECT ? new Step(now, show(now)) : new Step(now);
    }

    /** A view that has worked stays selected, because the next value may fit it again. */
    private static Step rejected(ValueState before, ValueInput.Rejected rejected) {
        boolean wasNeverShown = before.display() != rejected.display();
        ValueState now = wasNeverShown ? before.withView(Optional.empty()) : before;
        Step fallback = now.facts().bytes().isText()
                ? preferredText(now)
                : new Step(now, new Effect.Show(Display.BYTES, now.charset()));
        return new Step(fallback.state().withFailure(Optional.of(rejected.failure())), fallback.effects());
    }
}
