package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.kubernetes.YamlWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.emitter.Emitter;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Writes keys as nested YAML mappings. Values are quoted or written as block scalars, so that every YAML version reads
 * {@code no} and {@code 0123} as strings. Stateless.
 */
final class YamlFile implements FormatDefinition {

    /** Matches names that need no quotes. Excludes YAML keywords. */
    private static final Pattern PLAIN_NAME =
            Pattern.compile("(?!(?i:true|false|yes|no|on|off|null|y|n)$)[A-Za-z/][\\w./-]{0,100}");

    /**
     * Matches a line that can safely be written in a YAML block scalar. A line with trailing whitespace does not match,
     * because quotes preserve such whitespace more reliably.
     */
    private static final Pattern LINE = Pattern.compile("(?:[^\\p{C}\\p{Z}]|[^\\p{C}\\p{Zl}\\p{Zp}]*[^\\p{C}\\p{Z}])?");

    private static final DumpSettings DUMP_SETTINGS = DumpSettings.builder()
            .setWidth(Integer.MAX_VALUE / 2)
            .setSplitLines(false)
            .setMaxSimpleKeyLength(1024)
            .build();

    @Override
    public String name() {
        return "yaml";
    }

    @Override
    public List<String> extensions() {
        return List.of("yaml", "yml");
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.OFFERS_FULL_NAMES, Trait.TREE, Trait.LISTS, Trait.BINARY_VALUES, Trait.DOCUMENTS);
    }

    @Override
    public void read(TextFile text, char separator, EntryCollector entries) throws IOException, InvalidFileException {
        YamlReader.read(KeyFiles.checked(text, entries), separator, entries);
    }

    /**
     * YAML takes all that precedes a colon for a name: in a sentence, in one line of JSON, in {@code a=Error: x} and in
     * {@code etcdctl put a 'b: 1'}.
     */
    @Override
    public Claim claim(Sample sample) {
        // One line with a colon is more often a remark than a setting, unless it is only a name and a word.
        String content = sample.content().strip();
        boolean isRemark = content.lines().count() == 1 && !content.matches("[\\w.-]++: ++\\S++");
        if (isRemark || !sample.keys().givesKeys()) {
            return Claim.NONE;
        }
        // A nested name may be anything, such as a URL or base64.
        Predicate<String> isOther = sample.namesProgram().or(name -> name.contains("="));
        boolean hasOtherName = sample.keys().hasName(isOther)
                && outermostNames(sample.content()).anyMatch(isOther);
        return hasOtherName ? Claim.NONE : Claim.POSSIBLE;
    }

    /** Returns the start of each line that is neither indented, a comment nor an item. */
    private static Stream<String> outermostNames(String content) {
        return content.stripTrailing()
                .stripIndent()
                .lines()
                .filter(line -> Stream.of(" ", "#", "- ").noneMatch(line::startsWith))
                .map(line -> line.split(": ", 2)[0]);
    }

    @Override
    public boolean explains(Sample sample) {
        return Stream.of(Fault.DOCUMENTS, Fault.NO_DOCUMENT, Fault.FALSE_INDENT).anyMatch(sample.keys()::failsWith);
    }

    @Override
    public void write(Output keys, Writer out) throws IOException {
        write(keys.items(), keys.top(), keys.separator(), out);
    }

    static void write(Iterable<Spool.Item<FileEntry>> entries, String top, char separator, Writer text) {
        Emitter out = new Emitter(DUMP_SETTINGS, new StreamDataWriter() {
            @Override
            public void write(String part) {
                write(part, 0, part.length());
            }

            @Override
            public void write(String part, int from, int length) {
                try {
                    text.write(YamlWriter.completeEscapes(part.substring(from, from + length)));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
        Nested nested = new Nested(out);
        out.emit(new StreamStartEvent());
        out.emit(new DocumentStartEvent(false, Optional.empty(), Map.of()));
        nested.start(false);
        nested.write(entries, top, separator);
        nested.end(false);
        out.emit(new DocumentEndEvent(false));
        out.emit(new StreamEndEvent());
    }

    private record Nested(Emitter out) implements NestedWriter {
        @Override
        public void value(Bytes value) {
            if (value.isText()) {
                String text = value.text();
                scalar(Tag.STR, text, isBlock(text) ? ScalarStyle.LITERAL : ScalarStyle.DOUBLE_QUOTED);
            } else {
                scalar(Tag.BINARY, value.base64(), ScalarStyle.DOUBLE_QUOTED);
            }
        }

        @Override
        public void start(boolean isList) {
            out.emit(
                    isList
                            ? new SequenceStartEvent(
                                    Optional.empty(), Optional.of(Tag.SEQ.getValue()), true, FlowStyle.BLOCK)
                            : new MappingStartEvent(
                                    Optional.empty(), Optional.of(Tag.MAP.getValue()), true, FlowStyle.BLOCK));
        }

        @Override
        public void end(boolean isList) {
            out.emit(isList ? new SequenceEndEvent() : new MappingEndEvent());
        }

        @Override
        public void name(String name) {
            scalar(Tag.STR, name, PLAIN_NAME.matcher(name).matches() ? ScalarStyle.PLAIN : ScalarStyle.DOUBLE_QUOTED);
        }

        private void scalar(Tag tag, String text, ScalarStyle style) {
            ImplicitTuple implicit = new ImplicitTuple(style == ScalarStyle.PLAIN, tag.equals(Tag.STR));
            out.emit(new ScalarEvent(Optional.empty(), Optional.of(tag.getValue()), implicit, text, style));
        }
    }

    /** Whether the value can safely be written as a block scalar, which is easier to read. */
    private static boolean isBlock(String value) {
        return value.contains("\n")
                && value.indexOf('\r') < 0
                && !value.isBlank()
                && value.lines().allMatch(line -> LINE.matcher(line).matches());
    }
}
