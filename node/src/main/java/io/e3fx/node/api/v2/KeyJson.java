package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.NodeImage;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2Event;
import io.e3fx.text.GoFormat;

/** Renders key events and errors as JSON, with etcd's field order and trailing newline. */
final class KeyJson {
    private static final byte[] ACTION = ascii("{\"action\":\"");
    private static final byte[] NODE = ascii("\",\"node\":");
    private static final byte[] PREV_NODE = ascii(",\"prevNode\":");
    private static final byte[] END = ascii("}\n");
    private static final byte[] ACTION_END = ascii("\"}\n");
    private static final byte[] KEY = ascii("{\"key\":");
    private static final byte[] VALUE = ascii(",\"value\":");
    private static final byte[] DIRECTORY = ascii(",\"dir\":true");
    private static final byte[] EXPIRATION = ascii(",\"expiration\":\"");
    private static final byte[] TTL = ascii(",\"ttl\":");
    private static final byte[] MODIFIED_INDEX = ascii(",\"modifiedIndex\":");
    private static final byte[] CREATED_INDEX = ascii(",\"createdIndex\":");
    private static final byte[] ERROR_CODE = ascii("{\"errorCode\":");
    private static final byte[] MESSAGE = ascii(",\"message\":");
    private static final byte[] CAUSE = ascii(",\"cause\":");
    private static final byte[] INDEX = ascii(",\"index\":");

    /** The estimated size of an event's JSON, excluding keys and values. Used to presize the buffer. */
    private static final int FIXED_FIELDS_BYTES = 400;

    private KeyJson() {}

    static byte[] ascii(String text) {
        return text.getBytes(ISO_8859_1);
    }

    static JsonBytes event(V2Event event) {
        int size = FIXED_FIELDS_BYTES + 2 * event.node().key().textLength() + valueLength(event.node());
        JsonBytes json =
                new JsonBytes(size + event.prevNode().map(KeyJson::valueLength).orElse(0));
        json.raw(ACTION).raw(ascii(event.action().text())).raw(NODE);
        image(json, event.node());
        event.prevNode().ifPresent(prevNode -> image(json.raw(PREV_NODE), prevNode));
        return json.raw(END);
    }

    private static int valueLength(NodeImage image) {
        return image.value().isPresent() ? image.value().get().length() : 0;
    }

    /** Renders the response for {@code noValueOnSuccess=true}. */
    static JsonBytes actionOnly(V2Event.Action action) {
        return new JsonBytes(40).raw(ACTION).raw(ascii(action.text())).raw(ACTION_END);
    }

    static JsonBytes error(StoreError error) {
        JsonBytes json = new JsonBytes(160 + error.cause().length());
        json.raw(ERROR_CODE).number(error.code().number());
        json.raw(MESSAGE).text(error.code().message());
        if (!error.cause().isEmpty()) {
            json.raw(CAUSE).text(error.cause());
        }
        return json.raw(INDEX).number(error.etcdIndex()).raw(END);
    }

    private static void image(JsonBytes json, NodeImage image) {
        json.raw(KEY).key(image.key());
        image.value().ifPresent(value -> json.raw(VALUE).text(value));
        if (image.isDirectory()) {
            json.raw(DIRECTORY);
        }
        expiry(json, image.expiry(), image.ttlSeconds());
        indexes(json, image.modifiedIndex(), image.createdIndex());
        json.raw('}');
    }

    /** Appends the expiration time, if any, and the remaining TTL if it is positive. */
    static void expiry(JsonBytes json, Expiry expiry, long ttlSeconds) {
        if (expiry.isNever()) {
            return;
        }
        json.raw(EXPIRATION).raw(ascii(GoFormat.time(expiry.at()))).raw('"');
        if (ttlSeconds > 0) {
            json.raw(TTL).number(ttlSeconds);
        }
    }

    static void indexes(JsonBytes json, long modifiedIndex, long createdIndex) {
        json.raw(MODIFIED_INDEX).number(modifiedIndex);
        json.raw(CREATED_INDEX).number(createdIndex);
    }
}
