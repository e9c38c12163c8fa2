package io.e3fx.app.format;

/** Names a place in a JSON value, as in {@code upstream.nodes["10.2.0.1:80"]} or {@code methods[1]}. Stateless. */
public final class FieldPath {

    private FieldPath() {}

    /** Returns the path of a container's child. The root's path is empty. */
    public static String of(String path, JsonNode container, int index) {
        if (container.isArray()) {
            return path + "[" + index + "]";
        }
        String name = container.children().get(index).name();
        if (!isPlain(name)) {
            return path + "[" + Excerpts.quoted(name) + "]";
        }
        return path.isEmpty() ? name : path + "." + name;
    }

    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (!Character.isLetterOrDigit(name.charAt(i)) && "_$@-".indexOf(name.charAt(i)) < 0) {
                return false;
            }
        }
        return !name.isEmpty();
    }
}
