package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.snapshot.SnapshotException.Reason;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;

/** Finds the snapshot in a folder, by the rule of {@link SnapshotChoice}. */
final class BackupFolder {
    /** A folder with more files and subfolders is not a backup, and is not searched. */
    static final int MAX_ENTRIES = 10_000;

    private BackupFolder() {}

    /**
     * Returns the folder's database or, if it has none with keys, its only archive. A file that cannot be read is an error,
     * because it might be the newest snapshot.
     */
    static Path locate(Path folder) throws IOException, InterruptedException {
        Optional<Path> member = memberDatabase(folder);
        if (member.isPresent() && !SnapshotChoice.lacksKeys(member.get())) {
            return member.get();
        }
        var choice = new SnapshotChoice();
        List<String> archives = new ArrayList<>();
        Map<Object, List<Path>> seen = new HashMap<>();
        for (Path file : files(folder)) {
            DatabaseFile.checkInterrupted();
            String name = portable(folder.relativize(file));
            byte[] head = DatabaseFile.head(file);
            if (SnapshotChoice.isCandidate(portable(file.toAbsolutePath().normalize()), head) && isNew(file, seen)) {
                var _ = choice.add(name, file);
            } else if (Unpacking.isPacked(new String(head, ISO_8859_1)) && isNew(file, seen)) {
                archives.add(name);
            }
        }
        Optional<Path> database = choice.selected().map(folder::resolve).or(() -> member);
        if (database.isPresent() && (archives.isEmpty() || !SnapshotChoice.lacksKeys(database.get()))) {
            String name = portable(folder.relativize(database.get()));
            for (String archive : archives) {
                if (!archive.equals(name + ".gz") && mayHoldSnapshot(folder.resolve(archive))) {
                    throw SnapshotException.ambiguous(List.of(name, archive));
                }
            }
            return database.get();
        }
        return switch (archives.size()) {
            case 0 ->
                throw new SnapshotException(Reason.NOT_FOUND, "the directory has no etcd snapshot or member/snap/db");
            case 1 -> folder.resolve(archives.getFirst());
            default -> throw SnapshotException.ambiguous(archives);
        };
    }

    /** A damaged archive counts, so that an older backup cannot silently take its place. */
    private static boolean mayHoldSnapshot(Path archive) throws IOException, InterruptedException {
        try (DatabaseFile _ = DatabaseFile.open(archive, _ -> {})) {
            return true;
        } catch (SnapshotException e) {
            return e.reason() != Reason.ARCHIVE && e.reason() != Reason.FOREIGN;
        }
    }

    /** Returns the database if the folder is any folder of a data directory. Such a folder need not be searched. */
    private static Optional<Path> memberDatabase(Path folder) {
        boolean isWal = folder.toAbsolutePath().normalize().endsWith("wal");
        return SnapshotChoice.MEMBER_DATABASES.stream()
                .map(name -> folder.resolve(isWal && name.equals("db") ? "../snap/db" : name))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Returns the files below the folder, in order. Follows links to files, but not to folders. */
    static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        Queue<Path> folders = new ArrayDeque<>(List.of(folder));
        for (int count = 0; !folders.isEmpty(); ) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(folders.remove())) {
                for (Path child : children) {
                    if (++count > MAX_ENTRIES) {
                        throw new SnapshotException(
                                Reason.NOT_FOUND,
                                "the directory has more than " + MAX_ENTRIES + " files; specify the snapshot file");
                    }
                    if (Files.isRegularFile(child)) {
                        files.add(child);
                    } else if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS) && !child.endsWith("lost+found")) {
                        folders.add(child);
                    }
                }
            }
        }
        return files.stream().sorted().toList();
    }

    /** Records the file, and returns false if it was seen under another name. Windows has no file keys. */
    private static boolean isNew(Path file, Map<Object, List<Path>> seen) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        Object key =
                Objects.requireNonNullElse(attributes.fileKey(), List.of(attributes.size(), attributes.creationTime()));
        List<Path> similar = seen.computeIfAbsent(key, _ -> new ArrayList<>());
        for (Path other : similar) {
            if (Files.isSameFile(file, other)) {
                return false;
            }
        }
        return similar.add(file);
    }

    static String portable(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }
}
