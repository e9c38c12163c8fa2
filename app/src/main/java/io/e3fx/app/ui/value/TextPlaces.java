package io.e3fx.app.ui.value;

import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.client.tree.TreePath;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/** The places of the values that are not shown, so that returning to one continues there. Confined to the FX thread. */
final class TextPlaces {

    /** The total size of the texts and their undo histories. Beyond it, the least recently shown ones are forgotten. */
    static final long MAX_CHARACTERS = 16_000_000;

    /** Enough for every tab to have been shown in a few views. */
    static final int MAX_PLACES = 100;

    private record Id(TreePath key, Display display) {}

    private final SequencedMap<Id, TextBuffer.Place> places = new LinkedHashMap<>();

    void put(TreePath key, Display display, TextBuffer.Place place) {
        places.putLast(new Id(key, display), place);
        long characters =
                places.values().stream().mapToLong(TextBuffer.Place::characters).sum();
        while (characters > MAX_CHARACTERS || places.size() > MAX_PLACES) {
            characters -=
                    Objects.requireNonNull(places.pollFirstEntry()).getValue().characters();
        }
    }

    Optional<TextBuffer.Place> take(TreePath key, Display display) {
        return Optional.ofNullable(places.remove(new Id(key, display)));
    }
}
