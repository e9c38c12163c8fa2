package io.e3fx.app.keys.drafts;

import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Digests;
import io.e3fx.files.Folders;
import io.e3fx.files.SaveTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stores the drafts of one cluster ID, one file per connection and key. Files are replaced atomically and are readable
 * only by their owner. Must not be called on the FX thread. Confined to one thread at a time.
 *
 * <p>A draft is fsynced shortly after typing, with the revision that was read. A corrupt file is renamed to {@code
 * .damaged}.
 */
public final class DraftFiles {

    /**
     * The maximum size of a draft file, which holds both the original and the edited value. A larger file is treated as
     * corrupt.
     */
    static final long MAX_FILE_BYTES = 64L * 1024 * 1024;

    private static final String SUFFIX = ".draft";
    private static final String CORRUPT_SUFFIX = ".damaged";

    /** The subfolder for drafts that record their connection. Earlier releases, which cannot read them, do not look there. */
    private static final String WITH_ORIGIN = "connections";

    /**
     * A draft's file is at most this many times larger than the draft in memory, because JSON may escape a two-byte
     * character as six bytes.
     */
    private static final int GROWTH = 3;

    private final Path folder;
    private final DraftLimits limits;

    /** Creates a store in the given folder, which does not have to exist yet. */
    public DraftFiles(Path folder, DraftLimits limits) {
        this.folder = folder;
        this.limits = limits;
    }

    /**
     * The result of loading the folder.
     *
     * @param corrupt the unreadable files, which were renamed so that nothing overwrites them
     */
    public record Found(List<Draft> drafts, List<Path> corrupt) {}

    /** Loads drafts until the {@code DraftLimits} are reached. The remaining drafts stay on disk. */
    Found load() throws IOException {
        List<Draft> drafts = new ArrayList<>();
        List<Path> corrupt = new ArrayList<>();
        for (Path file : files()) {
            if (!limits.hasCapacity(drafts)) {
                break;
            }
            Optional<Draft> draft = read(file);
            if (draft.isEmpty()) {
                corrupt.add(quarantine(file));
                continue;
            }
            drafts.add(draft.get());
            // Rename the file if necessary, because draft format 1 derived file names from keys differently.
            Path expected = file(draft.get());
            if (!Files.exists(expected)) {
                Folders.createPrivate(folder(draft.get()));
                Files.move(file, expected);
            }
        }
        return new Found(drafts, corrupt);
    }

    /** Moves another folder's drafts without an origin here, except for keys that already have a draft here. */
    void moveFrom(DraftFiles former) throws IOException {
        for (Path file : files(former.folder)) {
            Path target = folder.resolve(file.getFileName());
            if (!Files.exists(target)) {
                Folders.createPrivate(folder);
                Files.move(file, target);
            }
        }
    }

    /** Returns the keys of all readable drafts, without changing any file. */
    public List<TreePath> keys() throws IOException {
        return files().stream()
                .flatMap(file -> read(file).stream())
                .map(Draft::key)
                .toList();
    }

    /** Whether a readable draft was typed in such a connection. Changes no file. */
    public boolean hasDraftFrom(Predicate<Origin> isWanted) throws IOException {
        return files(folder.resolve(WITH_ORIGIN)).stream()
                .anyMatch(file -> read(file).map(Draft::origin).filter(isWanted).isPresent());
    }

    void deleteAll() throws IOException {
        Folders.delete(folder);
    }

    private List<Path> files() throws IOException {
        return Stream.concat(files(folder.resolve(WITH_ORIGIN)).stream(), files(folder).stream())
                .toList();
    }

    private static List<Path> files(Path folder) throws IOException {
        return Folders.children(folder).stream()
                .filter(file -> file.toString().endsWith(SUFFIX))
                .sorted()
                .toList();
    }

    private static Path quarantine(Path file) throws IOException {
        Path aside = file.resolveSibling(file.getFileName() + CORRUPT_SUFFIX);
        return SaveTarget.keeping(aside).moveFrom(file);
    }

    private Optional<Draft> read(Path file) {
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                return Optional.empty();
            }
            return Optional.of(DraftJson.parse(Files.readString(file, StandardCharsets.US_ASCII)));
        } catch (IOException | IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    /**
     * Saves the draft, replacing any stored draft with the same ID.
     *
     * @throws IOException if the file cannot be written; the message names the file
     */
    void save(Draft draft) throws IOException {
        Folders.createPrivate(folder);
        Folders.createPrivate(folder(draft));
        byte[] content = DraftJson.render(withinSizeLimit(draft)).getBytes(StandardCharsets.US_ASCII);
        AtomicFile.writeSecret(file(draft), out -> out.write(content));
    }

    /** Removes the draft's unfinished merge if the file could otherwise be too large to be read back. */
    private static Draft withinSizeLimit(Draft draft) {
        return GROWTH * draft.bytes() > MAX_FILE_BYTES ? draft.withoutMerge() : draft;
    }

    /** Deletes the draft's file, unless another instance of the app has since stored a different draft in it. */
    void remove(Draft draft) throws IOException {
        Path file = file(draft);
        if (read(file).filter(there -> !isSame(there, withinSizeLimit(draft))).isEmpty()) {
            Files.deleteIfExists(file);
        }
    }

    /** Compares two drafts, ignoring the remaining TTL because the file does not store it. */
    private static boolean isSame(Draft one, Draft other) {
        return one.text().equals(other.text())
                && one.base().modRevision() == other.base().modRevision()
                && one.merge()
                        .map(UnfinishedMerge::progress)
                        .equals(other.merge().map(UnfinishedMerge::progress));
    }

    /**
     * Returns the file for the key's draft. The file name is a hash of the key, because the key itself may be too long
     * for a file name or contain illegal characters.
     */
    private Path file(Draft draft) {
        TreePath key = draft.key();
        String name =
                key + (key.separator() == TreePath.SLASH ? "" : "\0" + key.separator()) + (key.isOwnKey() ? "\0" : "");
        if (!draft.origin().equals(Origin.NONE)) {
            name = String.join("\0", draft.origin().name(), draft.origin().addressList(), name);
        }
        byte[] digest = Digests.sha256().digest(name.getBytes(StandardCharsets.UTF_16BE));
        return folder(draft).resolve(HexFormat.of().formatHex(digest, 0, 16) + SUFFIX);
    }

    private Path folder(Draft draft) {
        return draft.origin().equals(Origin.NONE) ? folder : folder.resolve(WITH_ORIGIN);
    }
}
