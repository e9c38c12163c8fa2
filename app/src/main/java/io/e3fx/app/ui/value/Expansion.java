package io.e3fx.app.ui.value;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonLayout;
import io.e3fx.app.format.JsonNode;
import io.e3fx.client.Bytes;
import java.util.Optional;

/** The text in which a value is edited, and the layout in which it is stored if it is one-line JSON. Immutable. */
record Expansion(String text, Optional<JsonLayout> layout) {

    /** Text up to this length is laid out synchronously, which takes less than a frame and avoids flicker. */
    static final int MAX_SYNC_CHARS = 32_000;

    static Expansion none(EncodedText value) {
        return new Expansion(value.text(), Optional.empty());
    }

    /** A draft that is not valid JSON is kept as it was typed, and takes the layout of its base once it is valid. */
    static Expansion of(EncodedText value, Bytes base) {
        Optional<JsonLayout> own = JsonLayout.of(value.text());
        if (own.isPresent()) {
            return new Expansion(own.get().formatted(), own);
        }
        return new Expansion(
                value.text(),
                oneLineBase(value, base)
                        .filter(_ -> JsonNode.parse(value.text()).isEmpty())
                        .flatMap(JsonLayout::of));
    }

    /** Whether {@link #of} would parse a large value. */
    static boolean isSlow(EncodedText value, Bytes base) {
        return value.text().length() > MAX_SYNC_CHARS
                && (JsonLayout.isCandidate(value.text())
                        || oneLineBase(value, base).isPresent());
    }

    private static Optional<String> oneLineBase(EncodedText draft, Bytes base) {
        if (base.equals(draft.bytes())) {
            return Optional.empty();
        }
        return EncodedText.decode(base, draft.charset()).map(EncodedText::text).filter(JsonLayout::isCandidate);
    }

    Display display() {
        return layout.isPresent() ? Display.EXPANDED : Display.AS_IS;
    }
}
