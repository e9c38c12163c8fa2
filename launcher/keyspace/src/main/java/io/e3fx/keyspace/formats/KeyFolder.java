package io.e3fx.keyspace.formats;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A folder with a file for each key. {@link KeyFiles} reads it, and {@link Export} creates it. Stateless. */
final class KeyFolder implements FormatDefinition {
    @Override
    public String name() {
        return "folder";
    }

    @Override
    public List<String> extensions() {
        return List.of();
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TREE, Trait.BINARY_VALUES, Trait.NOT_READABLE);
    }

    @Override
    public void read(TextFile text, char separator, EntryCollector entries) {
        throw new IllegalArgumentException("no file has keys in the format " + name());
    }

    /** Lists the file names, for a preview. */
    @Override
    public void write(Output keys, Writer out) throws IOException {
        for (FileEntry entry : keys.entries()) {
            out.append(entry.name().text()).append('\n');
        }
    }

    @Override
    public String validName(String name, char separator) {
        String end = String.valueOf(separator);
        String filler = String.valueOf(UniqueNames.filler(FileFormat.FOLDER, separator));
        String path = Stream.of(name.split(Pattern.quote(end)))
                .map(part -> UserFiles.fileName(part).replace(end, filler))
                .collect(Collectors.joining(end));
        return path.isEmpty() ? filler : path;
    }
}
