package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.RequestBody;

/**
 * Bounds of the v2 API.
 *
 * @param form the longest form that is read: 10 MiB, as etcd's; a longer one is error 210
 * @param json the longest JSON that is read (users, roles, members): 1 MiB, which is more than anybody writes by hand and
 *     little to hold; a longer one is answered 413
 * @param chunkBytes about how much of a long listing is rendered at a time
 * @param passwords hashing and checking
 */
public record V2Limits(RequestBody.Bounds form, RequestBody.Bounds json, int chunkBytes, Passwords passwords) {
    /** The limits of a member. */
    public static final V2Limits DEFAULT = new V2Limits(
            new RequestBody.Bounds(10 << 20, 64 << 20),
            new RequestBody.Bounds(1 << 20, 16 << 20),
            64 << 10,
            Passwords.onThisMachine());

    /**
     * The limits of bcrypt: one hash keeps a processor busy for some 50 ms.
     *
     * @param threads half the processors, so that a flood of wrong passwords leaves the rest to serve
     * @param waiting how many requests may wait for a thread: a further one would wait for seconds, so it is answered 503 at
     *     once
     * @param verified for how many users it remembers that the password was right; the least recently used goes first
     */
    public record Passwords(int threads, int waiting, int verified) {
        static Passwords onThisMachine() {
            int processors = Runtime.getRuntime().availableProcessors();
            return new Passwords(Math.max(1, processors / 2), 64, 10_000);
        }
    }
}
