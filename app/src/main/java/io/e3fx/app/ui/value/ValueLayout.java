package io.e3fx.app.ui.value;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.ui.Background;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/** Makes JSON readable for editing, and gives typed text its stored layout again. Confined to the FX thread. */
final class ValueLayout {

    private final Deferred expanding;
    private final Deferred compacting;
    private final ReadOnlyBooleanWrapper provisional = new ReadOnlyBooleanWrapper();
    private Bytes base = Bytes.EMPTY;
    private Optional<Expansion> stored = Optional.empty();
    private boolean mayDefer;

    ValueLayout(Background background) {
        expanding = new Deferred(background);
        compacting = new Deferred(background);
    }

    /** See {@link ValuePane#deferLayout}. */
    void allowDeferring() {
        mayDefer = true;
    }

    /** Sets the stored value before a draft of it is shown. It supplies the layout if the draft is not valid JSON. */
    void setBase(Bytes value) {
        base = value;
    }

    Bytes base() {
        return base;
    }

    boolean isDraft(Bytes value) {
        return !base.isEmpty() && !base.equals(value);
    }

    /** Whether the typed text still waits for its stored layout. */
    ReadOnlyBooleanProperty provisionalProperty() {
        return provisional.getReadOnlyProperty();
    }

    boolean mustExpandLater(EncodedText value) {
        return mayDefer && Expansion.isSlow(value, base);
    }

    Expansion expand(EncodedText value) {
        return use(Expansion.of(value, base));
    }

    /** Like {@link #expand}, but the whitespace is shown and stored as it is. */
    Expansion unescape(EncodedText value) {
        return use(new Expansion(JsonEscapes.readable(value.text()), Optional.empty(), JsonEscapes.of(value.text())));
    }

    void expandLater(EncodedText value, Consumer<Expansion> done) {
        Bytes draftBase = base;
        expanding.run(Duration.ZERO, () -> Expansion.of(value, draftBase), expansion -> done.accept(use(expansion)));
    }

    private Expansion use(Expansion expansion) {
        stored = Optional.of(expansion);
        return expansion;
    }

    /** Whether the latest expansion shows escapes as characters. */
    boolean hasEscapes() {
        return stored.flatMap(Expansion::escapes).isPresent();
    }

    boolean isExpanding() {
        return expanding.isPending();
    }

    void finishExpanding() {
        expanding.finish();
    }

    void cancelExpanding() {
        expanding.cancel();
    }

    /** Returns the text to store. A large one is returned as typed, and is provisional until {@link #compactLater}. */
    String typed(String text, Display display) {
        compacting.cancel();
        boolean isExpanded = display.isExpansion();
        boolean isDeferred = isExpanded && mayDefer && text.length() > Expansion.MAX_SYNC_CHARS;
        provisional.set(isDeferred);
        return isExpanded && !isDeferred ? stored.orElseThrow().store(text) : text;
    }

    /** Does nothing unless the text is still provisional: a listener may have rejected the edit. */
    void compactLater(Duration delay, String text, Charset charset, Consumer<EncodedText> done) {
        if (!provisional.get()) {
            return;
        }
        Expansion wanted = stored.orElseThrow();
        compacting.run(delay, () -> EncodedText.encode(wanted.store(text), charset), compact -> {
            done.accept(compact);
            markFinal();
        });
    }

    /** Gives the typed text its stored layout now, if that is still pending. */
    void finishTyping() {
        compacting.finish();
    }

    /** Call this once the provisional text has been replaced. */
    void markFinal() {
        provisional.set(false);
    }

    void cancel() {
        expanding.cancel();
        compacting.cancel();
    }
}
