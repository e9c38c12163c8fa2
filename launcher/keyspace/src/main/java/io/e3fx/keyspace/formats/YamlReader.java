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
import org.snakeyaml.engine.v2.events.Event.ID;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads keys from YAML, following aliases and merge keys. A number or boolean is imported exactly as it is written in
 * the file.
 */
final class YamlReader {

    /** How many events aliases may expand to. For a spooled file, an allowance for its length is added. */
    private static final int MAX_REPLAYED_EVENTS = 1_000_000;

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
        try (Reader in = text.open()) {
            long maxReplayedCount = MAX_REPLAYED_EVENTS + (entries.isBounded() ? 0 : 10 * text.length());
            new YamlReader(new YamlEvents(text, in, maxReplayedCount), new NestedKeys(separator, entries))
                    .readDocument();
        }
    }

    private void readDocument() throws InvalidFileException {
        var _ = events.next();
        Item first = events.next();
        Item top = first.id() == ID.DocumentStart ? events.next() : first;
        if (top.id() != ID.MappingStart) {
            throw new InvalidFileException(Fault.NO_NAMES);
        }
        readValue(top, events::next);
        var _ = events.next();
        Item last = events.next();
        if (last.id() != ID.StreamEnd) {
            throw new InvalidFileException(Fault.DOCUMENTS, last.line());
        }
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
                copyValue(in, item -> hold(item, merges));
            } else if (isMerged && names.isIncomplete) {
                throw new InvalidFileException(Fault.TOTAL_TOO_LARGE, FileLimits.MAX_TOTAL_BYTES >> 20);
            } else if (isMerged && names.all.contains(key.text())) {
                copyValue(in, _ -> {});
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

    private static void copyValue(Source in, Sink out) throws InvalidFileException {
        int depth = 0;
        do {
            Item item = in.next();
            depth += item.depthChange();
            out.accept(item);
        } while (depth > 0);
    }
}
