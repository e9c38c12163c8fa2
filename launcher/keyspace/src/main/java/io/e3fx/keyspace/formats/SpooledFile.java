package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.File;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The validated keys of an import file. They are sorted in temporary storage, so a regular file can have any size, and
 * later changes to it have no effect. If the temporary storage fails, {@link UncheckedIOException} is thrown.
 */
public final class SpooledFile implements AutoCloseable {

    private static final int MAX_BATCH_KEYS = 4096;
    private static final int MAX_BATCH_BYTES = 4 << 20;

    /** The entries, each with its key as the sort key. */
    private final Spool spool = new Spool();

    private final char separator;
    private final Losses losses;
    private final List<Key> listEnds;
    private long keyCount;

    @FunctionalInterface
    private interface Source {
        void readInto(EntryCollector found) throws InvalidFileException;
    }

    /** Reads a file or a folder, and treats each name in it as a complete key. Blocks. */
    public SpooledFile(Path path) throws InvalidFileException {
        this(path, "", TreePath.SLASH);
    }

    /** Reads a file or a folder, and places its keys in the directory that the user typed. Blocks. */
    public SpooledFile(Path path, String directory, char separator) throws InvalidFileException {
        this(path, directory, separator, ListMode.KEYS);
    }

    /** Reads a file or a folder, with a choice of what its lists become. Blocks. */
    public SpooledFile(Path path, String directory, char separator, ListMode lists) throws InvalidFileException {
        this(path.toString(), found -> read(path, separator, found), directory, separator, lists);
    }

    /** Reads standard input to its end. Without a format, it must be JSON. Blocks. */
    public SpooledFile(InputStream in, Optional<FileFormat> format, String directory, char separator, ListMode lists)
            throws InvalidFileException {
        this("standard input", found -> KeyFiles.read(in, format, separator, found), directory, separator, lists);
    }

    private SpooledFile(String name, Source source, String directory, char separator, ListMode lists)
            throws InvalidFileException {
        this.separator = separator;
        Losses.Collector warnings = new Losses.Collector();
        try (Spool named = new Spool()) {
            EntryCollector found = new EntryCollector(Optional.of(named), lists);
            source.readInto(found);
            Placement placement = Placement.of(
                    found.contents().naming(),
                    () -> StreamSupport.stream(named.spliterator(), false)
                            .map(Spool.Item::entry)
                            .iterator(),
                    new KeyNaming(false, separator).prefix(directory),
                    separator,
                    warnings);
            for (Spool.Item item : named) {
                spool.add(
                        placement.key(item.sortKey()), item.rank(), item.entry().withName(Bytes.EMPTY));
            }
            checkKeys(warnings);
            listEnds = placement.keys(found.contents().listEnds());
            losses = found.contents().losses().plus(warnings.losses());
        } catch (UncheckedIOException e) {
            close();
            throw new InvalidFileException(Fault.UNREADABLE, name, String.valueOf(e.getMessage()));
        } catch (InvalidFileException e) {
            close();
            throw e;
        }
    }

    private static void read(Path path, char separator, EntryCollector found) throws InvalidFileException {
        List<Long> before = version(path.toFile());
        try {
            KeyFiles.read(path, separator, found);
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
        for (Spool.Item item : spool) {
            if (item.sortKey().equals(previous)) {
                throw new InvalidFileException(
                        Fault.DUPLICATE_KEY, item.sortKey().toString(), (int) item.rank());
            }
            previous = item.sortKey();
            if (previous.isEmpty()) {
                warnings.add(Loss.NAME, previous.toString());
            } else {
                keyCount++;
            }
        }
        if (previous == null) {
            warnings.add(Loss.NO_KEYS, "");
        }
    }

    /** Returns the number of keys in all batches. */
    public long keyCount() {
        return keyCount;
    }

    /** Warns of list items at the destination that follow the last item in the file. Blocks. */
    public Losses leftoverItems(BulkReads<?> destination) throws EtcdException, InterruptedException {
        return LeftoverItems.find(destination, listEnds, separator);
    }

    public Losses losses() {
        return losses;
    }

    /** Returns the keys in order, in batches that are small enough for a plan. */
    public Iterable<List<KeyEntry>> batches(Instant now) {
        return () -> {
            Iterator<Spool.Item> items = spool.iterator();
            return Stream.generate(() -> nextBatch(items, now))
                    .takeWhile(batch -> !batch.isEmpty())
                    .iterator();
        };
    }

    private List<KeyEntry> nextBatch(Iterator<Spool.Item> items, Instant now) {
        List<KeyEntry> batch = new ArrayList<>();
        for (long bytes = 0; items.hasNext() && batch.size() < MAX_BATCH_KEYS && bytes < MAX_BATCH_BYTES; ) {
            Spool.Item item = items.next();
            FileEntry entry = item.entry();
            Bytes key = item.sortKey();
            if (!key.isEmpty()) {
                batch.add(KeyNaming.entry(new Key(key), entry, now));
                bytes += key.size() + entry.value().size();
            }
        }
        return batch;
    }

    @Override
    public void close() {
        spool.close();
    }
}
