package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.FileContents.Naming;
import io.e3fx.keyspace.formats.FormatDefinition.Trait;
import io.e3fx.keyspace.syntax.Formats;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Adapts keys to an export format. It reports data that the format cannot represent as losses, replaces invalid names,
 * and sorts the entries. It iterates over the keys twice. Each instance is used only once.
 */
public final class ExportAdapter {

    private static final List<Loss> LOST_KEYS = List.of(Loss.BYTES, Loss.RENAMED, Loss.NAME_TAKEN, Loss.OWN_VALUE);

    private final FileFormat format;
    private final LeasedKeys leased;
    private final char separator;
    private final String filler;
    private final Losses.Collector losses;

    /**
     * The directories that contain the previous entry, outermost first. Each {@code Level} holds the position of that
     * directory's first entry. Used only to sort the entries of nested formats.
     */
    private final List<Level> levels = new ArrayList<>();

    private int count;

    private record Level(String name, int position) {}

    /** Visits the entries that the format can represent. */
    @FunctionalInterface
    private interface Keys {
        void forEach(Consumer<FileEntry> action);
    }

    private ExportAdapter(FileFormat format, LeasedKeys leased, char separator, Losses losses) {
        this.leased = leased;
        this.format = format;
        this.separator = separator;
        this.filler = String.valueOf(UniqueNames.filler(format, separator));
        this.losses = new Losses.Collector(losses);
    }

    /** Adapts the keys to a format. Losses are reported under the original names. The caller closes the result. */
    public static Export adapt(
            ExportSource source, FileFormat format, KeyNames names, LeasedKeys leased, char separator) {
        Spool<FileEntry> entries = FileEntryCodec.newSpool();
        try {
            ExportAdapter fitting = new ExportAdapter(format, leased, separator, source.losses());
            boolean isFull = format.writesFullNames(names);
            String top = isFull && format.has(Trait.TREE) ? topName(source) : "";
            if (top.isEmpty()) {
                fitting.adapt(source, isFull ? Naming.WHOLE : Naming.RELATIVE, entry -> entry, entries);
            } else {
                fitting.adapt(source, Naming.RELATIVE, fitting::belowTop, entries);
            }
            return new Export(
                    format,
                    separator,
                    entries,
                    fitting.count,
                    fitting.losses.losses(),
                    fitting.count == 0 ? "" : top,
                    false);
        } catch (RuntimeException e) {
            entries.close();
            throw e;
        }
    }

    /**
     * Adapts the keys to the first format in which no key has to be skipped or renamed. Tries JSON, then
     * {@code fallback}, and finally uses etcdctl's JSON. The caller closes the result.
     */
    public static Export adaptKeepingAllKeys(
            ExportSource source, KeyNames names, LeasedKeys leased, char separator, FileFormat fallback) {
        // Nesting drops the separators, so an import with the default one would give other names.
        boolean needsSeparators = names == KeyNames.FULL && separator != TreePath.SLASH;
        FileFormat json = needsSeparators ? FileFormat.FLAT_JSON : FileFormat.NESTED_JSON;
        for (FileFormat format : List.of(json, fallback)) {
            Export export = adapt(source, format, names, leased, separator);
            if (LOST_KEYS.stream().allMatch(loss -> export.losses().count(loss) == 0)) {
                return export;
            }
            export.close();
        }
        return adapt(source, FileFormat.ETCDCTL, names, leased, separator);
    }

    /** The exported directory as one name. Empty for the root, for binary data, and if that name is a key too. */
    private static String topName(ExportSource source) {
        if (source.hasKeyWithoutRelativeName()) {
            return "";
        }
        Bytes name = TreePath.ofPrefix(source.strippedPrefix()).bytes();
        return isTextName(name) ? name.text() : "";
    }

    private static boolean isTextName(Bytes name) {
        return name.isText() && name.indexOf('\0', 0) < 0;
    }

    /** Drops the separator that {@link Placement#name} keeps before an empty segment, because nesting adds it again. */
    private FileEntry belowTop(FileEntry entry) {
        Bytes name = entry.name();
        return name.has(0, separator) ? entry.withName(name.slice(1, name.size())) : entry;
    }

