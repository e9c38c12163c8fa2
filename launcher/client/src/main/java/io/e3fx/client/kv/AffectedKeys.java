package io.e3fx.client.kv;

import java.util.List;

/**
 * What a prefix delete would remove.
 *
 * @param unreadable the ranges that the user may not read, which may contain more keys
 * @param prefixCount the number of prefixes that would disappear, including that of the delete
 */
public record AffectedKeys(List<KeyEntry> entries, List<KeyRange> unreadable, int prefixCount) {
    /** Whether the keys and prefixes together are within the bounds. */
    public boolean fit(ReadBounds bounds) {
        return entries.size() + prefixCount <= bounds.maxNodes()
                && entries.stream().mapToLong(KeyEntry::valueBytes).sum() <= bounds.maxValueBytes();
    }
}
