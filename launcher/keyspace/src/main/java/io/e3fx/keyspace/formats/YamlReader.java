package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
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

/** Reads keys from YAML, following aliases and merge keys. A number or a boolean keeps its spelling. */
final class YamlReader {

    /** Bounds the expansion of aliases, which can be exponential without yielding a single key. */
    private static final int MAX_VISITS = 20 * FileLimits.MAX_KEYS;

    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setCodePointLimit(FileLimits.MAX_CHARACTERS)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setSchema(new CoreSchema())
            .build();

    private static final Tag PENDING_MERGE = new Tag("!pending-merge");

    private final EntryCollector entries = new EntryCollector();
    private final char separator;
    private int visits;

    private record Member(String name, int line, Node value) {}

    /** Hides merge keys from the YAML library, which loops forever on a mapping that is merged into itself. */
    private static final class UnmergedComposer extends Composer {
        UnmergedComposer(String text) {
            super(SETTINGS, new ParserImpl(SETTINGS, new StreamReader(SETTINGS, text)));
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

    private YamlReader(char separator) {
        this.separator = separator;
    }

    static FileContents read(String text, char separator) throws InvalidFileException {
        UserFiles.checkSyntax(Format.YAML, text);
        Optional<Node> root;
        try {
            root = new UnmergedComposer(text).getSingleNode();
        } catch (ComposerException e) {
            // The cause must be a second document, because the syntax check has already ruled out an undefined alias.
            throw new InvalidFileException(Fault.DOCUMENTS, line(e.getProblemMark()));
        }
        if (root.isEmpty() || !(root.get() instanceof MappingNode mapping)) {
            throw new InvalidFileException(Fault.NO_NAMES);
        }
        YamlReader reader = new YamlReader(separator);
        reader.read(mapping, "", 0);
        return reader.entries.contents();
    }

    private void read(MappingNode mapping, String prefix, int depth) throws InvalidFileException {
        for (Member member : members(mapping, depth)) {
            String name = prefix + member.name();
            switch (member.value()) {
                case MappingNode inside when inside.getValue().isEmpty() -> entries.lose(Loss.EMPTY_DIRECTORY, name);
                case MappingNode inside -> read(inside, name + separator, depth + 1);
                case ScalarNode value when value.getTag().equals(Tag.NULL) -> entries.lose(Loss.NO_VALUE, name);
                case ScalarNode value
                when value.getTag().equals(Tag.BINARY) ->
                    entries.add(
                            new FileEntry(Bytes.of(name), JsonFile.base64(value.getValue(), member.line())),
                            member.line());
                case ScalarNode value -> entries.add(new FileEntry(name, value.getValue()), member.line());
                default -> entries.lose(Loss.LIST, name);
            }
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
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                throw new InvalidFileException(Fault.NO_NAME, line);
            }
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
        if (visits > MAX_VISITS) {
            throw new InvalidFileException(Fault.TOO_MANY, FileLimits.MAX_KEYS);
        }
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }
}
