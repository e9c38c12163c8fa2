package io.e3fx.node.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The key patterns that a role may read and write. A pattern ending in {@code *} matches a prefix; any other matches
 * one key (v2 API, auth_api.md). Immutable.
 */
public record V2Permissions(TextList read, TextList write) {
    /** The value for a role that was created without permissions. */
    public static final V2Permissions ABSENT = new V2Permissions(TextList.ABSENT, TextList.ABSENT);

    /**
     * Read and write access to all keys. It does not match the empty path, that is, a request for the root without a
     * slash.
     */
    public static final V2Permissions ALL = new V2Permissions(TextList.of("/*"), TextList.of("/*"));

    int textLength() {
        return read.textLength() + write.textLength();
    }

    public boolean isEmpty() {
        return read.isEmpty() && write.isEmpty();
    }

    /** Whether a pattern covers the access. Recursive access requires a pattern ending in {@code *}. */
    boolean allow(AccessRequest access) {
        TextList patterns = switch (access.kind()) {
            case READ -> read;
            case WRITE -> write;
        };
        return patterns.texts().stream().anyMatch(pattern -> covers(octets(pattern), access));
    }

    /**
     * Whether the pattern permits the requested access. An empty pattern matches no key. (etcd instead drops the
     * connection when it checks an empty pattern.)
     */
    private static boolean covers(String pattern, AccessRequest access) {
        if (pattern.endsWith("*")) {
            return access.path().startsWith(pattern.substring(0, pattern.length() - 1));
        }
        return access.depth() == AccessRequest.Depth.NODE
                && !pattern.isEmpty()
                && access.path().equals(pattern);
    }

    private static String octets(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /**
     * Adds the given patterns. If any of them is already granted, the whole grant is rejected. The resulting read and
     * write lists are sorted.
     */
    Changed grant(V2Permissions more) {
        TreeSet<String> reads = sorted(read);
        for (String pattern : more.read().texts()) {
            if (!reads.add(pattern)) {
                return duplicate("read", pattern);
            }
        }
        TreeSet<String> writes = sorted(write);
        for (String pattern : more.write().texts()) {
            if (!writes.add(pattern)) {
                return duplicate("write", pattern);
            }
        }
        return new Changed(of(reads, writes), Optional.empty());
    }

    /**
     * Returns these permissions without the given patterns, ignoring any that were not granted. The resulting read and
     * write lists are sorted.
     */
    V2Permissions revoke(V2Permissions fewer) {
        TreeSet<String> reads = sorted(read);
        fewer.read().texts().forEach(reads::remove);
        TreeSet<String> writes = sorted(write);
        fewer.write().texts().forEach(writes::remove);
        return of(reads, writes);
    }

    /** The result of a grant: the resulting permissions, and the error if it was rejected. */
    record Changed(V2Permissions permissions, Optional<AuthRejection> rejection) {}

    private Changed duplicate(String kind, String pattern) {
        String message = "auth: Granting duplicate " + kind + " permission " + pattern;
        return new Changed(this, Optional.of(new AuthRejection.Conflict(message)));
    }

    private static TreeSet<String> sorted(TextList list) {
        TreeSet<String> texts = new TreeSet<>(TextOrder.BY_UTF8_BYTES);
        texts.addAll(list.texts());
        return texts;
    }

    private static V2Permissions of(TreeSet<String> reads, TreeSet<String> writes) {
        return new V2Permissions(TextList.of(List.copyOf(reads)), TextList.of(List.copyOf(writes)));
    }
}
