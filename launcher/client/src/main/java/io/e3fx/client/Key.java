package io.e3fx.client;

/**
 * An etcd key. Two keys are equal if their bytes are. Immutable.
 *
 * @param bytes empty only for {@link #EMPTY}
 */
public record Key(Bytes bytes) implements Comparable<Key> {

    /**
     * The empty key, which stands for the whole keyspace. It cannot clash with a real key, because etcd rejects empty
     * keys.
     */
    public static final Key EMPTY = new Key(Bytes.EMPTY);

    public static Key of(String text) {
        return new Key(Bytes.of(text));
    }

    @Override
    public int compareTo(Key other) {
        return bytes.compareTo(other.bytes);
    }

    /**
     * Formats the key for display. The key is quoted if it could be mistaken for another key, or if it ends with the
     * separator and so looks like a prefix.
     */
    public String toString(char separator) {
        if (bytes.isEmpty()) {
            return "/";
        }
        String text = bytes.toString();
        return text.equals("/") || bytes.has(bytes.size() - 1, separator) ? bytes.quoted() : text;
    }

    /**
     * Formats the key, assuming that the separator is a slash. For text that a user sees, pass the connection's
     * separator to {@link #toString(char)}.
     */
    @Override
    public String toString() {
        return toString('/');
    }
}
