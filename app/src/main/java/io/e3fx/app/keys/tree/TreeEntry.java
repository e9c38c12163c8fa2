package io.e3fx.app.keys.tree;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A key or directory in the tree. It holds only a preview of the value, so that a million entries fit in memory. Having
 * its own type keeps that preview from being mistaken for the whole value. Immutable.
 *
 * @param key the full path
 * @param valuePreview the start of the value on one line; empty for directories
 * @param valueBytes the size of the value; {@link #UNKNOWN_SIZE} if the key was listed without it, and 0 for a directory
 * @param expiration the expiration time; the tree does not store it for a key with a lease (see
 *     {@link RowPreviews})
 * @param lease the ID of the v3 lease, or 0 for none
 * @param timeLeft what to show of the lease; present only in a row that {@link RowPreviews} has completed
 */
public record TreeEntry(
        TreePath key,
        boolean isDirectory,
        String valuePreview,
        int valueBytes,
        Optional<Instant> expiration,
        long lease,
        long modRevision,
        long createRevision,
        Optional<TimeLeft> timeLeft) {

    static final int MAX_PREVIEW_CHARS = 100;

    public static final int UNKNOWN_SIZE = -1;

    public static TreeEntry of(KeyNode node) {
        return new TreeEntry(
                node.path(),
                node instanceof DirectoryNode,
                node.value().map(TreeEntry::valuePreview).orElse(""),
                node instanceof KeyRow ? node.value().map(Bytes::size).orElse(UNKNOWN_SIZE) : 0,
                node.expiration().filter(_ -> node.lease() == 0),
                node.lease(),
                node.modRevision(),
                node.createRevision(),
                Optional.empty());
    }

    /** Creates an entry for a directory that is known to exist, but has not been read. */
    public static TreeEntry directory(TreePath key, long createRevision) {
        return new TreeEntry(key, true, "", 0, Optional.empty(), 0, createRevision, createRevision, Optional.empty());
    }

    /** Creates a directory entry from a marker key, which the web UI e3w stores to represent a directory. */
    static TreeEntry fromDirectoryMarker(KeyRow marker) {
        return new TreeEntry(
                marker.path(), true, "", 0, Optional.empty(), 0, marker.modRevision(), 0, Optional.empty());
    }

    /** Whether the key was listed without its value. */
    public boolean lacksValue() {
        return valueBytes == UNKNOWN_SIZE;
    }

    TreeEntry at(TreePath path) {
        return new TreeEntry(
                path, isDirectory, valuePreview, valueBytes, expiration, lease, modRevision, createRevision, timeLeft);
    }

    TreeEntry withSize(int bytes) {
        return new TreeEntry(
                key, isDirectory, valuePreview, bytes, expiration, lease, modRevision, createRevision, timeLeft);
    }

    /** Whether the key has a lease whose TTL has not been read. */
    public boolean hasUnknownTtl() {
        return lease != 0 && expiration.isEmpty();
    }

    /** The remaining TTL as a row shows it; empty if there is none, or it is unknown. */
    public String ttlText(Instant now, Texts texts) {
        return timeLeft.map(left -> left.text(texts))
                .or(() -> expiration.map(end -> texts.duration(Duration.between(now, end))))
                .orElse("");
    }

    /** Returns a copy with the lazily loaded preview, lease and expiration. */
    public TreeEntry with(String preview, long leaseId, Optional<Instant> newExpiration) {
        return new TreeEntry(
                key,
                isDirectory,
                preview,
                valueBytes,
                newExpiration,
                leaseId,
                modRevision,
                createRevision,
                Optional.empty());
    }

    TreeEntry with(TimeLeft left, Optional<Instant> end) {
        return new TreeEntry(
                key, isDirectory, valuePreview, valueBytes, end, lease, modRevision, createRevision, Optional.of(left));
    }

    /**
     * Converts this entry, which must be a directory, to a {@code DirectoryNode}. The node has the expiration time but
     * no remaining TTL, which would be valid only at the moment of the read.
     */
    DirectoryNode asDirectory() {
        if (!isDirectory) {
            throw new IllegalStateException(key + " is not a directory");
        }
        return new DirectoryNode(key, expiration, Optional.empty(), modRevision, createRevision);
    }

    /** Whether the revisions are meaningful. A v3 directory is implied by its keys and has no revision of its own. */
    public boolean hasRevisions() {
        return createRevision > 0;
    }

    public String name() {
        return key.label();
    }

    /**
     * Returns a one-line preview of a value: the start of a text, or the summary of a Kubernetes value. Returns an
     * empty string for other binary data.
     */
    public static String valuePreview(Bytes value) {
        return valuePreview(ByteKind.summary(value)
                .orElseGet(() -> ByteKind.of(value) == ByteKind.TEXT ? JsonEscapes.readable(value.text()) : ""));
    }

    /** Returns the start of the text as a single line. Each run of whitespace becomes one space. */
    public static String valuePreview(String value) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (Character.isWhitespace(c)) {
                if (!line.isEmpty() && line.charAt(line.length() - 1) != ' ') {
                    line.append(' ');
                }
            } else if (line.length() < MAX_PREVIEW_CHARS) {
                line.append(c);
            } else {
                boolean splitsSurrogatePair = Character.isHighSurrogate(line.charAt(line.length() - 1));
                line.setLength(line.length() - (splitsSurrogatePair ? 1 : 0));
                return line.toString().stripTrailing() + "\u2026";
            }
        }
        return line.toString().stripTrailing();
    }
}
