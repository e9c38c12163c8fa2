package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.RequestBody;

/**
 * Limits of the v2 API.
 *
 * @param form the maximum size of a form body: 10 MiB, as in etcd. A larger body gets etcd error 210.
 * @param json the maximum size of a JSON body for users, roles and members: 1 MiB, which is ample yet cheap to buffer.
 *     A larger body gets HTTP status 413.
 * @param chunkBytes the approximate size of the chunks in which a large listing is rendered
 */
public record V2Limits(RequestBody.Bounds form, RequestBody.Bounds json, int chunkBytes, Passwords passwords) {
    public static final V2Limits DEFAULT = new V2Limits(
            new RequestBody.Bounds(10 << 20, 64 << 20),
            new RequestBody.Bounds(1 << 20, 16 << 20),
            64 << 10,
            Passwords.onThisMachine());

    /**
     * Limits for bcrypt, which takes about 50 ms of CPU time per hash.
     *
     * @param threads the number of hashing threads: half of the CPUs, so that a flood of wrong passwords leaves the
     *     other half for other requests
     * @param maxQueued the queue capacity; requests beyond it get status 503 immediately instead of waiting for seconds
     * @param cacheSize the number of users in the LRU cache of verified passwords
     */
    public record Passwords(int threads, int maxQueued, int cacheSize) {
        static Passwords onThisMachine() {
            int processors = Runtime.getRuntime().availableProcessors();
            return new Passwords(Math.max(1, processors / 2), 64, 10_000);
        }
    }
}
