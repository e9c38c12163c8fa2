package io.e3fx.node.raft.log;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.InsufficientHeapException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * This member's snapshot files, named {@code TERM-INDEX.snap} in hex. A snapshot is moved into place only when it is
 * complete and synced. Thread-safe.
 *
 * <p>To install a snapshot, Ratis calls {@code pause()}, swaps the directory with two renames, calls
 * {@code getLatestSnapshot()}, and deletes the log. The fsyncs and the repairs at startup depend on that order.
 */
public final class SnapshotFiles implements StateMachineStorage {
    private static final String UNFINISHED = ".tmp";
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.snap");

    private final Path folder;
    private final Path unfinished;
    private final int retained;

    /**
     * The newest snapshot, cached because Ratis's log appenders ask for it on every iteration. Empty means that there
     * is no snapshot. Null means unknown, so the directory must be listed. The value is null before the first read, and
     * while a snapshot from the leader is being installed.
     */
    private final AtomicReference<@Nullable Optional<SingleFileSnapshotInfo>> cachedLatest = new AtomicReference<>();

    /**
     * Creates missing directories and deletes incomplete files from an earlier run.
     *
     * @param retained the number of snapshots to retain
     */
    public SnapshotFiles(Path folder, int retained) throws IOException {
        if (retained < 1) {
            throw new IllegalArgumentException("at least one snapshot must be retained: " + retained);
        }
        this.retained = retained;
        this.folder = folder.toAbsolutePath();
        this.unfinished = this.folder.resolveSibling(this.folder.getFileName() + UNFINISHED);
        Files.createDirectories(this.folder);
        List<Path> aside = movedAsideDirectories();
        for (Path ours : aside) {
            restoreFrom(ours);
        }
        newest(); // This call syncs the newest snapshot, which the previous run may not have done.
        for (Path ours : aside) {
            Folders.delete(ours);
        }
        Folders.delete(unfinished);
        Files.createDirectories(unfinished);
    }

