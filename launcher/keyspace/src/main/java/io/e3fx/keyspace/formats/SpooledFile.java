package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.WantedPuts;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.File;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The validated keys of an import file. They are sorted in temporary storage, so a regular file can have any size, and
 * later changes to it have no effect. If the temporary storage fails, {@link UncheckedIOException} is thrown.
 */
public final class SpooledFile implements AutoCloseable {

    /** The entries, each with its key as the sort key. */
    private final Spool<FileEntry> spool = FileEntryCodec.newSpool();

    private final char separator;
    private final Losses losses;
    private final List<Key> lists;
    private final Set<Key> unexpanded;
    private final Predicate<TreePath> mayOmit;
    private final SourceDirectory sourceDirectory;
    private final Optional<Bytes> nameOutside;
    private long keyCount;
    private boolean hasLeadingSeparator;

    /** The positions of the keys that stand for empty mappings. */
    private final BitSet emptyMappings = new BitSet();

    @FunctionalInterface
    private interface Source {
        void readInto(EntryCollector found) throws InvalidFileException;
    }

    /** Reads a file or a folder, and places its keys in the directory that the user typed. Blocks. */
    public SpooledFile(Path path, String directory, char separator, ReadOptions options) throws InvalidFileException {
        this(ImportSource.of(path), directory, separator, options);
    }

    /** Reads any source. Blocks. */
    public SpooledFile(ImportSource source, String directory, char separator, ReadOptions options)
            throws InvalidFileException {
        this(
                source instanceof ImportSource.OnDisk file ? file.path().toString() : "-",
                found -> read(source, separator, found),
                directory,
                separator,
                options);
    }

    /** Reads standard input to its end. Without a format, it must be JSON. Blocks. */
    public SpooledFile(
            InputStream in, Optional<FileFormat> format, String directory, char separator, ReadOptions options)
            throws InvalidFileException {
        this("standard input", found -> KeyFiles.read(in, format, separator, found), directory, separator, options);
    }

    private SpooledFile(String name, Source source, String directory, char separator, ReadOptions options)
            throws InvalidFileException {
        this.separator = separator;
        KeyNaming naming = new KeyNaming(false, separator);
        Losses.Collector warnings = new Losses.Collector();
        try (Spool<FileEntry> named = FileEntryCodec.newSpool()) {
            EntryCollector found = new EntryCollector(Optional.of(named), options);
            source.readInto(found);
            Iterable<FileEntry> entries = () -> named.entries().iterator();
            Bytes prefix = naming.prefix(directory);
            sourceDirectory = SourceDirectory.of(found.contents(), entries, prefix, separator, options);
            Placement placement =
                    Placement.of(found.contents().naming(), entries, sourceDirectory, prefix, separator, warnings);
            boolean expectsAllInside =
                    found.isRangeResponse() || options.stripped().isPresent();
            nameOutside = expectsAllInside
                    ? placement.firstOutside(entries, found.contents().lists())
                    : Optional.empty();
            for (Spool.Item<FileEntry> item : named) {
                spool.add(
                        placement.key(item.sortKey()), item.rank(), item.entry().withName(Bytes.EMPTY));
            }
            checkKeys(warnings);
            if (!spool.iterator().hasNext() && found.contents().losses().count(Loss.LEASED) == 0) {
                warnings.add(Loss.NO_KEYS, "");
            }
            mayOmit = naming.mayOmit(found.contents(), placement, naming.top(placement.prefix()));
            unexpanded = placement.unexpanded(found.contents().losses());
            lists = placement.keys(found.contents().lists());
            losses = found.contents().losses().plus(warnings.losses());
        } catch (UncheckedIOException e) {
            close();
            throw new InvalidFileException(Fault.UNREADABLE, name, String.valueOf(e.getMessage()));
        } catch (InvalidFileException e) {
            close();
            throw e;
        }
    }

    private static void read(ImportSource source, char separator, EntryCollector found) throws InvalidFileException {
        if (!(source instanceof ImportSource.OnDisk file)) {
            KeyFiles.read(source, separator, found);
            return;
        }
        Path path = file.path();
        List<Long> before = version(path.toFile());
        try {
            KeyFiles.read(file, separator, found);
        } catch (InvalidFileException | RuntimeException e) {
            // A parser may throw any exception if the file changes between validation and parsing. So if the file has
            // changed, report the modification instead of the exception.
            if (version(path.toFile()).equals(before)) {
                throw e;
            }
            throw new InvalidFileException(Fault.MODIFIED, path);
        }
        if (!version(path.toFile()).equals(before)) {
            throw new InvalidFileException(Fault.MODIFIED, path);
        }
    }

    private static List<Long> version(File file) {
        return file.isFile() ? List.of(file.length(), file.lastModified()) : List.of();
    }

    private void checkKeys(Losses.Collector warnings) throws InvalidFileException {
        Bytes previous = null;
        for (Spool.Item<FileEntry> item : spool) {
            if (item.sortKey().equals(previous)) {
                throw new InvalidFileException(
                        Fault.DUPLICATE_KEY, item.sortKey().toString(), (int) item.rank());
            }
            previous = item.sortKey();
            if (previous.isEmpty()) {
                warnings.add(Loss.NAME, previous.toString());
            } else {
                emptyMappings.set(Math.toIntExact(keyCount), item.entry().isEmptyMapping());
                keyCount++;
                hasLeadingSeparator |= previous.has(0, separator);
            }
        }
    }

    public long keyCount() {
        return keyCount;
    }

    public FileLists lists() {
        return new FileLists(lists, separator);
    }

    public FileTraits traits() {
        return new FileTraits(!lists.isEmpty(), keyCount > 0 && !hasLeadingSeparator, sourceDirectory, unexpanded);
    }

    /**
     * Returns a name that is outside the {@linkplain ReadOptions#stripped stripped} directory. Without that option, it is
     * a name of etcdctl's JSON that is outside the destination.
     */
    public Optional<Bytes> nameOutside() {
        return nameOutside;
    }

    public Losses losses() {
        return losses;
    }

    /** Whether the file may have omitted the key, so that its absence proves nothing. */
    public boolean mayOmit(TreePath key) {
        return mayOmit.test(key);
    }

    /** Returns what to write to a v3 cluster. An empty mapping is wanted only if its key and subtree are absent. Blocks. */
    public WantedPuts puts(BulkReads<?> destination, Instant now) throws EtcdException, InterruptedException {
        BitSet filled = emptyMappings.isEmpty()
                ? new BitSet()
                : new EmptyMappings(destination, separator)
                        .findFilled(entries(now).iterator(), emptyMappings);
        return WantedPuts.inPlace(entries(now), keyCount, (position, item) -> {
            if (filled.get(position)) {
                return false;
            }
            return !emptyMappings.get(position) || item.targetState() != PlanItem.TargetState.TAKEN;
        });
    }

    /** Returns the keys in order. */
    public Stream<KeyEntry> entries(Instant now) {
        return StreamSupport.stream(spool.spliterator(), false)
                .filter(item -> !item.sortKey().isEmpty())
                .map(item -> KeyNaming.entry(new Key(item.sortKey()), item.entry(), now));
    }

    @Override
    public void close() {
        spool.close();
    }
}
