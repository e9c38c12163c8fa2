package io.e3fx.app.format;

import java.util.regex.Pattern;

/** Names a place in a JSON value, as in {@code upstream.nodes["10.2.0.1:80"]} or {@code methods[1]}. Stateless. */
public final class FieldPath {

    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_$@-]+");

    private FieldPath() {}

    /** Returns the path of a container's child. The root's path is empty. */
    public static String of(String path, JsonNode container, int index) {
        if (container.isArray()) {
            return path + "[" + index + "]";
        }
        String name = container.children().get(index).name();
        if (!PLAIN.matcher(name).matches()) {
            return path + "[" + Excerpts.quoted(name) + "]";
        }
        return path.isEmpty() ? name : path + "." + name;
    }
}
