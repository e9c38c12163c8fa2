package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Formats;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Reads keys from YAML, following aliases and merge keys. A number or boolean is imported exactly as it is written in
 * the file.
 */
final class YamlReader {

    /**
     * Limits the number of YAML nodes to visit. Aliases can expand exponentially without yielding a single key, so the
     * key limit is not enough. For a spooled file, an allowance for its length is added.
     */
    private static final int MAX_VISITS = 20 * FileLimits.MAX_KEYS;

    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setSchema(new CoreSchema())
            .build();

    private static final Tag PENDING_MERGE = new Tag("!pending-merge");

    private final EntryCollector entries;
    private final ParserImpl parser;
    private final UnmergedComposer composer;
    private final long maxVisits;
    private final char separator;
    private long visits;

    private record Member(String name, int line, Node value) {}

    /**
     * A composer that leaves YAML merge keys ({@code <<}) for the enclosing reader to resolve. The library's own
     * merging loops forever on a mapping that is merged into itself.
     */
    private static final class UnmergedComposer extends Composer {
        private final MappingNode streamed = new MappingNode(Tag.MAP, List.of(), FlowStyle.BLOCK);

        UnmergedComposer(ParserImpl parser) {
            super(SETTINGS, parser);
        }

        Node nextKey() {
            return composeKeyNode(streamed);
        }

        Node nextValue() {
            return composeValueNode(streamed);
        }

        @Override
        protected Node composeKeyNode(MappingNode parent) {
            Node key = super.composeKeyNode(parent);
            if (key.getTag().equals(Tag.MERGE)) {
                key.setTag(PENDING_MERGE);
            }
            return key;
        }
    }

    private YamlReader(Reader in, long length, char separator, EntryCollector entries) {
        this.separator = separator;
        this.entries = entries;
        parser = new ParserImpl(SETTINGS, new StreamReader(SETTINGS, in));
        composer = new UnmergedComposer(parser);
        maxVisits = MAX_VISITS + (entries.isBounded() ? 0 : 10 * length);
    }

    /** Reads the keys from YAML text of the given length. The text must be syntactically valid. */
    static void read(Reader in, long length, char separator, EntryCollector entries) throws InvalidFileException {
        new YamlReader(in, length, separator, entries).readDocument();
    }

    private void readDocument() throws InvalidFileException {
        parser.next();
        if (parser.next().getEventId() != Event.ID.DocumentStart || !parser.checkEvent(Event.ID.MappingStart)) {
            throw new InvalidFileException(Fault.NO_NAMES);
        }
        if (startsStreamedMapping()) {
            stream("", 0);
        } else {
            read((MappingNode) composer.nextValue(), "", 0);
        }
        parser.next();
        if (!parser.checkEvent(Event.ID.StreamEnd)) {
            throw new InvalidFileException(Fault.DOCUMENTS, line(parser.next().getStartMark()));
        }
    }

    /**
     * Returns whether the next value is a mapping that should be read entry by entry, instead of being loaded whole. If
     * so, consumes the mapping's start event. A mapping with an anchor is always loaded whole, because aliases may
     * refer to it later.
     */
    private boolean startsStreamedMapping() {
        boolean isStreamed = !entries.isBounded()
                && parser.peekEvent() instanceof MappingStartEvent start
                && start.getAnchor().isEmpty();
        if (isStreamed) {
            parser.next();
        }
        return isStreamed;
    }

