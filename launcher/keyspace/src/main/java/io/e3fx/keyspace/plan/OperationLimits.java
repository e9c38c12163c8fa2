package io.e3fx.keyspace.plan;

import io.e3fx.client.kv.ReadBounds;
import io.e3fx.keyspace.formats.FileLimits;

/**
 * Limits for operations on many keys. Immutable.
 *
 * @param readBounds the maximum number of nodes and value bytes in a plan whose source or destination is v2,
 *     because such a plan holds its tree in memory
 * @param requestsInFlight the number of concurrent v2 requests; kept low to leave capacity for other clients
 * @param maxFiles the maximum number of files in one drag-and-drop
 * @param maxFileBytes the maximum file size. Each file becomes a value, and large values slow down every member and
 *     watcher
 */
public record OperationLimits(ReadBounds readBounds, int requestsInFlight, int maxFiles, int maxFileBytes) {

    public OperationLimits {
        if (requestsInFlight < 1 || maxFiles < 1 || maxFileBytes < 1) {
            throw new IllegalArgumentException("limits must be positive");
        }
    }

    /**
     * Returns the default limits: 10,000 nodes and 16 MiB per v2 plan, 4 requests in flight, and 500 files of 1 MiB each.
     */
    public static OperationLimits defaults() {
        return new OperationLimits(new ReadBounds(FileLimits.MAX_KEYS, 16L << 20), 4, 500, 1 << 20);
    }
}
