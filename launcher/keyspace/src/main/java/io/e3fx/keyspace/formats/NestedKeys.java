package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Turns the mappings, lists and scalars of a JSON or YAML document into entries, as they are parsed. The document must
 * be a mapping. Confined to one thread.
 *
 * <p>List items are numbered from 0 without padding. Traefik 3.7 sorts them as text, so it reorders more than ten.
 */
final class NestedKeys {

    enum Scalar {
        STRING,
        /** A boolean, or a number in JSON's syntax. */
        LITERAL,
        NULL,
        /** Base64 that stands for bytes. */
        BINARY
    }

    private static final JsonFactory FACTORY = new JsonFactory();

    private final char separator;
    private final EntryCollector entries;
    private final EntrySink sink;
    private final ListMode lists;
    private final Deque<Level> levels = new ArrayDeque<>();
    private final StringBuilder path = new StringBuilder();
    private final StringWriter json = new StringWriter();

    /** Writes the current list to {@link #json}; null unless it is stored as one value. */
    private @Nullable JsonGenerator out;

    /** The number of open lists. */
    private int listDepth;

    private int listKeyCount;
    private String name = "";
    private int line;

    /** An open mapping or list. */
    private static final class Level {
        final boolean isList;
        final int pathLength;
        int size;

        /** Whether anything in it has a value, unlike a null or an empty list. */
        boolean hasContent;

        boolean hasKey;
        boolean hasAbsoluteKey;
        boolean hasValue;
        boolean hasRevision;

        Level(boolean isList, int pathLength) {
            this.isList = isList;
            this.pathLength = pathLength;
        }
    }

    NestedKeys(char separator, EntryCollector entries, EntrySink sink) {
        this.separator = separator;
        this.entries = entries;
        this.sink = sink;
        lists = entries.options().lists();
    }

    /** Names the next value of the current mapping. */
    void name(String next, int nameLine) {
        name = next;
        line = nameLine;
        if (out != null) {
            out.writeName(next);
        }
    }

    void start(boolean isList, int startLine) throws InvalidFileException {
        if (!levels.isEmpty()) {
            enter(startLine);
        }
        if (levels.size() == 1) {
            entries.beginDirectory(name);
        }
        levels.push(new Level(isList, path.length()));
        if (isList && listDepth++ == 0 && lists == ListMode.JSON) {
            json.getBuffer().setLength(0);
            out = FACTORY.createGenerator(ObjectWriteContext.empty(), json);
        }
        if (out != null) {
            var _ = isList ? out.writeStartArray() : out.writeStartObject();
        }
    }

    void end() throws InvalidFileException {
        Level level = levels.pop();
        rejectDump(level);
        path.setLength(level.pathLength);
        boolean isEmpty = level.isList ? level.size == 0 : !level.hasContent;
        if (out != null) {
            var _ = level.isList ? out.writeEndArray() : out.writeEndObject();
        } else if (isEmpty && !levels.isEmpty() && isFlattening()) {
            addEmpty(level);
        }
        if (!levels.isEmpty()) {
            levels.element().hasContent |= level.hasContent || !level.isList || out != null;
        }
        if (!level.isList || --listDepth > 0) {
            return;
        }
        if (out != null) {
            out.close();
            out = null;
            sink.add(new FileEntry(path.toString(), json.toString()), line);
        } else if (lists == ListMode.SKIP) {
            sink.skip(Loss.LIST, path.toString());
        } else {
            sink.endList(path.toString());
        }
    }

    /** An empty mapping can enable a feature. Traefik reads an empty value as {@code tls: {}}, but the text "{}" as off. */
    private void addEmpty(Level level) throws InvalidFileException {
        if (listDepth == 0) {
            sink.beginSetting(path, line);
        }
        if (level.isList) {
            sink.skip(Loss.EMPTY_LIST, path.toString());
        } else if (entries.options().hasDirectories()) {
            sink.skip(Loss.EMPTY_DIRECTORY, path.toString());
        } else if (listDepth > 0) {
            // A list replaces what the destination has, so this key does not yield to other keys.
            sink.add(entry(Bytes.EMPTY), line);
        } else {
            sink.addEmptyMapping(entry(Bytes.EMPTY), line);
        }
    }

    private FileEntry entry(Bytes value) throws InvalidFileException {
        if (listDepth > 0 && ++listKeyCount > FileLimits.MAX_LIST_KEYS) {
            throw new InvalidFileException(Fault.LONG_LISTS, FileLimits.MAX_LIST_KEYS);
        }
        return new FileEntry(Bytes.of(path.toString()), value);
    }

    void scalar(Scalar kind, String text, int startLine) throws InvalidFileException {
        enter(startLine);
        observe(levels.element(), kind, text);
        levels.element().hasContent |= kind != Scalar.NULL;
        if (out != null) {
            var _ = switch (kind) {
                case STRING, BINARY -> out.writeString(text);
                case LITERAL ->
                    out.writeRawValue(Character.isLetter(text.charAt(0)) ? text.toLowerCase(Locale.ROOT) : text);
                case NULL -> out.writeNull();
            };
        } else if (isFlattening() && kind == Scalar.NULL) {
            sink.skip(Loss.NO_VALUE, path.toString());
        } else if (isFlattening()) {
            sink.add(entry(kind == Scalar.BINARY ? JsonFile.base64(text, line) : Bytes.of(text)), line);
        }
    }

    /** Reports a loss in the value that has just started, or in the list that is stored in its place. */
    void report(Loss loss) throws InvalidFileException {
        if (isFlattening() || out != null) {
            sink.skip(loss, path.toString());
        }
    }

    private boolean isFlattening() {
        return listDepth == 0 || lists == ListMode.KEYS;
    }

    /** Moves the path to the next value of the current level. */
    private void enter(int startLine) throws InvalidFileException {
        Level parent = levels.element();
        if (parent.isList) {
            name = String.valueOf(parent.size);
            line = startLine;
        }
        parent.size++;
        if (isFlattening()) {
            path.setLength(parent.pathLength);
            (levels.size() == 1 ? path : path.append(separator)).append(name);
        }
        if (listDepth == 0) {
            sink.beginSetting(path, line);
        }
        FileLimits.requireEntry(
                path.length() + (out == null ? 0 : json.getBuffer().length()), line);
    }

    static boolean isAbsoluteKey(String text) {
        return text.startsWith("/") || Base64Evidence.isEncodedPath(Bytes.of(text));
    }

    private void observe(Level mapping, Scalar kind, String text) {
        DumpEntry.Field field = DumpEntry.Field.of(name);
        mapping.hasKey |= field == DumpEntry.Field.KEY;
        mapping.hasAbsoluteKey |= field == DumpEntry.Field.KEY && isAbsoluteKey(text);
        mapping.hasValue |= field == DumpEntry.Field.VALUE;
        // An export of keys that have these names has no numbers, and does not put them in lists.
        mapping.hasRevision |= field == DumpEntry.Field.REVISION && (listDepth > 0 || kind == Scalar.LITERAL);
    }

    /**
     * Rejects a key-value of a dump in an unknown envelope, whose fields would otherwise become keys. Without a
     * revision, it must be in a top-level list: deeper down, such pairs are common in configurations.
     */
    private void rejectDump(Level mapping) throws InvalidFileException {
        boolean isTopLevelItem = levels.size() == 2 && listDepth == 1 && isFlattening();
        if ((mapping.hasKey && mapping.hasRevision) || (isTopLevelItem && mapping.hasAbsoluteKey && mapping.hasValue)) {
            throw new InvalidFileException(Fault.NESTED_DUMP, line);
        }
    }
}
