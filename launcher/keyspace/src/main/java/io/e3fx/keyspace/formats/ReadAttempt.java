package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/** What one reader makes of a text: its keys, in temporary storage, or its fault. Confined to one thread. */
final class ReadAttempt implements AutoCloseable {

    @FunctionalInterface
    interface Reader {
        void readInto(EntryCollector entries) throws IOException, InvalidFileException;
    }

    /** Sorted by name. The rank is the line, or 0 if the reader does not know it. */
    private final Spool<FileEntry> keys = FileEntryCodec.newSpool();

    private final EntryCollector collector;
    private Optional<InvalidFileException> fault = Optional.empty();

    /** Runs the reader. Blocks. */
    ReadAttempt(Reader reader, ReadOptions options) {
        collector = new EntryCollector(Optional.of(keys), options);
        try {
            reader.readInto(collector);
            requireUniqueNames();
        } catch (InvalidFileException e) {
            fault = Optional.of(e);
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void requireUniqueNames() throws InvalidFileException {
        Bytes previous = null;
        for (Spool.Item<FileEntry> key : keys) {
            if (key.sortKey().equals(previous)) {
                throw new InvalidFileException(
                        Fault.DUPLICATE_KEY, key.sortKey().toString(), (int) key.rank());
            }
            previous = key.sortKey();
        }
    }

    Optional<InvalidFileException> fault() {
        return fault;
    }

    boolean failsWith(Fault wanted) {
        return fault.filter(failure -> failure.fault() == wanted).isPresent();
    }

    /** Whether the reader accepts the text, and finds a key in it. */
    boolean givesKeys() {
        return fault.isEmpty() && keys.iterator().hasNext();
    }

    boolean reports(Loss loss) {
        return collector.contents().losses().count(loss) > 0;
    }

    boolean hasFullNames() {
        return collector.contents().naming() == FileContents.Naming.WHOLE;
    }

    Optional<Bytes> findName(Predicate<Bytes> test) {
        return keys.entries().map(FileEntry::name).filter(test).findFirst();
    }

    boolean hasName(Predicate<String> test) {
        return findName(name -> test.test(name.text())).isPresent();
    }

    /** Returns the earliest key that the other attempt lacks, or gives another value. */
    Optional<Spool.Item<FileEntry>> firstKeyNotIn(ReadAttempt other) {
        return firstKeyNotIn(other, _ -> false);
    }

    /** Whether the other attempt has all of these keys with the same values, except for some names. */
    boolean differsOnlyIn(Predicate<String> names, ReadAttempt other) {
        return firstKeyNotIn(other, names).isEmpty();
    }

    /** Whether a key that starts on one of the lines, numbered from 1, has such a value. */
    boolean hasValue(IntPredicate lines, Predicate<String> test) {
        return StreamSupport.stream(keys.spliterator(), false)
                .anyMatch(key -> lines.test((int) key.rank())
                        && test.test(key.entry().value().text()));
    }

    private Optional<Spool.Item<FileEntry>> firstKeyNotIn(ReadAttempt other, Predicate<String> ignored) {
        Iterator<Spool.Item<FileEntry>> others = other.keys.iterator();
        Spool.Item<FileEntry> counterpart = null;
        Spool.Item<FileEntry> first = null;
        for (Spool.Item<FileEntry> key : keys) {
            while (others.hasNext() && (counterpart == null || isBefore(counterpart, key))) {
                counterpart = others.next();
            }
            boolean isShared = counterpart != null && counterpart.entry().equals(key.entry());
            boolean isEarlier = first == null || key.rank() < first.rank();
            if (!isShared && isEarlier && !ignored.test(key.sortKey().text())) {
                first = key;
            }
        }
        return Optional.ofNullable(first);
    }

    private static boolean isBefore(Spool.Item<FileEntry> one, Spool.Item<FileEntry> other) {
        return one.sortKey().compareTo(other.sortKey()) < 0;
    }

    @Override
    public void close() {
        keys.close();
    }
}
