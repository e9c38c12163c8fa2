package io.e3fx.client.v3.rpc;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import java.util.Optional;

/** Converts v3 key-values and events to the model that both APIs share. Stateless. */
public final class Pairs {

    private Pairs() {}

    public static Key key(ByteString bytes) {
        return new Key(bytes(bytes));
    }

    public static ByteString bytes(Bytes bytes) {
        return ByteString.copyFrom(bytes.toArray());
    }

    public static Bytes bytes(ByteString bytes) {
        return Bytes.of(bytes.toByteArray());
    }

    /** Converts a key whose value was not requested. */
    public static KeyEntry withoutValue(Key key, KeyValue pair) {
        return node(key, pair, Optional.empty());
    }

    private static KeyEntry node(Key key, KeyValue pair, Optional<Bytes> value) {
        return new KeyEntry(
                key,
                value,
                Optional.empty(),
                Optional.empty(),
                pair.getModRevision(),
                pair.getCreateRevision(),
                pair.getLease(),
                pair.getVersion());
    }

    /** Builds the event for a change from {@code before} to {@code after}. The entries in the event have no TTL. */
    public static WriteEvent event(Key key, Optional<KeyValue> before, Optional<KeyValue> after, long revision) {
        Optional<Stored> previous = before.map(pair -> withValue(key, pair));
        if (after.isPresent()) {
            Stored node = withValue(key, after.get());
            return new WriteEvent(EventType.PUT, before.isPresent() ? "set" : "create", node, previous);
        }
        KeyValue gone = KeyValue.newBuilder()
                .setModRevision(revision)
                .setCreateRevision(before.map(KeyValue::getCreateRevision).orElse(0L))
                .build();
        return new WriteEvent(EventType.DELETE, "delete", withoutValue(key, gone), previous);
    }

    /** Converts a watch event. The entries in the result have no TTL. */
    public static WriteEvent event(Key key, Event event) {
        KeyValue pair = event.getKv();
        Optional<Stored> before = event.hasPrevKv() ? Optional.of(withValue(key, event.getPrevKv())) : Optional.empty();
        if (event.getType() == Event.EventType.DELETE) {
            return new WriteEvent(EventType.DELETE, "delete", withoutValue(key, pair), before);
        }
        return pair.getCreateRevision() == pair.getModRevision()
                ? new WriteEvent(EventType.PUT, "create", withValue(key, pair), Optional.empty())
                : new WriteEvent(EventType.PUT, "set", withValue(key, pair), before);
    }

    public static KeyEntry withValue(Key key, KeyValue pair) {
        return node(key, pair, Optional.of(bytes(pair.getValue())));
    }
}
