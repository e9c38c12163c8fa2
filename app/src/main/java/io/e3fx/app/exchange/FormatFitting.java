package io.e3fx.app.exchange;

import io.e3fx.app.formats.Formats;
import io.e3fx.app.operations.OutgoingFiles;
import io.e3fx.launcher.client.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds what a format can not have, and gives keys names that it can have. To be used once. */
final class FormatFitting {

    private final FileFormat format;
    private final char separator;
    private final Losses.Collector losses = new Losses.Collector();
    private final Set<String> taken = new HashSet<>();
    private final Set<String> directories = new HashSet<>();

    private FormatFitting(FileFormat format, char separator) {
        this.format = format;
        this.separator = separator;
    }

    /** The keys as the format can have them, in their order. Losses are told by the names that the keys had. */
    static FileContents fit(FileContents contents, FileFormat format, char separator) {
        return new FormatFitting(format, separator).fit(contents);
    }

    private FileContents fit(FileContents contents) {
        List<FileEntry> kept =
                contents.entries().stream().filter(this::isPossible).toList();
        if (format.isTree()) {
            kept.forEach(entry -> addDirectories(name(entry)));
        }
        // Names that fit as they are come first: no other key may take them.
        Map<FileEntry, String> names = new HashMap<>();
        for (boolean isFitting : new boolean[] {true, false}) {
            for (FileEntry entry : kept) {
                String name = name(entry);
                boolean fits = name.equals(entry.name().text()) && !directories.contains(compared(name));
                if (fits == isFitting && entry.name().isText()) {
                    names.put(entry, free(name));
                }
            }
        }
        List<FileEntry> entries = new ArrayList<>();
        for (FileEntry entry : kept) {
            Bytes name = entry.name().isText() ? Bytes.of(names.getOrDefault(entry, "")) : entry.name();
            if (!name.equals(entry.name())) {
                losses.add(Loss.RENAMED, entry.name() + " \u2192 " + name);
            }
            if (entry.ttl().isPresent() && !format.hasTimes()) {
                losses.add(Loss.TIME, entry.name().toString());
            }
            entries.add(entry.called(name));
        }
        return new FileContents(entries, contents.naming(), contents.losses().and(losses.losses()));
    }

    private boolean isPossible(FileEntry entry) {
        boolean isText = entry.value().isText()
                && !(format == FileFormat.ENV && entry.value().indexOf('\0', 0) >= 0);
        boolean isNameText = entry.name().isText() && entry.name().indexOf('\0', 0) < 0;
        boolean isDeep = format.isTree()
                && entry.name().text().chars().filter(c -> c == separator).count() >= Formats.DEEPEST - 1;
        boolean isPossible = (isText || format.hasBytes()) && (isNameText || format == FileFormat.ETCDCTL) && !isDeep;
        if (!isPossible) {
            losses.add(Loss.BYTES, entry.name().toString());
        }
        return isPossible;
    }

    private String name(FileEntry entry) {
        return switch (format) {
            case ENV -> EnvFile.variable(entry.name().text());
            case FOLDER ->
                Pattern.compile(Pattern.quote(String.valueOf(separator)))
                        .splitAsStream(entry.name().text())
                        .map(OutgoingFiles::fileName)
                        .collect(Collectors.joining(String.valueOf(separator)));
            case NESTED_JSON, FLAT_JSON, YAML, PROPERTIES, CSV, ETCDCTL ->
                entry.name().text();
        };
    }

    private void addDirectories(String name) {
        for (int end = name.indexOf(separator); end >= 0; end = name.indexOf(separator, end + 1)) {
            directories.add(compared(name.substring(0, end)));
        }
    }

    private String free(String name) {
        String free = name;
        while (directories.contains(compared(free)) || !taken.add(compared(free))) {
            free += "_";
        }
        return free;
    }

    /** Some systems do not tell large letters in names of files from small ones. */
    private String compared(String name) {
        return format == FileFormat.FOLDER ? name.toLowerCase(Locale.ROOT) : name;
    }
}
