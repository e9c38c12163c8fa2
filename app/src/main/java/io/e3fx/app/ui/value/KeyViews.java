package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The display modes that the user has selected for the open keys of one pane. Confined to the FX thread. */
public final class KeyViews {

    /**
     * A selected display mode.
     *
     * @param charset the charset for decoded bytes
     * @param kind the kind of value for which it was selected
     * @param format the value's format at that time
     */
    record View(Display display, Charset charset, ByteKind kind, Format format) {

        boolean canShow(ByteKind value) {
            return switch (display) {
                case BYTES, HEX, BASE64 -> true;
                case AS_IS,
                        EXPANDED,
                        UNESCAPED,
                        FORMATTED,
                        MINIFIED,
                        DECODED,
                        DECODED_BYTES,
                        UNPACKED,
                        OBJECT,
                        PROTOBUF -> value == kind;
            };
        }

        boolean canEdit() {
            return display.isText() ? kind.isText() : display.isEditable();
        }
    }

    private final Map<TreePath, View> selected = new HashMap<>();

    /** Forgets the views of all other keys. */
    public void retain(Set<TreePath> open) {
        selected.keySet().retainAll(open);
    }

    void set(TreePath key, Optional<View> view) {
        selected.compute(key, (_, _) -> view.orElse(null));
    }

    Optional<View> get(TreePath key) {
        return Optional.ofNullable(selected.get(key));
    }
}
