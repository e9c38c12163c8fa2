package io.e3fx.client.v3.rpc;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.messages.KeyValue;
import java.util.Optional;

/** Converts v3 key-values and events to the model that both APIs share. Stateless. */
public final class Pairs {

    private Pairs() {}

    public static ByteString bytes(Bytes bytes) {
        return ByteString.copyFrom(bytes.toArray());
    }

    public static Bytes bytes(ByteString bytes) {
        return Bytes.of(bytes.toByteArray());
    }

    /** Converts a key whose value was not requested. */
    public static KeyEntry withoutValue(TreePath path, KeyValue pair) {
        return node(path, pair, Optional.empty());
    }

    private static KeyEntry node(TreePath path, KeyValue pair, Optional<Bytes> value) {
        return new KeyEntry(
                path,
                value,
                Optional.empty(),
                Optional.empty(),
                pair.getModRevision(),
                pair.getCreateRevision(),
                pair.getLease(),
                pair.getVersion());
    }

    /**
     * Builds the event, without TTLs, for a change from {@code before} to {@code after}.
     */
    public static Event event(TreePath path, Optional<KeyValue> before, Optional<KeyValue> after, long revision) {
        Optional<KeyNode> previous = before.map(pair -> withValue(path, pair));
        if (after.isPresent()) {
            KeyNode node = withValue(path, after.get());
            return before.isPresent() ? Event.put(node, previous) : Event.create(node);
        }
        KeyValue gone = KeyValue.newBuilder()
                .setModRevision(revision)
                .setCreateRevision(before.map(KeyValue::getCreateRevision).orElse(0L))
                .build();
        return Event.delete(withoutValue(path, gone), previous);
    }

    public static KeyEntry withValue(TreePath path, KeyValue pair) {
        return node(path, pair, Optional.of(bytes(pair.getValue())));
    }
}
