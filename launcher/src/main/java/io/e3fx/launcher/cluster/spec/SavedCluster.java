package io.e3fx.launcher.cluster.spec;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Digests;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A file from which a new cluster can be bootstrapped: an etcd snapshot or database, or the output of {@code e3fx
 * save}. A file from {@code e3fx save} starts with a magic string and a format version and ends with a SHA-256 hash;
 * {@link SaveFileSize} reads what the launcher needs of the content. Immutable.
 *
 * @param file the file, a folder that contains an etcd snapshot, or an etcd data directory
 */
public record SavedCluster(Path file) {

    private static final byte[] MAGIC = "e3fx-snap".getBytes(US_ASCII);

    /** The newest format version that members can read. */
    private static final int NEWEST_FORMAT = 3;

    private static final int DIGEST_BYTES = 32;
    private static final int CHUNK_BYTES = 1 << 16;

    /**
     * Validates the whole file, and selects a heap size for the members that fits its data.
     *
     * @param requested the heap size that the user requested
     * @return absent if the default suffices
     * @throws ClusterException with a message for the user if the file is unusable or its data does not fit
     */
    public Optional<MemberMemory> check(Optional<MemberMemory> requested, int members)
            throws ClusterException, InterruptedException {
        return MemberMemory.requiredFor(dataBytes(), requested, members);
    }

    /** Validates the whole file, and returns the v3 quota that its keys and history need, even if all were leased. */
    public long dataBytes() throws ClusterException, InterruptedException {
        if (isSaveFile()) {
            checkSaveFile();
            return saveFileSize().quotaBytes();
        }
        long[] bytes = {0};
        forEachChange(change -> bytes[0] += bytes(change, true));
        return bytes[0];
    }

    /** Returns the exact size of the v3 keys and history. For an etcd snapshot, it holds all names in memory. */
    public StoreSize storeSize() throws ClusterException, InterruptedException {
        if (isSaveFile()) {
            SaveFileSize size = saveFileSize();
            return new StoreSize(size.v3Bytes(), size.v3HistoryBytes());
        }
        long[] bytes = {0};
        Map<ByteString, Long> live = new HashMap<>();
        forEachChange(change -> {
            long version = bytes(change, change.kv().getLease() != 0);
            bytes[0] += version;
            live.put(change.kv().getKey(), change.isDeletion() ? 0 : version);
        });
        long liveBytes = live.values().stream().mapToLong(Long::longValue).sum();
        return new StoreSize(bytes[0], bytes[0] - liveBytes);
    }

    private static long bytes(Change change, boolean isLeased) {
        return StoreSize.ofVersion(
                (long) change.kv().getKey().size() + change.kv().getValue().size(), isLeased);
    }

    private void forEachChange(SnapshotFile.ChangeVisitor visitor) throws ClusterException, InterruptedException {
        if (!Files.exists(file)) {
            throw new ClusterException("no such file: " + file);
        }
        try (SnapshotFile snapshot = SnapshotFile.open(file, _ -> {})) {
            snapshot.forEachChange(_ -> {}, visitor);
        } catch (SnapshotException e) {
            throw new ClusterException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    /** Reads a file from {@code e3fx save}. */
    public SaveFileSize saveFileSize() throws ClusterException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), CHUNK_BYTES)) {
            in.skipNBytes(MAGIC.length);
            return SaveFileSize.read(in);
        } catch (EOFException e) {
            throw new ClusterException(file + " is corrupt", e);
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    /** Whether the file has the format of {@code e3fx save}, the only one with v2 keys. */
    public boolean isSaveFile() {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(MAGIC, in.readNBytes(MAGIC.length));
        } catch (IOException _) {
            return false;
        }
    }

    public void checkSaveFile() throws ClusterException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(MAGIC.length + 1);
            if (head.length <= MAGIC.length || !Arrays.equals(MAGIC, Arrays.copyOf(head, MAGIC.length))) {
                throw new ClusterException(file + " was not written by 'e3fx save'");
            }
            if (head[MAGIC.length] > NEWEST_FORMAT) {
                throw new ClusterException(file + " was saved by a newer version of e3fx");
            }
            MessageDigest digest = Digests.sha256();
            digest.update(head);
            long left = Files.size(file) - head.length - DIGEST_BYTES;
            while (left > 0) {
                byte[] chunk = in.readNBytes((int) Math.min(left, CHUNK_BYTES));
                digest.update(chunk);
                left = chunk.length == 0 ? 0 : left - chunk.length;
            }
            if (!MessageDigest.isEqual(digest.digest(), in.readNBytes(DIGEST_BYTES))) {
                throw new ClusterException(file + " is corrupt");
            }
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    /**
     * Atomically replaces {@code target} with a copy of the file. Only the user can read the copy, because it contains
     * password hashes.
     *
     * @throws ClusterException with a message for the user
     */
    public void copyTo(Path target) throws ClusterException, InterruptedException {
        try {
            Path source = SnapshotFile.locate(file);
            AtomicFile.writeSecret(target, out -> Files.copy(source, out));
        } catch (IOException e) {
            throw new ClusterException("cannot write " + target + ": " + ClusterException.reason(e), e);
        }
    }
}
