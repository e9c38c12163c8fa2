package io.e3fx.app.exchange;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Keys that fit a format, ready to be written. Thread-safe.
 *
 * @param entries in the order of the file
 */
record Export(FileFormat format, char separator, Spool entries, int keyCount, Losses losses) implements AutoCloseable {

    private static final int MAX_PREVIEW_CHARACTERS = 2_000;

    /** The beginning of the file, without its byte-order mark. */
    String preview() throws IOException {
        StringWriter out = new StringWriter();
        // One character may be the byte-order mark.
        write(out, () -> out.getBuffer().length() > MAX_PREVIEW_CHARACTERS + 1, _ -> {});
        String text = out.toString().replaceFirst("^\uFEFF", "");
        return text.length() > MAX_PREVIEW_CHARACTERS ? text.substring(0, MAX_PREVIEW_CHARACTERS) + "\u2026" : text;
    }

    /**
     * Writes beside the target and renames the result, so a failure or an interruption leaves the target as it was.
     *
     * @param place a file, which is replaced, or a folder, which must not exist
     * @param progress receives the number of keys so far
     */
    void write(Path place, IntConsumer progress) throws IOException {
        Path target = place.toAbsolutePath();
        if (format == FileFormat.FOLDER && Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        Path temporary = format == FileFormat.FOLDER
                ? Files.createTempDirectory(target.getParent(), ".export")
                : Files.createTempFile(target.getParent(), ".export", ".tmp");
        try {
            if (format == FileFormat.FOLDER) {
                // A temporary directory has other permissions than a new folder.
                Path folder = Files.createDirectory(temporary.resolve("keys"));
                writeFolder(folder, progress);
                checkInterruption();
                Files.move(folder, target);
            } else {
                writeFile(temporary, progress);
                checkInterruption();
                Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            delete(temporary);
        }
    }

    private void writeFile(Path file, IntConsumer progress) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            write(out, Thread.currentThread()::isInterrupted, progress);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
        try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
            written.force(true);
        }
    }

    private void writeFolder(Path folder, IntConsumer progress) throws IOException {
        for (FileEntry entry : until(Thread.currentThread()::isInterrupted, progress)) {
            Path file = folder.resolve(entry.name().text().replace(separator, '/'));
            Files.createDirectories(file.getParent());
            Files.write(file, entry.value().toArray());
        }
    }

    /** Writes the text of the file, or of a folder the names, and ends it early once it is enough. */
    void write(Writer out, BooleanSupplier isEnough, IntConsumer progress) throws IOException {
        Iterable<FileEntry> some = until(isEnough, progress);
        switch (format) {
            case NESTED_JSON -> JsonFile.writeNested(some, separator, out);
            case FLAT_JSON -> JsonFile.writeFlat(some, out);
            case ETCDCTL -> JsonFile.writeEtcdctl(some, out);
            case YAML -> YamlFile.write(some, separator, out);
            case ENV -> EnvFile.write(some, out);
            case PROPERTIES -> PropertiesFile.write(some, out);
            case CSV -> CsvFile.write(some, out);
            case FOLDER -> {
                for (FileEntry entry : some) {
                    out.append(entry.name().text()).append('\n');
                }
            }
        }
    }

    private Iterable<FileEntry> until(BooleanSupplier isEnough, IntConsumer progress) {
        return () -> new Iterator<>() {
            private final Iterator<Spool.Item> items = entries.iterator();
            private int count;

            @Override
            public boolean hasNext() {
                return !isEnough.getAsBoolean() && items.hasNext();
            }

            @Override
            public FileEntry next() {
                progress.accept(++count);
                return items.next().entry();
            }
        };
    }

    private static void checkInterruption() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
    }

    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    delete(child);
                }
            }
        }
        Files.deleteIfExists(path);
    }

    @Override
    public void close() {
        entries.close();
    }
}
