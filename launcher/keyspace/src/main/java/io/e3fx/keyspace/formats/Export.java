package io.e3fx.keyspace.formats;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.files.TemporaryPath;
import io.e3fx.keyspace.disk.Spool;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Keys that have been adapted to a format and are ready to be written. Thread-safe.
 *
 * @param entries the entries in output order
 * @param top the name of the one mapping that holds all entries of a nested file; empty for none
 * @param hasLists whether {@link ExportLists} has made a list
 */
public record Export(
        FileFormat format,
        char separator,
        Spool<FileEntry> entries,
        int keyCount,
        Losses losses,
        String top,
        boolean hasLists)
        implements AutoCloseable {

    private static final int MAX_PREVIEW_CHARACTERS = 2_000;

    /** Creates a spool for the entries of an export. */
    public static Spool<FileEntry> newEntries() {
        return FileEntryCodec.newSpool();
    }

    /** The beginning of the file, without its byte-order mark. For Kubernetes it lists the objects, to keep Secrets masked. */
    public String preview() throws IOException {
        if (format == FileFormat.KUBERNETES) {
            return new Export(FileFormat.FOLDER, separator, entries, keyCount, losses, top, false).preview();
        }
        StringWriter out = new StringWriter();
        // Allow one extra character for the byte-order mark.
        write(out, () -> out.getBuffer().length() > MAX_PREVIEW_CHARACTERS + 1, _ -> {});
        String text = out.toString().replaceFirst("^\uFEFF", "");
        return text.length() > MAX_PREVIEW_CHARACTERS ? text.substring(0, MAX_PREVIEW_CHARACTERS) + "\u2026" : text;
    }

    /** The whole file without its byte-order mark; absent if it is longer than the limit. */
    public Optional<String> text(int maxCharacters) throws IOException {
        StringWriter out = new StringWriter();
        BooleanSupplier isTooLong = () -> out.getBuffer().length() > maxCharacters;
        write(out, isTooLong, _ -> {});
        return isTooLong.getAsBoolean()
                ? Optional.empty()
                : Optional.of(out.toString().replaceFirst("^\uFEFF", ""));
    }

    /**
     * Writes to a temporary location next to the target and then renames it, so that a failure or an interruption
     * leaves the target unchanged. Only the current user can read the result.
     *
     * @param path a file, which is replaced, or a folder, which must not exist
     * @param progress receives the number of keys so far
     */
    public void write(Path path, IntConsumer progress) throws IOException {
        Path target = path.toAbsolutePath();
        if (format == FileFormat.FOLDER) {
            writeFolder(target, progress);
            return;
        }
        try (AtomicFile file = AtomicFile.open(target)) {
            try (Writer out =
                    new BufferedWriter(new OutputStreamWriter(file.out(), StandardCharsets.UTF_8.newEncoder()))) {
                write(out, Thread.currentThread()::isInterrupted, progress);
            }
            checkInterruption();
            file.commit();
        } catch (JacksonIOException e) {
            checkInterruption();
            throw e.getCause();
        } catch (ClosedChannelException e) {
            checkInterruption();
            throw e;
        }
    }

    /** Writes any format but a folder to a stream, and closes it. After a failure, JSON and CSV are left unfinished. */
    public void write(OutputStream stream) throws IOException {
        if (format != FileFormat.CSV) {
            writeText(stream);
            return;
        }
        try (stream) {
            PipedCsv csv = new PipedCsv(stream);
            writeText(csv);
            csv.finish();
        }
    }

    private void writeText(OutputStream stream) throws IOException {
        try (Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8.newEncoder()))) {
            write(out, () -> false, _ -> {});
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private void writeFolder(Path target, IntConsumer progress) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        try (TemporaryPath folder = TemporaryPath.beside(target)) {
            folder.createFolder();
            Path temporary = folder.path();
            for (FileEntry entry : until(Thread.currentThread()::isInterrupted, progress, Spool.Item::entry)) {
                Path file = temporary.resolve(entry.name().text().replace(separator, '/'));
                Folders.writePrivate(file, entry.value().toArray());
            }
            checkInterruption();
            AtomicFile.rename(temporary, target);
        } catch (ClosedChannelException e) {
            checkInterruption();
            throw e;
        }
    }

    /** Writes the file's text, or the file names for a folder. Stops early once {@code shouldStop} returns true. */
    void write(Writer out, BooleanSupplier shouldStop, IntConsumer progress) throws IOException {
        Iterable<FileEntry> some = until(shouldStop, progress, Spool.Item::entry);
        Iterable<Spool.Item<FileEntry>> nested = until(shouldStop, progress, item -> item);
        format.definition().write(new FormatDefinition.Output(some, nested, top, separator), out);
    }

    private <T> Iterable<T> until(
            BooleanSupplier shouldStop, IntConsumer progress, Function<Spool.Item<FileEntry>, T> part) {
        return () -> new Iterator<>() {
            private final Iterator<Spool.Item<FileEntry>> items = entries.iterator();
            private int count;

            @Override
            public boolean hasNext() {
                return !shouldStop.getAsBoolean() && items.hasNext();
            }

            @Override
            public T next() {
                progress.accept(++count);
                return part.apply(items.next());
            }
        };
    }

    private static void checkInterruption() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() {
        entries.close();
    }
}