    private void adapt(ExportSource source, Naming naming, UnaryOperator<FileEntry> rename, Spool<FileEntry> entries) {
        Keys firstPass = action ->
                source.forEach(naming, format, leased, entry -> passOrReport(rename.apply(entry), action), losses::add);
        Keys secondPass = action ->
                source.forEach(naming, format, leased, entry -> pass(rename.apply(entry), action), (_, _) -> {});
        if (format.supportsLists()) {
            addByDirectory(spool -> addNested(firstPass, secondPass, spool), entries);
        } else {
            addRenamed(firstPass, secondPass, entries);
        }
    }

    private void passOrReport(FileEntry entry, Consumer<FileEntry> action) {
        misfit(entry).ifPresentOrElse(loss -> losses.add(loss, entry.name().toString()), () -> action.accept(entry));
    }

    private void pass(FileEntry entry, Consumer<FileEntry> action) {
        if (misfit(entry).isEmpty()) {
            action.accept(entry);
        }
    }

    private void addNested(Keys firstPass, Keys secondPass, Spool<FileEntry> entries) {
        try (NestedNames names = new NestedNames(separator)) {
            firstPass.forEach(entry -> names.claim(entry.name().text()));
            names.resolve();
            secondPass.forEach(entry -> add(entry, names.next(), entries));
        }
    }

    private void addRenamed(Keys firstPass, Keys secondPass, Spool<FileEntry> entries) {
        try (UniqueNames names = new UniqueNames(format, separator)) {
            firstPass.forEach(entry -> claim(entry, names));
            names.resolve();
            secondPass.forEach(entry -> addUnique(entry, names, entries));
        }
    }

    /** Sorts by name first, because a nested sort key has only positions. */
    private void addByDirectory(Consumer<Spool<FileEntry>> addAll, Spool<FileEntry> entries) {
        try (Spool<FileEntry> sorted = FileEntryCodec.newSpool()) {
            addAll.accept(sorted);
            count = 0;
            for (Spool.Item<FileEntry> item : sorted) {
                entries.add(nestedSortKey(item.entry().name().text()), count++, item.entry());
            }
        }
    }

    private void claim(FileEntry entry, UniqueNames names) {
        if (entry.name().isText()) {
            String name = name(entry);
            names.claim(name, name.equals(entry.name().text()));
        }
    }

    private void addUnique(FileEntry entry, UniqueNames names, Spool<FileEntry> entries) {
        Bytes name = entry.name();
        if (name.isText()) {
            int underscores = names.nextSuffixLength();
            if (underscores > UniqueNames.MAX_SUFFIX_LENGTH) {
                losses.add(Loss.NAME_TAKEN, name.toString());
                return;
            }
            name = Bytes.of(name(entry) + filler.repeat(underscores));
        }
        if (!name.equals(entry.name())) {
            losses.add(Loss.RENAMED, entry.name() + " \u2192 " + name);
        }
        add(entry, name, entries);
    }

    private void add(FileEntry entry, Bytes name, Spool<FileEntry> entries) {
        entries.add(sortKey(name.text()), count++, entry.withName(name));
    }

    private Optional<Loss> misfit(FileEntry entry) {
        boolean isNamePossible = isTextName(entry.name()) || format.has(Trait.BINARY_NAMES);
        boolean isDeep = format.has(Trait.TREE)
                && entry.name().text().chars().filter(c -> c == separator).count() >= Formats.MAX_DEPTH - 1;
        return isNamePossible && !isDeep ? format.definition().misfit(entry.value()) : Optional.of(Loss.BYTES);
    }

    private String name(FileEntry entry) {
        return format.definition().validName(entry.name().text(), separator);
    }

    /** The entries of a flat format stay in key order. */
    private Bytes sortKey(String name) {
        if (!format.supportsLists()) {
            return Bytes.EMPTY;
        }
        String[] names = NestedWriter.split(name, separator);
        names[names.length - 1] = "";
        return Bytes.of(String.join("\0", names));
    }

    /**
     * Returns a sort key that keeps each directory's entries together, with directories in order of first appearance.
     */
    private Bytes nestedSortKey(String name) {
        String[] names = NestedWriter.split(name, separator);
        ByteBuffer order = ByteBuffer.allocate(Integer.BYTES * names.length);
        for (int depth = 0; depth < names.length - 1; depth++) {
            if (depth == levels.size() || !levels.get(depth).name().equals(names[depth])) {
                levels.subList(depth, levels.size()).clear();
                levels.add(new Level(names[depth], count));
            }
            order.putInt(levels.get(depth).position());
        }
        return Bytes.of(order.putInt(count).array());
    }
}
