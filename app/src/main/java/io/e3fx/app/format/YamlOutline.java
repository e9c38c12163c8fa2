package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The values of a YAML text and their lines. A list counts as one value. Immutable. */
public final class YamlOutline {

    /** A mapping that is nested more deeply counts as a list. */
    private static final int MAX_DEPTH = 100;

    /** The index of a document, and the mapping keys that lead to a value in it. */
    public record Place(int document, List<String> keys) {
        private Place below(String key) {
            List<String> longer = new ArrayList<>(keys);
            longer.add(key);
            return new Place(document, List.copyOf(longer));
        }
    }

    /**
     * A value on the lines {@code [from, to)}.
     *
     * @param data the content without layout and comments; empty for a mapping, whose values have their own places
     */
    public record Value(int from, int to, boolean isList, String data) {}

    private final Map<Place, Value> values = new LinkedHashMap<>();
    private int duplicateKeys;

    private YamlOutline() {}

    /** Reads the text up to its first syntax error, so most other formats have no values. May be slow. */
    public static YamlOutline of(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(text.length() + 1)
                .build();
        // Only a line feed ends a line of ValueLines.
        String lines = text.replace("\r", "");
        YamlOutline outline = new YamlOutline();
        try {
            Iterator<Event> events = new Parse(settings).parseString(lines).iterator();
            int document = 0;
            while (events.hasNext()) {
                if (events.next() instanceof CollectionStartEvent root) {
                    outline.read(new Place(document++, List.of()), root, events);
                }
            }
        } catch (YamlEngineException | IllegalArgumentException _) {
            // The values before the error are still known.
        }
        return outline;
    }

    public Set<Place> places() {
        return Collections.unmodifiableSet(values.keySet());
    }

    public Optional<Value> at(Place place) {
        return Optional.ofNullable(values.get(place));
    }

    public Optional<String> dataAt(Place place) {
        return at(place).map(Value::data);
    }

    /** Whether the text has this place or its parent. */
    public boolean canHold(Place place) {
        List<String> parentKeys =
                place.keys().subList(0, Math.max(0, place.keys().size() - 1));
        return values.containsKey(place) || values.containsKey(new Place(place.document(), parentKeys));
    }

    public int duplicateKeys() {
        return duplicateKeys;
    }

    private Value read(Place place, Event first, Iterator<Event> events) {
        boolean isMapping = first instanceof MappingStartEvent && place.keys().size() < MAX_DEPTH;
        Value value = isMapping ? mapping(place, first, events) : whole(first, events);
        if (values.put(place, value) != null) {
            duplicateKeys++;
        }
        return value;
    }

    private Value mapping(Place place, Event first, Iterator<Event> events) {
        int from = first.getStartMark().orElseThrow().getLine();
        int to = from + 1;
        for (Event key = events.next(); !(key instanceof CollectionEndEvent); key = events.next()) {
            String name = key instanceof ScalarEvent scalar
                    ? scalar.getValue()
                    : whole(key, events).data();
            to = read(place.below(name), events.next(), events).to();
        }
        return new Value(from, to, false, "");
    }

    private static Value whole(Event first, Iterator<Event> events) {
        int from = first.getStartMark().orElseThrow().getLine();
        int to = from + 1;
        StringBuilder data = new StringBuilder();
        int depth = 0;
        for (Event event = first; ; event = events.next()) {
            data.append(event).append('\n');
            if (event instanceof CollectionStartEvent) {
                depth++;
            } else if (event instanceof CollectionEndEvent) {
                depth--;
            }
            Mark end = event.getEndMark().orElseThrow();
            // The end of a block has no text, and is reported where the next value starts.
            if (end.getIndex() > event.getStartMark().orElseThrow().getIndex()) {
                to = end.getColumn() == 0 ? end.getLine() : end.getLine() + 1;
            }
            if (depth == 0) {
                return new Value(from, to, first instanceof CollectionStartEvent, data.toString());
            }
        }
    }
}
