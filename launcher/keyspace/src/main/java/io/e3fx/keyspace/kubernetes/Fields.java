package io.e3fx.keyspace.kubernetes;

import io.e3fx.kubernetes.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A view of one map in a decoded object, in which a missing or mistyped field reads as empty. Changes go to the map. */
final class Fields {
    private final Map<Object, Object> map;

    @SuppressWarnings("unchecked") // The decoders build maps with these type arguments.
    Fields(@Nullable Object node) {
        map = node instanceof Map<?, ?> found ? (Map<Object, Object>) found : new LinkedHashMap<>();
    }

    Map<Object, Object> map() {
        return map;
    }

    Fields at(String... path) {
        Fields found = this;
        for (String name : path) {
            found = new Fields(found.map.get(name));
        }
        return found;
    }

    List<Fields> list(String name) {
        return map.get(name) instanceof List<?> list
                ? list.stream().map(Fields::new).toList()
                : List.of();
    }

    /** A string, number or boolean as text. */
    String text(String name) {
        return switch (map.get(name)) {
            case String text -> text;
            case YamlWriter.Literal(String text) -> text;
            case Boolean flag -> flag.toString();
            case Number number -> number.toString();
            case null, default -> "";
        };
    }

    boolean isTrue(String name) {
        return text(name).equals("true");
    }

    boolean has(String name) {
        return map.containsKey(name);
    }

    /** Returns whether any of the fields existed. */
    boolean remove(String... names) {
        return map.keySet().removeAll(Set.of(names));
    }

    /** Moves a field to another map, if it exists. */
    void move(String name, Fields target, String newName) {
        Object value = map.remove(name);
        if (value != null) {
            target.map.put(newName, value);
        }
    }
}
