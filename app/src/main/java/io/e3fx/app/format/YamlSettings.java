package io.e3fx.app.format;

import io.e3fx.app.format.Setting.Kind;
import io.e3fx.app.format.Setting.Name;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** Builds settings from the events of the YAML parser. Not thread-safe. */
final class YamlSettings {

    /** The {@linkplain Setting#properties properties} that tell several documents from a sequence. */
    static final String DOCUMENTS = "---";

    private static final String CORE_TAGS = "tag:yaml.org,2002:";

    /** The numbers that YAML 1.1 and 1.2 agree on. */
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:0|[1-9]\\d*+)|[-+]?\\d++\\.\\d*+(?:[eE][-+]\\d++)?|0x\\p{XDigit}++");

    /** A mapping or a sequence that has not ended yet. */
    private static final class Open {
        final Kind kind;
        final int from;
        final String properties;
        final List<Setting> children = new ArrayList<>();

        /** The key whose value comes next. */
        @Nullable
        Name key;

        Open(Kind kind, int from, String properties) {
            this.kind = kind;
            this.from = from;
            this.properties = properties;
        }
    }

    private final String text;
    private final Setting.Source source;
    private final Deque<Open> open = new ArrayDeque<>(List.of(new Open(Kind.ARRAY, 0, "")));
    private int count;

    /** The parser counts code points. These two are the last position that was converted. */
    private int codePoints;

    private int offset;

    private YamlSettings(String text) {
        this.text = text;
        source = new Setting.Source(text, Syntax.YAML);
    }

    /** Returns the only document, or an array of several. Empty documents are omitted. */
    static Optional<Setting> parse(String text) {
        YamlSettings reader = new YamlSettings(text);
        if (!(Formats.readYaml(text, reader::accept) instanceof FormatCheck.Valid)
                || reader.count > Setting.MAX_VALUES) {
            return Optional.empty();
        }
        List<Setting> documents = reader.open.element().children.stream()
                .filter(document -> document.from < document.to)
                .toList();
        if (documents.stream().noneMatch(Setting::isContainer)) {
            return Optional.empty();
        }
        return Optional.of(
                documents.size() == 1
                        ? documents.getFirst()
                        : Setting.container(reader.source, Kind.ARRAY, Name.none(0), 0, text.length(), documents)
                                .withProperties(DOCUMENTS));
    }

    private void accept(Event event) {
        if (count > Setting.MAX_VALUES) {
            return;
        }
        switch (event) {
            case ScalarEvent scalar -> add(scalar(scalar));
            case AliasEvent alias -> {
                int from = offset(alias.getStartMark());
                add(Setting.scalar(source, Kind.ALIAS, name(from), from, offset(alias.getEndMark()), null));
            }
            case CollectionStartEvent start -> {
                String properties = properties(start, start.getTag());
                int from = offset(start.getStartMark());
                Kind kind = start instanceof MappingStartEvent ? Kind.OBJECT : Kind.ARRAY;
                int content = properties.isEmpty() ? from : skipProperties(from, offset(start.getEndMark()));
                open.push(new Open(kind, content, properties));
            }
            case CollectionEndEvent end -> add(close(open.pop(), end));
            default -> {}
        }
    }

    private Setting scalar(ScalarEvent event) {
        String properties = properties(event, event.getTag());
        int start = offset(event.getStartMark());
        int to = offset(event.getEndMark());
        int from = properties.isEmpty() ? start : skipProperties(start, to);
        // A block scalar ends at the next token.
        while (to > from && (text.charAt(to - 1) == '\n' || text.charAt(to - 1) == '\r')) {
            to--;
        }
        return Setting.scalar(source, kind(event), name(from), from, to, event.getValue())
                .withProperties(properties);
    }

    private static Kind kind(ScalarEvent scalar) {
        String value = scalar.getValue();
        if (!scalar.isPlain() || scalar.getTag().equals(Optional.of(CORE_TAGS + "str"))) {
            return Kind.STRING;
        }
        return switch (value) {
            case "", "~", "null", "Null", "NULL" -> Kind.NULL;
            case "true", "True", "TRUE", "false", "False", "FALSE" -> Kind.BOOLEAN;
            default -> {
                if (NUMBER.matcher(value).matches()) {
                    yield Kind.NUMBER;
                }
                yield Formats.isYamlString(value) ? Kind.STRING : Kind.UNTYPED;
            }
        };
    }

    private Setting close(Open ended, CollectionEndEvent event) {
        // The end of a block is an empty mark at the next token, which may follow comments.
        int bracket = offset(event.getStartMark());
        int end = offset(event.getEndMark());
        int to = end > bracket || ended.children.isEmpty() ? end : ended.children.getLast().to;
        if (text.startsWith("{{", ended.from) && end > bracket) {
            // A template's placeholder happens to parse as a mapping.
            return Setting.scalar(source, Kind.UNTYPED, name(ended.from), ended.from, to, null)
                    .withProperties(ended.properties);
        }
        return Setting.container(source, ended.kind, name(ended.from), ended.from, to, ended.children)
                .withProperties(ended.properties);
    }

    private Name name(int valueFrom) {
        Name key = open.element().key;
        return key == null ? Name.none(valueFrom) : key;
    }

    private void add(Setting node) {
        Open parent = open.element();
        if (parent.kind == Kind.OBJECT && parent.key == null) {
            parent.key = new Name(node.text(), node.from, node.to);
            return;
        }
        parent.key = null;
        parent.children.add(node);
        count++;
    }

    private static String properties(NodeEvent node, Optional<String> tag) {
        if (node.getAnchor().isEmpty() && tag.isEmpty()) {
            return "";
        }
        String anchor = node.getAnchor().map(name -> "&" + name.getValue()).orElse("");
        return (anchor + " " + tag.orElse("").replace(CORE_TAGS, "!!")).strip();
    }

    /** A node's mark is before its anchor and tag, and comments may follow them. */
    private int skipProperties(int from, int limit) {
        int at = from;
        while (at < limit && "&!# \t\r\n".indexOf(text.charAt(at)) >= 0) {
            String ends = text.charAt(at) == '#' ? "\r\n" : " \t\r\n";
            while (at < limit && ends.indexOf(text.charAt(at)) < 0) {
                at++;
            }
            at = Math.min(limit, at + 1);
        }
        return at;
    }

    private int offset(Optional<Mark> mark) {
        int index = mark.orElseThrow().getIndex();
        offset = text.offsetByCodePoints(offset, index - codePoints);
        codePoints = index;
        return offset;
    }
}
