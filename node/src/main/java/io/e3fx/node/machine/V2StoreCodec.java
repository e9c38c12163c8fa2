package io.e3fx.node.machine;

import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.EventHistory;
import io.e3fx.node.v2.NodeImage;
import io.e3fx.node.v2.TreeNode;
import io.e3fx.node.v2.TreeNode.Directory;
import io.e3fx.node.v2.TreeNode.File;
import io.e3fx.node.v2.V2Event;
import io.e3fx.node.v2.V2Store;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * Encodes the v2 keyspace for snapshots. The depth-first traversal is iterative, because a key may be thousands of
 * levels deep.
 */
final class V2StoreCodec {
    private static final int FILE = 0;
    private static final int DIRECTORY = 1;

    private V2StoreCodec() {}

    static void write(Encoder out, V2Store store) throws IOException {
        out.number(store.etcdIndex());
        out.number(store.bytes());
        writeTree(out, store.root());
        out.number(store.history().oldestIndex());
        out.number(store.history().events().size());
        for (V2Event event : store.history().events().values()) {
            write(out, event);
        }
    }

    static V2Store read(Decoder in, Heap heap) throws IOException {
        long etcdIndex = in.number();
        long bytes = in.number();
        heap.checkKeysFit(bytes);
        Directory root = readTree(in);
        long oldestIndex = in.number();
        List<V2Event> events = new ArrayList<>();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            events.add(readEvent(in));
        }
        V2Store store = V2Store.restored(root, EventHistory.restored(events, oldestIndex, etcdIndex));
        if (store.bytes() != bytes) {
            throw new CorruptDataException("the keys use " + store.bytes() + " bytes, expected " + bytes);
        }
        return store;
    }

    private static void writeTree(Encoder out, Directory root) throws IOException {
        Deque<Iterator<Map.Entry<Bytes, TreeNode>>> open = new ArrayDeque<>();
        writeHead(out, root);
        open.push(root.children().entrySet().iterator());
        while (!open.isEmpty()) {
            if (!open.peek().hasNext()) {
                open.pop();
                continue;
            }
            Map.Entry<Bytes, TreeNode> child = open.peek().next();
            out.bytes(child.getKey());
            writeHead(out, child.getValue());
            if (child.getValue() instanceof Directory directory) {
                open.push(directory.children().entrySet().iterator());
            }
        }
    }

    private static void writeHead(Encoder out, TreeNode node) throws IOException {
        switch (node) {
            case File(Bytes value, var _, var _, var _) -> {
                out.tag(FILE);
                out.bytes(value);
            }
            case Directory directory -> {
                out.tag(DIRECTORY);
                out.number(directory.children().size());
            }
        }
        out.number(node.modifiedIndex());
        out.number(node.createdIndex());
        out.expiry(node.expiry());
    }

    private static Directory readTree(Decoder in) throws IOException {
        if (!(readHead(in, Bytes.EMPTY) instanceof OpenDirectory root)) {
            throw new CorruptDataException("the root is not a directory");
        }
        Deque<OpenDirectory> open = new ArrayDeque<>();
        open.push(root);
        while (true) {
            OpenDirectory directory = open.peek();
            if (directory.children.size() < directory.expectedChildren) {
                Bytes name = in.bytes();
                switch (readHead(in, name)) {
                    case OpenDirectory child -> open.push(child);
                    case ReadFile(File file) -> directory.add(name, file);
                }
                continue;
            }
            open.pop();
            if (open.isEmpty()) {
                return directory.close();
            }
            open.peek().add(directory.name, directory.close());
        }
    }

    private static Head readHead(Decoder in, Bytes name) throws IOException {
        int tag = in.tag();
        return switch (tag) {
            case FILE -> new ReadFile(new File(in.bytes(), in.number(), in.number(), in.expiry()));
            case DIRECTORY ->
                new OpenDirectory(
                        name, in.count(), Directory.of(TreePMap.empty(), in.number(), in.number(), in.expiry()));
            default -> throw new CorruptDataException("unknown node type: " + tag);
        };
    }

    private sealed interface Head {}

    private record ReadFile(File file) implements Head {}

    /** A directory whose children are still being read. */
    private static final class OpenDirectory implements Head {
        private final Bytes name;
        private final int expectedChildren;
        private final Directory empty;
        private final TreeMap<Bytes, TreeNode> children = new TreeMap<>();

        OpenDirectory(Bytes name, int expectedChildren, Directory empty) {
            this.name = name;
            this.expectedChildren = expectedChildren;
            this.empty = empty;
        }

        void add(Bytes childName, TreeNode child) {
            if (children.put(childName, child) != null) {
                throw new CorruptDataException("duplicate name: " + childName);
            }
        }

        Directory close() {
            return Directory.of(
                    TreePMap.fromSortedMap(children), empty.modifiedIndex(), empty.createdIndex(), empty.expiry());
        }
    }

    private static void write(Encoder out, V2Event event) throws IOException {
        out.constant(event.action());
        out.text(
                switch (event.visibility()) {
                    case NOTIFIED -> "TOLD";
                    case REFRESH -> "REFRESH";
                });
        write(out, event.node());
        out.flag(event.prevNode().isPresent());
        if (event.prevNode().isPresent()) {
            write(out, event.prevNode().get());
        }
    }

    private static V2Event readEvent(Decoder in) throws IOException {
        V2Event.Action action = in.constant(V2Event.Action.class);
        V2Event.Visibility visibility = switch (in.text()) {
            case "TOLD" -> V2Event.Visibility.NOTIFIED;
            case "REFRESH" -> V2Event.Visibility.REFRESH;
            default -> throw new CorruptDataException("unknown Visibility");
        };
        NodeImage node = readImage(in);
        return new V2Event(action, visibility, node, in.flag() ? Optional.of(readImage(in)) : Optional.empty());
    }

    private static void write(Encoder out, NodeImage image) throws IOException {
        out.key(image.key());
        out.flag(image.isDirectory());
        out.flag(image.value().isPresent());
        if (image.value().isPresent()) {
            out.bytes(image.value().get());
        }
        out.expiry(image.expiry());
        out.number(image.ttlSeconds());
        out.number(image.modifiedIndex());
        out.number(image.createdIndex());
    }

    private static NodeImage readImage(Decoder in) throws IOException {
        return new NodeImage(
                in.key(),
                in.flag(),
                in.flag() ? Optional.of(in.bytes()) : Optional.empty(),
                in.expiry(),
                in.number(),
                in.number(),
                in.number());
    }
}
