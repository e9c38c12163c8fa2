package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.YamlEvents.Item;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.snakeyaml.engine.v2.events.Event.ID;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads keys from YAML, following aliases and merge keys. A number or boolean is imported exactly as it is written in
 * the file.
 */
final class YamlReader {

    /** How many events aliases may expand to. For a spooled file, an allowance for its length is added. */
    private static final int MAX_REPLAYED_EVENTS = 1_000_000;

    private static final int MAX_LISTED_DOCUMENTS = 30;
    private static final Set<ID> BETWEEN_DOCUMENTS = Set.of(ID.StreamStart, ID.DocumentStart, ID.DocumentEnd);

    private final YamlEvents events;
    private final NestedKeys keys;

    /** The memory, in bytes, of the names of all open mappings. */
    private long nameBytes;

    @FunctionalInterface
    private interface Source {
        Item next() throws InvalidFileException;
    }

    @FunctionalInterface
    private interface Sink {
        void accept(Item item) throws InvalidFileException;
    }

    /** The names in a mapping so far, which take precedence over merged ones. */
    private final class Names {
        private static final int OVERHEAD_BYTES = 80;

        final Set<String> all = new HashSet<>();
        long bytes;
        boolean isIncomplete;

        /** Few mappings merge, so a very large one is an error only if it does. */
        void add(String name) {
            isIncomplete |= nameBytes > FileLimits.MAX_TOTAL_BYTES;
            if (!isIncomplete && all.add(name)) {
                bytes += OVERHEAD_BYTES + name.length();
                nameBytes += OVERHEAD_BYTES + name.length();
            }
        }
    }

    private YamlReader(YamlEvents events, NestedKeys keys) {
        this.events = events;
        this.keys = keys;
    }

    static void read(TextFile text, char separator, EntryCollector entries) throws IOException, InvalidFileException {
        try (Reader in = text.open();
                Reader again = text.open();
                DocumentMerge merge = new DocumentMerge(separator, entries)) {
            long maxReplayedCount = MAX_REPLAYED_EVENTS + (entries.isBounded() ? 0 : 10 * text.length());
            // Merging takes another sort, which most files do not need.
            EntrySink sink = text.mayHaveSeveralDocuments() ? merge : entries;
            new YamlReader(new YamlEvents(text, in, again, maxReplayedCount), new NestedKeys(separator, entries, sink))
                    .readDocuments(merge, entries);
        }
    }

    /** Empty documents have no number. */
    private void readDocuments(DocumentMerge merge, EntryCollector entries) throws InvalidFileException {
        List<Integer> selected = entries.options().documents();
        StringJoiner startLines = new StringJoiner(", ");
        int count = 0;
        for (Item top = nextDocument(); top.id() != ID.StreamEnd; top = nextDocument()) {
            if (count++ <= MAX_LISTED_DOCUMENTS) {
                startLines.add(count > MAX_LISTED_DOCUMENTS ? "\u2026" : String.valueOf(top.line()));
            }
            if (!selected.isEmpty() && !selected.contains(count)) {
                entries.addLoss(Loss.DOCUMENT, String.valueOf(count));
                copyValue(top, events::next, _ -> {});
            } else if (top.id() == ID.MappingStart) {
                merge.beginDocument(count);
                readValue(top, events::next);
            } else {
                throw count == 1
                        ? new InvalidFileException(Fault.NO_NAMES)
                        : new InvalidFileException(Fault.NO_NAME, top.line());
            }
        }
        if (count == 0) {
            throw new InvalidFileException(Fault.NO_NAMES);
        }
        entries.options().requireDocuments(count);
        merge.finish(startLines.toString());
        if (count > 1 && selected.isEmpty()) {
            entries.addLoss(Loss.MERGED, startLines.toString());
        }
    }

    /** Returns the first item of the next document that is not empty, or the end of the stream. */
    private Item nextDocument() throws InvalidFileException {
        Item item = events.next();
        while (BETWEEN_DOCUMENTS.contains(item.id()) || item.kind() == NestedKeys.Scalar.NULL) {
            item = events.next();
        }
        return item;
    }

    private void readValue(Item first, Source in) throws InvalidFileException {
        if (first.id() == ID.Scalar) {
            keys.scalar(first.kind(), first.text(), first.line());
        } else {
            keys.start(first.id() == ID.SequenceStart, first.line());
        }
        // A tag such as !include or !vault asks the application to compute the value.
        if (first.tag().length() > 1 && !first.tag().startsWith(Tag.PREFIX)) {
            keys.report(Loss.TAG);
        }
        if (first.id() == ID.SequenceStart) {
            for (Item item = in.next(); item.id() != ID.SequenceEnd; item = in.next()) {
                readValue(item, in);
            }
            keys.end();
        } else if (first.id() == ID.MappingStart) {
            Names names = new Names();
            readMembers(in, names, false);
            nameBytes -= names.bytes;
            keys.end();
        }
    }

    /** Reads a mapping's own entries, and then those that it merges. Of merged entries, the first of a name wins. */
    private void readMembers(Source in, Names names, boolean isMerged) throws InvalidFileException {
        List<Item> merges = new ArrayList<>();
        for (Item key = in.next(); key.id() != ID.MappingEnd; key = in.next()) {
            if (key.id() != ID.Scalar) {
                throw new InvalidFileException(Fault.NO_NAME, key.line());
            }
            if (key.tag().equals(Tag.MERGE.getValue())) {
                hold(key, merges);
                copyValue(in.next(), in, item -> hold(item, merges));
            } else if (isMerged && names.isIncomplete) {
                throw new InvalidFileException(Fault.TOTAL_TOO_LARGE, FileLimits.MAX_TOTAL_BYTES >> 20);
            } else if (isMerged && names.all.contains(key.text())) {
                copyValue(in.next(), in, _ -> {});
            } else {
                names.add(key.text());
                keys.name(key.text(), key.line());
                readValue(in.next(), in);
            }
        }
        for (Iterator<Item> held = merges.iterator(); held.hasNext(); ) {
            merge(held.next().line(), held::next, names);
        }
        merges.forEach(events::release);
    }

    private void hold(Item item, List<Item> merges) throws InvalidFileException {
        events.keep(item);
        merges.add(item);
    }

    private void merge(int line, Source in, Names names) throws InvalidFileException {
        Item item = in.next();
        if (item.id() == ID.MappingStart) {
            readMembers(in, names, true);
            return;
        }
        if (item.id() == ID.SequenceStart) {
            for (item = in.next(); item.id() == ID.MappingStart; item = in.next()) {
                readMembers(in, names, true);
            }
        }
        if (item.id() != ID.SequenceEnd) {
            throw new InvalidFileException(Fault.MERGE_KEY, line);
        }
    }

    private static void copyValue(Item first, Source in, Sink out) throws InvalidFileException {
        out.accept(first);
        int depth = first.depthChange();
        while (depth > 0) {
            Item item = in.next();
            depth += item.depthChange();
            out.accept(item);
        }
    }
}
