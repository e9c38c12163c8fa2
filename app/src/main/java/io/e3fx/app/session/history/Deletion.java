package io.e3fx.app.session.history;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The keys that one revision deleted. Their values can be read at the previous revision. Immutable.
 *
 * @param keys in ascending order; at least one
 * @param omittedCount the number of deleted keys that a filter or a limit excluded from {@code keys}
 */
public record Deletion(long revision, List<DeletedKey> keys, int omittedCount) {

    /** A deleted key. Only the size of its value is kept. The lease is 0 if it had none. */
    public record DeletedKey(TreePath key, long deletedRevision, int valueBytes, long lease) {
        /** The last revision at which the key existed. */
        public long lastRevision() {
            return deletedRevision - 1;
        }
    }

    public Deletion {
        keys = List.copyOf(keys);
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("a deletion requires at least one key");
        }
    }

    /** Returns the longest common prefix of the keys that does not split a UTF-8 character. */
    public Bytes commonPrefix() {
        Bytes first = keys.getFirst().key().bytes();
        byte[] bytes = first.toArray();
        int end = Arrays.mismatch(bytes, keys.getLast().key().bytes().toArray());
        while (end > 0 && end < bytes.length && (bytes[end] & 0xC0) == 0x80) {
            end--;
        }
        return end < 0 ? first : first.slice(0, end);
    }

    /** The keys whose displayed name contains the text, ignoring case; absent if there are none. */
    public Optional<Deletion> matching(String text) {
        if (text.isEmpty()) {
            return Optional.of(this);
        }
        String wanted = text.toLowerCase(Locale.ROOT);
        List<DeletedKey> matches = keys.stream()
                .filter(deleted ->
                        deleted.key().toString().toLowerCase(Locale.ROOT).contains(wanted))
                .toList();
        return matches.isEmpty()
                ? Optional.empty()
                : Optional.of(new Deletion(revision, matches, omittedCount + keys.size() - matches.size()));
    }
}