    private void stream(String prefix, int depth) throws InvalidFileException {
        Set<String> names = new HashSet<>();
        List<Member> merged = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            ScalarNode key = key(composer.nextKey());
            int line = line(key.getStartMark());
            if (key.getTag().equals(PENDING_MERGE)) {
                merged.addAll(sources(composer.nextValue(), line, depth));
                continue;
            }
            if (names.size() < MAX_VISITS) {
                names.add(key.getValue());
            }
            if (!startsStreamedMapping()) {
                read(new Member(key.getValue(), line, composer.nextValue()), prefix, depth);
                continue;
            }
            if (parser.checkEvent(Event.ID.MappingEnd)) {
                entries.addLoss(Loss.EMPTY_DIRECTORY, prefix + key.getValue());
            }
            entries.beginDirectory(prefix + key.getValue());
            stream(prefix + key.getValue() + separator, depth + 1);
        }
        parser.next();
        if (!merged.isEmpty() && names.size() == MAX_VISITS) {
            throw new InvalidFileException(Fault.TOO_MANY, MAX_VISITS - 1);
        }
        for (Member member : merged) {
            if (names.add(member.name())) {
                read(member, prefix, depth);
            }
        }
    }

    private static ScalarNode key(Node node) throws InvalidFileException {
        if (node instanceof ScalarNode key) {
            return key;
        }
        throw new InvalidFileException(Fault.NO_NAME, line(node.getStartMark()));
    }

    private void read(MappingNode mapping, String prefix, int depth) throws InvalidFileException {
        for (Member member : members(mapping, depth)) {
            read(member, prefix, depth);
        }
    }

    private void read(Member member, String prefix, int depth) throws InvalidFileException {
        String name = prefix + member.name();
        switch (member.value()) {
            case MappingNode inside when inside.getValue().isEmpty() -> entries.addLoss(Loss.EMPTY_DIRECTORY, name);
            case MappingNode inside -> {
                entries.beginDirectory(name);
                read(inside, name + separator, depth + 1);
            }
            case ScalarNode value when value.getTag().equals(Tag.NULL) -> entries.addLoss(Loss.NO_VALUE, name);
            case ScalarNode value
            when value.getTag().equals(Tag.BINARY) ->
                entries.add(
                        new FileEntry(Bytes.of(name), JsonFile.base64(value.getValue(), member.line())), member.line());
            case ScalarNode value -> entries.add(new FileEntry(name, value.getValue()), member.line());
            default -> entries.addLoss(Loss.LIST, name);
        }
    }

    /**
     * Applies merge keys without recursing into values. The mapping's own entries take precedence, and an earlier
     * merged mapping takes precedence over a later one.
     */
    private List<Member> members(MappingNode mapping, int depth) throws InvalidFileException {
        checkBounds(mapping, depth);
        List<Member> own = new ArrayList<>();
        List<Member> merged = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            int line = line(tuple.getKeyNode().getStartMark());
            ScalarNode key = key(tuple.getKeyNode());
            if (key.getTag().equals(PENDING_MERGE)) {
                merged.addAll(sources(tuple.getValueNode(), line, depth));
            } else {
                own.add(new Member(key.getValue(), line, tuple.getValueNode()));
            }
        }
        Set<String> names = new HashSet<>(own.stream().map(Member::name).toList());
        List<Member> all = new ArrayList<>();
        for (Member member : merged) {
            if (names.add(member.name())) {
                all.add(member);
            }
        }
        all.addAll(own);
        return all;
    }

    private List<Member> sources(Node value, int line, int depth) throws InvalidFileException {
        List<Member> members = new ArrayList<>();
        for (Node source : value instanceof SequenceNode list ? list.getValue() : List.of(value)) {
            if (!(source instanceof MappingNode mapping)) {
                throw new InvalidFileException(Fault.MERGE_KEY, line);
            }
            members.addAll(members(mapping, depth + 1));
        }
        return members;
    }

    private void checkBounds(MappingNode mapping, int depth) throws InvalidFileException {
        if (mapping.isRecursive()) {
            throw new InvalidFileException(Fault.RECURSIVE, line(mapping.getStartMark()));
        }
        if (depth > Formats.MAX_DEPTH) {
            throw new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH);
        }
        visits += 1 + mapping.getValue().size();
        if (visits > maxVisits) {
            throw new InvalidFileException(Fault.TOO_MANY, FileLimits.MAX_KEYS);
        }
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }
}
