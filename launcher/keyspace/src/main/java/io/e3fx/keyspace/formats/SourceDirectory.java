package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileContents.Naming;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The directory in a file's names that the destination of an import replaces. It is never inferred from the file's
 * layout, because the export of a directory looks like the export of a cluster that has only that directory. Immutable.
 *
 * @param prefix the directory and its separator. It is the destination if the names inside that stay as they are, and
 *     empty if the destination goes before each name.
 * @param choices the prefixes that the user can select, outermost first
 * @param extent the prefix of the keys that the file is compared with if there is no destination
 */
public record SourceDirectory(Bytes prefix, List<Bytes> choices, Bytes extent) {

    public static final SourceDirectory NONE = new SourceDirectory(Bytes.EMPTY, List.of(), Bytes.EMPTY);

    private static final int MAX_CHOICES = 32;

    /**
     * What is known apart from the file's content.
     *
     * @param exported present if the app remembers exporting the file with full names: the prefix of the exported
     *     directory, or an empty one if that was not recorded
     * @param selected the prefix that the user has selected
     */
    public record Hints(Optional<Bytes> exported, Optional<Bytes> selected) {}

    public SourceDirectory {
        choices = List.copyOf(choices);
    }

    /** Returns what the destination, which is a prefix, replaces. Without hints, only a dump's keys can keep their names. */
    public static SourceDirectory of(
            FileContents file, Iterable<FileEntry> entries, Bytes destination, char separator, ReadOptions options) {
        boolean isDump = file.naming() == Naming.WHOLE;
        Bytes kept = isDump ? destination : Bytes.EMPTY;
        if (options.sourceHints().isEmpty()) {
            return new SourceDirectory(options.stripped().orElse(kept), List.of(), Bytes.EMPTY);
        }
        Hints hints = options.sourceHints().get();
        List<Bytes> shared = directories(commonStart(entries, separator), separator);
        Bytes innermost = shared.isEmpty() ? Bytes.EMPTY : shared.getLast();
        Bytes extent = hints.exported().filter(shared::contains).orElse(innermost);
        if (isRoot(destination)) {
            return new SourceDirectory(kept, List.of(), extent);
        }
        // A name inside the destination starts with a separator exactly if the destination does.
        boolean areFullNames =
                destination.has(0, separator) || isDump || hints.exported().isPresent();
        boolean keepsNames = areFullNames && isAnyInside(entries, destination, separator);
        List<Bytes> choices = new ArrayList<>(shared);
        if (keepsNames && !shared.contains(destination)) {
            choices.add(destination);
        }
        Bytes prefix = hints.selected()
                .filter(selected -> selected.isEmpty() || choices.contains(selected))
                .or(() -> hints.exported().flatMap(exported -> remembered(exported, shared, destination)))
                .orElse(keepsNames ? destination : Bytes.EMPTY);
        return new SourceDirectory(prefix, choices, extent);
    }

    /** Whether the prefix is empty or only a separator. Full names are kept there. */
    static boolean isRoot(Bytes destination) {
        return destination.size() <= 1;
    }

    /** Absent if all names are inside the destination already, or if the file now has names outside its directory. */
    private static Optional<Bytes> remembered(Bytes exported, List<Bytes> shared, Bytes destination) {
        if (shared.contains(destination)) {
            return Optional.empty();
        }
        return isRoot(exported)
                ? Optional.of(Bytes.EMPTY)
                : Optional.of(exported).filter(shared::contains);
    }

    private static boolean isAnyInside(Iterable<FileEntry> entries, Bytes directory, char separator) {
        for (FileEntry entry : entries) {
            if (Placement.isInside(entry.name(), directory, separator)) {
                return true;
            }
        }
        return false;
    }

    /** The longest start of all names. A key with the name of the others' directory counts as inside it. */
    private static Bytes commonStart(Iterable<FileEntry> entries, char separator) {
        Bytes end = Bytes.of(String.valueOf(separator));
        Bytes common = Bytes.EMPTY;
        long count = 0;
        for (FileEntry entry : entries) {
            Bytes name = entry.name().concat(end);
            if (count++ == 0) {
                common = name;
            } else if (!name.startsWith(common)) {
                common = common.slice(0, Arrays.mismatch(common.toArray(), name.toArray()));
            }
        }
        return count == 1 ? common.slice(0, common.size() - 1) : common;
    }

    private static List<Bytes> directories(Bytes name, char separator) {
        List<Bytes> prefixes = new ArrayList<>();
        for (int i = 1; i < name.size() && prefixes.size() < MAX_CHOICES; i++) {
            if (name.has(i, separator)) {
                prefixes.add(name.slice(0, i + 1));
            }
        }
        return prefixes;
    }
}
