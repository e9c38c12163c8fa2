package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.tree.TreePath;

/** The v2 API's rules for names. */
public final class V2Names {
    public static final Bytes HIDDEN_PREFIX = Bytes.of("_");

    private V2Names() {}

    /** Whether v2 stores the key under exactly this name, which must be an absolute, normalized path in UTF-8. */
    public static boolean isValid(TreePath key) {
        String path = key.bytes().text() + "/";
        return key.bytes().isText()
                && path.startsWith("/")
                && !path.contains("//")
                && !path.contains("/./")
                && !path.contains("/../");
    }

    /** Whether listings omit the key, because its name begins with an underscore. */
    public static boolean isHidden(TreePath key) {
        return key.name().startsWith(HIDDEN_PREFIX);
    }

    /** Whether the key or a directory above it is hidden. */
    public static boolean isInHidden(TreePath key) {
        return isHidden(key) || key.ancestors().stream().anyMatch(V2Names::isHidden);
    }

    /**
     * Returns the tree path of a v2 key. A v2 key has only one path, because the separator is always a slash and no
     * directory can have the same name.
     */
    public static TreePath path(Key key) {
        return TreePath.of(key.bytes(), TreePath.SLASH);
    }

    /** Returns the directory whose contents are exactly this range. */
    static TreePath directory(KeyRange range) {
        TreePath directory = TreePath.ofPrefix(range.from());
        if (!directory.range().equals(range)) {
            throw new IllegalArgumentException("the v2 API cannot read the range " + range);
        }
        return directory;
    }
}
