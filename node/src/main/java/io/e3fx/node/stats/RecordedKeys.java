package io.e3fx.node.stats;

import io.e3fx.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.Base64;

/**
 * The key range of a request, in Base64 and with etcd's meaning of {@code rangeEnd}.
 *
 * @param isPartial whether a key was truncated, or the request names further keys
 */
public record RecordedKeys(String key, String rangeEnd, boolean isPartial) {
    public static final RecordedKeys NONE = new RecordedKeys("", "", false);
    static final int MAX_KEY_BYTES = 200;

    public static RecordedKeys of(ByteBuffer key, ByteBuffer rangeEnd, boolean hasMore) {
        boolean isTruncated = Math.max(key.remaining(), rangeEnd.remaining()) > MAX_KEY_BYTES;
        return new RecordedKeys(encoded(key), encoded(rangeEnd), hasMore || isTruncated);
    }

    private static String encoded(ByteBuffer key) {
        byte[] start = new byte[Math.min(key.remaining(), MAX_KEY_BYTES)];
        key.get(key.position(), start);
        return Base64.getEncoder().encodeToString(start);
    }

    JsonObject json() {
        return JsonObject.EMPTY.with("key", key).with("rangeEnd", rangeEnd).with("partial", isPartial);
    }
}