    /**
     * Returns the {@code snap.tmpDATE} directories, oldest first. Ratis moves the local snapshots there while it
     * installs a leader's snapshot.
     */
    private List<Path> movedAsideDirectories() throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(folder.getFileName() + UNFINISHED) + "\\d{8}-\\d{6}_\\d{3}");
        try (Stream<Path> files = Files.list(folder.resolveSibling("."))) {
            return files.map(Path::normalize)
                    .filter(file -> name.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /**
     * Recovers from a crash during the installation of a leader's snapshot, by moving the newest local snapshot back
     * from {@code aside}. Ratis moves the local snapshots aside before it moves the leader's snapshot in. A crash
     * between these steps leaves the member without a snapshot.
     */
    private void restoreFrom(Path aside) throws IOException {
        Optional<Found> ours = listSnapshots(aside).stream().findFirst();
        Optional<Found> inPlace = listSnapshots(folder).stream().findFirst();
        if (ours.isPresent()
                && (inPlace.isEmpty()
                        || inPlace.get().termIndex().compareTo(ours.get().termIndex()) < 0)) {
            Files.move(
                    ours.get().path(), folder.resolve(ours.get().path().getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /**
     * Writes and syncs a snapshot, and deletes the oldest ones.
     *
     * <p>Fails if the snapshot directory is missing, which happens while Ratis installs a snapshot from the leader.
     * Recreating the directory here would break that installation.
     *
     * @return the snapshot file
     */
    public synchronized Path write(Applied applied) throws IOException {
        return write(applied, UnaryOperator.identity());
    }

    /** Like {@link #write}, but fails if the snapshot would {@linkplain SpaceReserve nearly fill the disk}. */
    public synchronized Path writeIfSpaceRemains(Applied applied) throws IOException {
        File disk = unfinished.toFile();
        long replacedBytes = listSnapshots(folder).stream()
                .skip(retained - 1)
                .mapToLong(old -> old.path().toFile().length())
                .sum();
        // Some file systems report no size, and then no free space either.
        if (disk.getTotalSpace() == 0) {
            return write(applied);
        }
        return write(applied, out -> new SpaceReserve(out, () -> disk.getUsableSpace() + replacedBytes));
    }

    private Path write(Applied applied, UnaryOperator<OutputStream> filter) throws IOException {
        Optional<SingleFileSnapshotInfo> before = cachedLatest.get();
        String name = String.format("%016x-%016x.snap", applied.raftTerm(), applied.raftIndex());
        Path temporary = unfinished.resolve(name);
        Path target = folder.resolve(name);
        AtomicFile.write(temporary, target, out -> AppliedCodec.write(applied, filter.apply(out)));
        deleteAllButNewest(retained);
        if (before != null) {
            cachedLatest.compareAndSet(before, newest().map(Found::info));
        }
        return target;
    }

    /** Returns the total size of the snapshots. */
    public long sizeBytes() {
        return Folders.sizeBytes(folder);
    }

    /** Deletes the snapshots before the newest, which is the only one that a member reads. */
    public synchronized void deleteOlder() throws IOException {
        deleteAllButNewest(1);
    }

    private void deleteAllButNewest(int count) throws IOException {
        for (Found old : listSnapshots(folder).stream().skip(count).toList()) {
            Files.deleteIfExists(old.path());
        }
    }

    /** Syncs a snapshot from the leader. Must be called after it is fully received and before it is installed. */
    public void syncReceived() throws IOException {
        cachedLatest.set(null);
        IncomingSnapshots.sync(unfinished);
    }

    /**
     * Reads the newest snapshot.
     *
     * @throws CorruptDataException if it is corrupt, which is unrecoverable because the preceding log has been purged
     * @throws InsufficientHeapException if its keys do not fit in the heap
     */
    public Optional<Applied> readNewest(Heap heap) throws IOException {
        Optional<Found> newest = newest();
        cachedLatest.set(newest.map(Found::info));
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(newest.get().path())) {
            return Optional.of(AppliedCodec.read(in, heap));
        } catch (InsufficientHeapException e) {
            throw e;
        } catch (CorruptDataException | IOException e) {
            throw new CorruptDataException("snapshot " + newest.get().path() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the newest snapshot, which is guaranteed to be synced. The guarantee matters when a snapshot from the
     * leader is installed: {@code RaftLog.onSnapshotInstalled} calls this method and then deletes the log that the
     * snapshot replaces.
     */
    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        Optional<SingleFileSnapshotInfo> newest = cachedLatest.get();
        try {
            return (newest == null ? newest().map(Found::info) : newest).orElse(null);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list or fsync the snapshots in " + folder, e);
        }
    }

    /**
     * Returns the term and index of the last log entry that the newest snapshot covers, or
     * {@link TermIndex#INITIAL_VALUE} if there is no snapshot.
     */
    public TermIndex newestEntry() throws IOException {
        return newest().map(Found::termIndex).orElse(TermIndex.INITIAL_VALUE);
    }

    private Optional<Found> newest() throws IOException {
        Optional<Found> newest = listSnapshots(folder).stream().findFirst();
        if (newest.isPresent()) {
            try {
                AtomicFile.sync(newest.get().path());
                AtomicFile.sync(folder);
                AtomicFile.sync(folder.resolveSibling("."));
            } catch (NoSuchFileException e) {
                // A leader's snapshot is replacing the file. Ratis will ask for the newest snapshot again.
            }
        }
        return newest;
    }

    @Override
    public File getSnapshotDir() {
        return folder.toFile();
    }

    @Override
    public File getTmpDir() {
        return unfinished.toFile();
    }

    @Override
    public void init(RaftStorage storage) {
        // Nothing to do: the constructor has created the directories.
    }

    @Override
    public void format() {
        // Nothing to do. Ratis calls this only when it creates a new log. A snapshot that already exists, such as one
        // from --initial-snapshot, must be kept.
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
        // Nothing to do: write() deletes old snapshots, so that the apply thread does not have to.
    }

    private static List<Found> listSnapshots(Path folder) throws IOException {
        return Folders.children(folder).stream()
                .flatMap(path -> Found.of(path).stream())
                .sorted((one, other) -> other.termIndex().compareTo(one.termIndex()))
                .toList();
    }

    private record Found(Path path, TermIndex termIndex) {
        static Optional<Found> of(Path path) {
            Matcher name = NAME.matcher(path.getFileName().toString());
            if (!name.matches()) {
                return Optional.empty();
            }
            long term = Long.parseUnsignedLong(name.group(1), 16);
            long index = Long.parseUnsignedLong(name.group(2), 16);
            return Optional.of(new Found(path, TermIndex.valueOf(term, index)));
        }

        SingleFileSnapshotInfo info() {
            return new SingleFileSnapshotInfo(new FileInfo(path, null), termIndex);
        }
    }
}
