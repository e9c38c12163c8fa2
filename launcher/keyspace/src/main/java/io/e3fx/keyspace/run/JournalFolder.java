package io.e3fx.keyspace.run;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The folder with the logs of one app. A file's name has its cluster's ID, and its extension tells whether its run is
 * unfinished. Each file belongs to at most one tab at a time. Thread-safe.
 */
public final class JournalFolder {
    private static final String FINISHED = ".journal";
    private static final String UNFINISHED = ".unfinished";

    private final Path folder;

    /** The names, without extensions, of the files that are in use. */
    private final Set<String> claimed = ConcurrentHashMap.newKeySet();

    public JournalFolder(Path folder) {
        this.folder = folder;
    }

    /** Returns the store of a tab. The cluster's ID is not needed until the tab has connected. */
    public LogStore of(Supplier<String> clusterId, String addresses) {
        return new LogStore() {
            @Override
            public LogFile create() {
                String name = prefix(clusterId.get()) + UUID.randomUUID();
                claimed.add(name);
                return new StoredFile(name, FINISHED);
            }

            @Override
            public List<LogFile> claimUnfinished(Predicate<String> isForOtherTab) {
                List<LogFile> files = new ArrayList<>();
                for (String name : names(UNFINISHED)) {
                    boolean isWanted = name.startsWith(prefix(clusterId.get())) && !startedAt(name, isForOtherTab);
                    if (isWanted && claimed.add(name)) {
                        files.add(new StoredFile(name, UNFINISHED));
                    }
                }
                return files;
            }

            @Override
            public String addresses() {
                return addresses;
            }
        };
    }

    /** Reads the header without claiming the file, which would hide it from its own tab. */
    private boolean startedAt(String name, Predicate<String> addresses) {
        try {
            return addresses.test(
                    RunLog.readHeader(new StoredFile(name, UNFINISHED)).addresses());
        } catch (IOException _) {
            // The tab that claims the file reports the error.
            return false;
        }
    }

    /** Deletes the logs of finished runs that a killed app has left. Blocks. */
    public void sweep() {
        for (String name : names(FINISHED)) {
            if (claimed.add(name)) {
                new StoredFile(name, FINISHED).close();
            }
        }
    }

    private List<String> names(String extension) {
        File[] files = folder.toFile().listFiles((_, name) -> name.endsWith(extension));
        return Stream.of(files == null ? new File[0] : files)
                .sorted(Comparator.comparingLong(File::lastModified))
                .map(file -> file.getName().substring(0, file.getName().length() - extension.length()))
                .toList();
    }

    private static String prefix(String clusterId) {
        return clusterId.replaceAll("[^A-Za-z0-9-]", "-") + "_";
    }

    /** Opens the file for each call, because a tab may have 1,000 logs. It uses no channel, which an interrupt closes. */
    private final class StoredFile implements LogFile {
        private final String name;
        private volatile String extension;
        private long size;

        StoredFile(String name, String extension) {
            this.name = name;
            this.extension = extension;
            size = location().toFile().length();
        }

        @Override
        public Path location() {
            return folder.resolve(name + extension);
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public long freeBytes() throws IOException {
            Folders.createPrivate(folder);
            // Some network file systems report no sizes.
            return folder.toFile().getTotalSpace() == 0
                    ? Long.MAX_VALUE
                    : folder.toFile().getUsableSpace();
        }

        @Override
        public void write(long offset, byte[] bytes) throws IOException {
            if (offset == 0) {
                Folders.writePrivate(location(), new byte[0]);
            }
            long length = Files.size(location());
            if (length < offset) {
                throw LogParser.corrupt(length);
            }
            try (RandomAccessFile file = new RandomAccessFile(location().toFile(), "rw")) {
                if (length > offset) {
                    file.setLength(offset);
                }
                file.seek(offset);
                file.write(bytes);
            }
            size = offset + bytes.length;
        }

        @Override
        public byte[] read(long offset, int length) throws IOException {
            try (RandomAccessFile file = new RandomAccessFile(location().toFile(), "r")) {
                byte[] bytes = new byte[length];
                file.seek(offset);
                file.readFully(bytes);
                return bytes;
            }
        }

        @Override
        public void keep() throws IOException {
            AtomicFile.sync(location());
            if (!extension.equals(UNFINISHED)) {
                rename(UNFINISHED);
                AtomicFile.sync(folder);
            }
        }

        @Override
        public void release() throws IOException {
            if (!extension.equals(FINISHED)) {
                rename(FINISHED);
            }
        }

        private void rename(String next) throws IOException {
            AtomicFile.rename(location(), folder.resolve(name + next), StandardCopyOption.ATOMIC_MOVE);
            extension = next;
        }

        @Override
        public void close() {
            try {
                Files.deleteIfExists(folder.resolve(name + FINISHED));
            } catch (IOException _) {
                // The next start tries again.
            }
            claimed.remove(name);
        }
    }
}
