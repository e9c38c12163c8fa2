package io.e3fx.node.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.node.v2.V2Event.Visibility;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** A fixture that applies writes to a keyspace and checks the invariants after each, with factory methods for tests. */
final class V2StoreRun {
    static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private V2Store store = V2Store.EMPTY;

    V2Store store() {
        return store;
    }

    /** Applies a write that must succeed, increment the index and add its event to the history. */
    V2Event applies(Function<V2Store, KeyChange> write) {
        KeyChange change = write.apply(store);
        assertThat(change).isInstanceOf(KeyChange.Done.class);
        KeyChange.Done done = (KeyChange.Done) change;
        V2Event event = done.applied().event();
        assertThat(done.next().etcdIndex()).isEqualTo(store.etcdIndex() + 1);
        assertThat(event.etcdIndex()).isEqualTo(store.etcdIndex() + 1);
        assertThat(done.next().history().events()).containsEntry(event.etcdIndex(), event);
        store = done.next();
        assertThat(store.expiringKeys()).isEqualTo(dueInTree(store));
        return event;
    }

    /**
     * Applies a write that must be rejected, checks that the error carries the store's current index, and returns the
     * error.
     */
    StoreError rejects(Function<V2Store, KeyChange> write) {
        KeyChange change = write.apply(store);
        assertThat(change).isInstanceOf(KeyChange.Rejected.class);
        StoreError error = ((KeyChange.Rejected) change).error();
        assertThat(error.etcdIndex()).isEqualTo(store.etcdIndex());
        return error;
    }

    List<V2Event> expire(Instant now) {
        V2Store.Expired expired = store.expire(now);
        List<V2Event> events =
                expired.applied().stream().map(KeyChange.Applied::event).toList();
        assertThat(expired.next().etcdIndex()).isEqualTo(store.etcdIndex() + events.size());
        store = expired.next();
        assertThat(store.expiringKeys()).isEqualTo(dueInTree(store));
        return events;
    }

    V2Event set(String key, String value) {
        return set(key, value, Expiry.NEVER);
    }

    V2Event set(String key, String value, Expiry expiry) {
        return applies(store -> store.set(key(key), value(value), expiry, NOW));
    }

    V2Event makeDirectory(String key) {
        return makeDirectory(key, Expiry.NEVER);
    }

    V2Event makeDirectory(String key, Expiry expiry) {
        return applies(store -> store.set(key(key), new Content.Folder(), expiry, NOW));
    }

    V2Event delete(String key) {
        return applies(store -> store.delete(key(key), Deletion.RECURSIVE, NOW));
    }

    /** Returns the node as it appears in a read response. */
    NodeImage image(String key) {
        return contents(store, NOW).get(key(key));
    }

    /** Returns the sorted keys of all nodes except the root. */
    List<String> keys() {
        return contents(store, NOW).keySet().stream()
                .map(KeyPath::toString)
                .sorted()
                .toList();
    }

    /** Returns all nodes except the root, as they appear in read responses. */
    static Map<KeyPath, NodeImage> contents(V2Store store, Instant now) {
        Map<KeyPath, NodeImage> contents = new HashMap<>();
        Deque<KeyPath> open = new ArrayDeque<>();
        open.push(KeyPath.ROOT);
        while (!open.isEmpty()) {
            KeyPath path = open.pop();
            assertThat(store.get(path)).isInstanceOf(Lookup.Found.class);
            TreeNode node = ((Lookup.Found) store.get(path)).node();
            if (!path.isRoot()) {
                contents.put(path, NodeImage.of(path, node, now));
            }
            if (node instanceof TreeNode.Directory directory) {
                directory.children().keySet().forEach(name -> open.push(path.child(name)));
            }
        }
        return contents;
    }

    private static List<ExpiringKey> dueInTree(V2Store store) {
        TreeSet<ExpiringKey> due = new TreeSet<>();
        contents(store, NOW).forEach((path, image) -> {
            if (!image.expiry().isNever()) {
                due.add(new ExpiringKey(image.expiry().at(), path));
            }
        });
        return new ArrayList<>(due);
    }

    static KeyPath key(String text) {
        return KeyPaths.of(text);
    }

    static Content.Value value(String text) {
        return new Content.Value(Bytes.of(text));
    }

    static Content.FolderInPlace folderInPlace() {
        return new Content.FolderInPlace();
    }

    static Content.Same same() {
        return new Content.Same();
    }

    static Expiry in(long seconds) {
        return Expiry.after(seconds, NOW);
    }

    static StoreError error(V2ErrorCode code, String cause, long etcdIndex) {
        return new StoreError(code, Bytes.of(cause), etcdIndex);
    }

    static NodeImage file(String key, String value, long modifiedIndex, long createdIndex) {
        return new NodeImage(
                key(key), false, Optional.of(Bytes.of(value)), Expiry.NEVER, 0, modifiedIndex, createdIndex);
    }

    static NodeImage directory(String key, long modifiedIndex, long createdIndex) {
        return new NodeImage(key(key), true, Optional.empty(), Expiry.NEVER, 0, modifiedIndex, createdIndex);
    }

    static NodeImage removedFile(String key, long modifiedIndex, long createdIndex) {
        return new NodeImage(key(key), false, Optional.empty(), Expiry.NEVER, 0, modifiedIndex, createdIndex);
    }

    /** Returns a copy of the node with a fresh TTL. */
    static NodeImage expiring(NodeImage image, long seconds) {
        return new NodeImage(
                image.key(),
                image.isDirectory(),
                image.value(),
                in(seconds),
                seconds,
                image.modifiedIndex(),
                image.createdIndex());
    }

    static V2Event event(Action action, NodeImage node) {
        return new V2Event(action, Visibility.NOTIFIED, node, Optional.empty());
    }

    static V2Event event(Action action, NodeImage node, NodeImage prevNode) {
        return new V2Event(action, Visibility.NOTIFIED, node, Optional.of(prevNode));
    }

    static V2Event refresh(Action action, NodeImage node, NodeImage prevNode) {
        return new V2Event(action, Visibility.REFRESH, node, Optional.of(prevNode));
    }
}
