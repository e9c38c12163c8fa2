package io.e3fx.app.editor;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Digests;
import io.e3fx.files.Folders;
import io.e3fx.launcher.client.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The drafts of one cluster as files, one for each key, each replaced as a whole and readable by its owner alone. Not
 * for the FX thread. Confined to one thread at a time.
 */
final class DraftFiles {

    /** A file holds what was read and what is typed; longer ones are left on the disk and not read. */
    static final long MOST_FILE_BYTES = 64L * 1024 * 1024;

    private static final String SUFFIX = ".draft";
    private static final String DAMAGED = ".damaged";

    /** Six bytes for a character of two, at worst, and what else there is. */
    private static final int GROWTH = 3;

    private final Path folder;
    private final DraftLimits limits;

    /** The files in this folder, which need not exist. */
    DraftFiles(Path folder, DraftLimits limits) {
        this.folder = folder;
        this.limits = limits;
    }

    /**
     * What was found.
     *
     * @param drafts those that could be read
     * @param damaged files that could not; they were renamed, so that nothing overwrites them
     */
    record Found(List<Draft> drafts, List<Path> damaged) {}

    /** As many as there is room for; others stay on the disk. */
    Found load() throws IOException {
        List<Draft> drafts = new ArrayList<>();
        List<Path> damaged = new ArrayList<>();
        for (Path file : files()) {
            if (!limits.haveRoom(drafts)) {
                break;
            }
            Optional<Draft> draft = read(file);
            if (draft.isEmpty()) {
                damaged.add(setAside(file));
                continue;
            }
            drafts.add(draft.get());
            // Format 1 derived the name from another spelling of the key.
            Path expected = file(draft.get().key());
            if (!Files.exists(expected)) {
                Files.move(file, expected);
            }
        }
        return new Found(drafts, damaged);
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
        }
    }

    private static Path setAside(Path file) throws IOException {
        Path aside = file.resolveSibling(file.getFileName() + DAMAGED);
        return Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
    }

    private Optional<Draft> read(Path file) {
        try {
            if (Files.size(file) > MOST_FILE_BYTES) {
                return Optional.empty();
            }
            return Optional.of(DraftJson.parse(Files.readString(file, StandardCharsets.US_ASCII)));
        } catch (IOException | IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    /**
     * Replaces what was kept of this key.
     *
     * @throws IOException with the file's name
     */
    void save(Draft draft) throws IOException {
        Folders.createPrivate(folder);
        byte[] content = DraftJson.render(fitting(draft)).getBytes(StandardCharsets.US_ASCII);
        AtomicFile.writeSecret(file(draft.key()), out -> out.write(content));
    }

    /** A merge is left out where with it the file would be too long to be read again. */
    private static Draft fitting(Draft draft) {
        return GROWTH * draft.bytes() > MOST_FILE_BYTES ? draft.withoutMerge() : draft;
    }

    /** Forgets a draft, unless its file holds another one by now: that of a second window. */
    void remove(Draft draft) throws IOException {
        Path file = file(draft.key());
        if (read(file).filter(there -> !isSame(there, draft)).isEmpty()) {
            Files.deleteIfExists(file);
        }
    }

    /** A file does not hold what was left of a time to live. */
    private static boolean isSame(Draft one, Draft other) {
        return one.text().equals(other.text())
                && one.base().modRevision() == other.base().modRevision()
                && one.merge()
                        .map(UnfinishedMerge::progress)
                        .equals(other.merge().map(UnfinishedMerge::progress));
    }

    /** A key may be longer than a file's name and hold what no file's name may. */
    private Path file(Key key) {
        String name = key + (key.separator() == Key.SLASH ? "" : "\0" + key.separator()) + (key.isOwn() ? "\0" : "");
        byte[] digest = Digests.sha256().digest(name.getBytes(StandardCharsets.UTF_16BE));
        return folder.resolve(HexFormat.of().formatHex(digest, 0, 16) + SUFFIX);
    }
}
