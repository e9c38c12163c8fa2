package io.e3fx.node.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Builds the paths of v2 keys for tests. */
public final class KeyPaths {
    private KeyPaths() {}

    public static KeyPath of(String text) {
        return KeyPath.parse(text.getBytes(UTF_8));
    }

    static KeyPath parent(KeyPath path) {
        return path.first(path.names().size() - 1);
    }
}
