package io.e3fx.launcher.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.e3fx.files.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * A file with all that a cluster held, but for its members: a snapshot of one of them. It begins with a word and the number
 * of its form, and ends with a SHA-256 of all before; only members read the rest. Immutable.
 *
 * @param file where it is
 */
public record SavedCluster(Path file) {

    private static final byte[] WORD = "e3fx-snap".getBytes(US_ASCII);

    /** The newest that members of this version read. */
    private static final int NEWEST_FORM = 3;

    private static final int DIGEST_BYTES = 32;
    private static final int PIECE_BYTES = 1 << 16;

    /**
     * Checks that a cluster can be founded from the file.
     *
     * @throws ClusterException with a line for the user
     */
    public void check() throws ClusterException {
        if (!Files.isRegularFile(file)) {
            throw new ClusterException("no such file: " + file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(WORD.length + 1);
            if (head.length <= WORD.length || !Arrays.equals(WORD, Arrays.copyOf(head, WORD.length))) {
                throw new ClusterException(file + " was not written by 'e3fx save'");
            }
            if (head[WORD.length] > NEWEST_FORM) {
                throw new ClusterException(file + " was saved by a newer version of e3fx");
            }
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(head);
            long left = Files.size(file) - head.length - DIGEST_BYTES;
            while (left > 0) {
                byte[] piece = in.readNBytes((int) Math.min(left, PIECE_BYTES));
                digest.update(piece);
                left = piece.length == 0 ? 0 : left - piece.length;
            }
            if (!MessageDigest.isEqual(digest.digest(), in.readNBytes(DIGEST_BYTES))) {
                throw new ClusterException(file + " is corrupt");
            }
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterOpening.reason(e), e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /**
     * Copies the file for the user alone, since it holds hashes of passwords. The copy is complete or not there.
     *
     * @param target replaced
     * @throws ClusterException with a line for the user: also when no cluster can be founded from the file
     */
    void copyTo(Path target) throws ClusterException {
        check();
        try {
            AtomicFile.writeSecret(target, out -> Files.copy(file, out));
        } catch (IOException e) {
            throw new ClusterException("cannot write " + target + ": " + ClusterOpening.reason(e), e);
        }
    }
}
