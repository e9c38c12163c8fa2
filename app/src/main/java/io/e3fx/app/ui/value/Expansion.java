package io.e3fx.app.ui.value;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.JsonLayout;
import io.e3fx.app.format.JsonSettings;
import io.e3fx.client.Bytes;
import java.util.Optional;

/** The text in which a value is edited, and the layout and escapes with which it is stored if it is JSON. Immutable. */
record Expansion(String text, Optional<JsonLayout> layout, Optional<JsonEscapes> escapes) {

    /** Text up to this length is laid out synchronously, which takes less than a frame and avoids flicker. */
    static final int MAX_SYNC_CHARS = 32_000;

    static Expansion none(EncodedText value) {
        return new Expansion(value.text(), Optional.empty(), Optional.empty());
    }

    /** A draft that is not valid JSON is kept as it was typed, and takes the layout of its base once it is valid. */
    static Expansion of(EncodedText value, Bytes base) {
        Optional<JsonLayout> own = JsonLayout.of(value.text());
        Optional<String> before = baseText(value, base);
        Optional<JsonLayout> layout = own.or(() -> before.filter(JsonLayout::isCandidate)
                .filter(_ -> JsonSettings.parse(value.text()).isEmpty())
                .flatMap(JsonLayout::of));
        String spelled = own.map(JsonLayout::formatted).orElse(value.text());
        String text = JsonEscapes.readable(spelled);
        // The base still has the escapes of a line that the draft has broken or emptied.
        Optional<JsonEscapes> escapes = before.flatMap(JsonEscapes::of)
                .filter(old -> old.store(text).equals(spelled))
                .or(() -> JsonEscapes.of(spelled));
        return new Expansion(text, layout, escapes);
    }

    /** Returns what to store for an edited {@link #text}. */
    String store(String edited) {
        String spelled = escapes.map(stored -> stored.store(edited)).orElse(edited);
        return layout.map(stored -> stored.store(spelled)).orElse(spelled);
    }

    /** Whether {@link #of} would parse a large value. */
    static boolean isSlow(EncodedText value, Bytes base) {
        return value.text().length() > MAX_SYNC_CHARS
                && (isCandidate(value.text())
                        || baseText(value, base).filter(Expansion::isCandidate).isPresent());
    }

    private static boolean isCandidate(String text) {
        return JsonLayout.isCandidate(text) || JsonEscapes.isCandidate(text);
    }

    private static Optional<String> baseText(EncodedText draft, Bytes base) {
        if (base.equals(draft.bytes())) {
            return Optional.empty();
        }
        return EncodedText.decode(base, draft.charset()).map(EncodedText::text);
    }

    Display display() {
        if (layout.isPresent()) {
            return Display.EXPANDED;
        }
        return escapes.isPresent() ? Display.UNESCAPED : Display.AS_IS;
    }
}
