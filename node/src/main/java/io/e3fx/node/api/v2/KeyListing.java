package io.e3fx.node.api.v2;

import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.TreeNode;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;

/**
 * The response to a read, rendered incrementally from the immutable tree, so that a listing of any size and depth needs
 * little memory and no recursion. Children are sorted bytewise by name. Confined to one thread at a time.
 */
final class KeyListing implements Document {
    private static final byte[] START = KeyJson.ascii("{\"action\":\"get\",\"node\":{");
    private static final byte[] KEY = KeyJson.ascii("\"key\":\"");
    private static final byte[] VALUE = KeyJson.ascii(",\"value\":");
    private static final byte[] ROOT_DIRECTORY = KeyJson.ascii("\"dir\":true");
    private static final byte[] DIRECTORY = KeyJson.ascii(",\"dir\":true");
    private static final byte[] NODES = KeyJson.ascii(",\"nodes\":[{");
    private static final byte[] SIBLING = KeyJson.ascii(",{");
    private static final byte[] END = KeyJson.ascii("}\n");

    private final KeyPath top;
    private final TreeNode node;
    private final boolean recursive;
    private final Instant now;

    /** The escaped text of the current key. */
    private final JsonBytes keyText = new JsonBytes(64);

    private final Deque<Open> open = new ArrayDeque<>();
    private boolean started;

    /** A directory whose JSON has been started but not yet closed. */
    private static final class Open {
        private final TreeNode.Directory directory;
        private final Iterator<Map.Entry<Bytes, TreeNode>> children;
        private final int keyLength;
        private boolean hasNodes;

        Open(TreeNode.Directory directory, int keyLength) {
            this.directory = directory;
            this.children = directory.children().entrySet().iterator();
            this.keyLength = keyLength;
        }
    }

    /** Creates a listing of {@code node}, whose key is {@code top}. Remaining TTLs are relative to {@code now}. */
    KeyListing(KeyPath top, TreeNode node, boolean recursive, Instant now) {
        this.top = top;
        this.node = node;
        this.recursive = recursive;
        this.now = now;
    }

    @Override
    public boolean writeTo(JsonBytes out, int enough) {
        if (!started) {
            started = true;
            for (Bytes name : top.names()) {
                keyText.raw('/').escaped(name);
            }
            begin(out.raw(START), node);
        }
        while (!open.isEmpty()) {
            if (out.length() >= enough) {
                return false;
            }
            step(out, open.getLast());
        }
        out.raw(END);
        return true;
    }

    private void step(JsonBytes out, Open parent) {
        keyText.truncate(parent.keyLength);
        while (parent.children.hasNext()) {
            Map.Entry<Bytes, TreeNode> child = parent.children.next();
            if (!KeyPath.isHidden(child.getKey())) {
                out.raw(parent.hasNodes ? SIBLING : NODES);
                parent.hasNodes = true;
                keyText.raw('/').escaped(child.getKey());
                begin(out, child.getValue());
                return;
            }
        }
        open.removeLast();
        if (parent.hasNodes) {
            out.raw(']');
        }
        end(out, parent.directory);
    }

    /** Writes a complete file node, or the start of a directory node. */
    private void begin(JsonBytes out, TreeNode started) {
        boolean isRoot = keyText.length() == 0;
        if (!isRoot) {
            out.raw(KEY).raw(keyText).raw('"');
        }
        switch (started) {
            case TreeNode.File file -> {
                out.raw(VALUE).text(file.value());
                end(expiry(out, file), file);
            }
            case TreeNode.Directory directory -> {
                expiry(out.raw(isRoot ? ROOT_DIRECTORY : DIRECTORY), directory);
                if (recursive || open.isEmpty()) {
                    open.addLast(new Open(directory, keyText.length()));
                } else {
                    end(out, directory);
                }
            }
        }
    }

    private JsonBytes expiry(JsonBytes out, TreeNode of) {
        KeyJson.expiry(out, of.expiry(), of.expiry().ttlSecondsAt(now));
        return out;
    }

    private void end(JsonBytes out, TreeNode ended) {
        // The root has neither a key nor indexes, as in etcd.
        if (keyText.length() > 0) {
            KeyJson.indexes(out, ended.modifiedIndex(), ended.createdIndex());
        }
        out.raw('}');
    }
}
