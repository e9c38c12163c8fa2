package io.e3fx.app.keys;

import io.e3fx.app.formats.ByteKind;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A key or directory as the tree keeps it: with the beginning of its value only, so that a million of them fit into the
 * memory and none can be taken for the key itself. Immutable.
 *
 * @param key the whole path
 * @param isDirectory whether it is a directory
 * @param glance the beginning of the value in one line; empty for directories
 * @param lacksValue whether it is a key that was listed without its value
 * @param expiration when the cluster removes it; in the tree absent for a lease, see {@link LeaseExpirations}
 * @param lease the ID of its v3 lease; 0: none
 * @param modRevision the index of its last change
 * @param createRevision the index at which it was made
 */
public record TreeEntry(
        Key key,
        boolean isDirectory,
        String glance,
        boolean lacksValue,
        Optional<Instant> expiration,
        long lease,
        long modRevision,
        long createRevision) {

    /** More of a value than this is not shown in a line. */
    static final int GLANCE_CHARACTERS = 100;

    /** What the tree keeps of a node. */
    public static TreeEntry of(KeyNode node) {
        return new TreeEntry(
                node.key(),
                node.isDirectory(),
                node.value().map(TreeEntry::glance).orElse(""),
                !node.isDirectory() && node.value().isEmpty(),
                node.expiration().filter(_ -> node.lease() == 0),
                node.lease(),
                node.modRevision(),
                node.createRevision());
    }

    /** A directory of which nothing is known but that it is there. */
    static TreeEntry directory(Key key, long createRevision) {
        return new TreeEntry(key, true, "", false, Optional.empty(), 0, createRevision, createRevision);
    }

    /** The directory that a marker stands for. */
    static TreeEntry marked(KeyNode marker) {
        return new TreeEntry(marker.key(), true, "", false, Optional.empty(), 0, marker.modRevision(), 0);
    }

    /** Whether it has a lease whose TTL was not read. */
    boolean hasUnknownTtl() {
        return lease != 0 && expiration.isEmpty();
    }

    /** The same with what was loaded for its row. */
    TreeEntry with(String preview, long leaseId, Optional<Instant> end) {
        return new TreeEntry(key, isDirectory, preview, lacksValue, end, leaseId, modRevision, createRevision);
    }

    /** A directory as the API tells it; its time to live is that of when it is asked for. */
    KeyNode asDirectory() {
        if (!isDirectory) {
            throw new IllegalStateException(key + " is not a directory");
        }
        return new KeyNode(
                key, Optional.empty(), true, expiration, Optional.empty(), List.of(), modRevision, createRevision);
    }

    /** Whether they mean anything: a directory of the v3 API is there with its keys, and has no revision of its own. */
    boolean hasIndexes() {
        return createRevision > 0;
    }

    /** How its row names it. */
    public String name() {
        return key.label();
    }

    /** Whether listings leave it out. */
    public boolean isHidden() {
        return key.isHidden();
    }

    /** The start of a value in one line, or the summary of a Kubernetes value; empty for other binary data. */
    public static String glance(Bytes value) {
        return glance(ByteKind.summary(value).orElseGet(() -> ByteKind.of(value) == ByteKind.TEXT ? value.text() : ""));
    }

    /** The start of a text in one line, with each run of whitespace as one space. */
    public static String glance(String value) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (Character.isWhitespace(c)) {
                if (!line.isEmpty() && line.charAt(line.length() - 1) != ' ') {
                    line.append(' ');
                }
            } else if (line.length() < GLANCE_CHARACTERS) {
                line.append(c);
            } else {
                boolean isCutInAPair = Character.isHighSurrogate(line.charAt(line.length() - 1));
                line.setLength(line.length() - (isCutInAPair ? 1 : 0));
                return line.toString().stripTrailing() + "\u2026";
            }
        }
        return line.toString().stripTrailing();
    }
}
