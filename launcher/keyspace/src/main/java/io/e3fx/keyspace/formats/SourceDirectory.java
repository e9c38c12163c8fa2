package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileContents.Naming;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The directory that a file's full names come from, and that the destination of an import replaces. A file does not say
 * whether its names are full, so this is a proposal that the user can change. Immutable.
 *
 * @param prefix the directory and its separator; empty if the destination goes before each name
 * @param choices the prefixes that the user can select, outermost first
 */
public record SourceDirectory(Bytes prefix, List<Bytes> choices) {

    public static final SourceDirectory NONE = new SourceDirectory(Bytes.EMPTY, List.of());

    private static final int MAX_CHOICES = 32;

    /**
     * What is known apart from the file's content.
     *
     * @param exportedWith present if the app remembers exporting the file
     * @param selected the prefix that the user has selected
     */
    public record Hints(Optional<KeyNames> exportedWith, Optional<Bytes> selected) {}

    public SourceDirectory {
        choices = List.copyOf(choices);
    }

    /** Finds the directory, if the options ask for that. The destination is a prefix. */
    public static SourceDirectory of(
            FileContents file, Iterable<FileEntry> entries, Bytes destination, char separator, ReadOptions options) {
        if (options.sourceHints().isEmpty() || file.naming() == Naming.WHOLE) {
            return NONE;
        }
        Hints hints = options.sourceHints().get();
        List<Bytes> shared = directories(commonStart(entries, separator), separator);
        if (shared.isEmpty()) {
            return NONE;
        }
        Bytes proposed = propose(file, shared, destination, separator, hints);
        if (isRoot(destination)) {
            return new SourceDirectory(proposed, List.of());
        }
        Bytes prefix = hints.selected()
                .filter(selected -> selected.isEmpty() || shared.contains(selected))
                .orElse(proposed);
        return new SourceDirectory(prefix, shared);
    }

    /** Whether the prefix is empty or only a separator. Full names are kept there. */
    static boolean isRoot(Bytes destination) {
        return destination.size() <= 1;
    }

    private static Bytes propose(
            FileContents file, List<Bytes> shared, Bytes destination, char separator, Hints hints) {
        // An export starts a relative name with two separators if the key has an empty segment there.
        boolean isAbsolute =
                shared.getFirst().has(0, separator) && !shared.getFirst().has(1, separator);
        boolean isInside = shared.contains(destination);
        if (isAbsolute && isInside) {
            return destination;
        }
        Bytes top = Bytes.of(file.lastTopDirectory() + separator);
        boolean hasExportLayout = shared.contains(top) || file.naming() == Naming.FLAT;
        boolean hasFullNames = hints.exportedWith().map(KeyNames.FULL::equals).orElse(isAbsolute || isInside);
        if (!hasExportLayout || !hasFullNames) {
            return Bytes.EMPTY;
        }
        if (isInside) {
            return destination;
        }
        if (shared.contains(top)) {
            return top;
        }
        if (isRoot(destination)) {
            return shared.getLast();
        }
        // A flat file shows neither that it is an export, nor of which directory. Replacing too much of its names
        // would overwrite unrelated keys.
        if (hints.exportedWith().isEmpty()) {
            return Bytes.EMPTY;
        }
        return shared.stream()
                .filter(directory -> differInOneSegment(directory, destination, separator))
                .findFirst()
                .orElse(shared.getFirst());
    }

    private static boolean differInOneSegment(Bytes one, Bytes other, char separator) {
        String boundary = Pattern.quote(String.valueOf(separator));
        String[] left = one.toString().split(boundary, -1);
        String[] right = other.toString().split(boundary, -1);
        return left.length == right.length
                && IntStream.range(0, left.length)
                                .filter(i -> !left[i].equals(right[i]))
                                .count()
                        == 1;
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
