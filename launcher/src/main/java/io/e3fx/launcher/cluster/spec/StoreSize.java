package io.e3fx.launcher.cluster.spec;

/**
 * What a v3 store counts against a member's quota.
 *
 * @param historyBytes the part of {@code bytes} that a compaction can free
 */
public record StoreSize(long bytes, long historyBytes) {

    /** Returns what a member counts for one version of a key, whose name and value have this many bytes together. */
    public static long ofVersion(long contentBytes, boolean isLeased) {
        return contentBytes + (isLeased ? 184 : 128);
    }
}
