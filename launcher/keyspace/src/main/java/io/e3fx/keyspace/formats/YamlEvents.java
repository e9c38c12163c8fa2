package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.NestedKeys.Scalar;
import io.e3fx.keyspace.syntax.FalseIndents;
import io.e3fx.keyspace.syntax.Formats;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * The events of a YAML file, with each alias replaced by the events of its anchor. Only anchored content stays in
 * memory. The library's composer would load whole lists, and its nodes keep the text around them alive. Confined to one
 * thread.
 */
final class YamlEvents {

    /**
     * An event of the parser.
     *
     * @param kind the type of a scalar
     * @param text the text of a scalar
     * @param tag the explicit tag, or the merge tag for {@code <<}; otherwise empty
     */
    record Item(Event.ID id, Scalar kind, String text, String tag, int line) {
        int depthChange() {
            return switch (id) {
                case MappingStart, SequenceStart -> 1;
                case MappingEnd, SequenceEnd -> -1;
                default -> 0;
            };
        }
    }

    /** The scanner copies an unfinished token on each read, so a small buffer takes quadratic time. */
    private static final int BUFFER_SIZE = 256 << 10;

    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setBufferSize(BUFFER_SIZE)
            .build();

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern LITERAL =
            Pattern.compile("true|True|TRUE|false|False|FALSE|-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");
    private static final Set<String> LITERAL_TAGS =
            Set.of(Tag.INT.getValue(), Tag.FLOAT.getValue(), Tag.BOOL.getValue());

    private final TextFile text;
    private final StreamReader stream;
    private final ParserImpl parser;
    private final long maxReplayedCount;
    private final FalseIndents indents;
    private Optional<FalseIndents.Space> falseIndent = Optional.empty();

    /** The items of all anchored nodes, with aliases expanded. */
    private final List<Item> recorded = new ArrayList<>();

    private final Map<String, Span> anchors = new HashMap<>();
    private final Deque<Span> open = new ArrayDeque<>();
    private int replayAt;
    private int replayEnd;
    private int depth;
    private long replayedCount;
    private long keptCount;
    private long keptCharacters;
    private long charactersSinceEvent;

    /** The part of {@link #recorded} that is an anchored node. */
    private static final class Span {
        final int start;
        final int depth;
        int end = -1;

        Span(int start, int depth) {
            this.start = start;
            this.depth = depth;
        }
    }

    /**
     * Starts to parse {@code in}, which reads {@code text}.
     *
     * @param again another reader of the text, for its indentation
     * @param maxReplayedCount bounds the expansion of aliases, which can be exponential without yielding a key
     */
    YamlEvents(TextFile text, Reader in, Reader again, long maxReplayedCount) {
        this.text = text;
        this.maxReplayedCount = maxReplayedCount;
        indents = new FalseIndents(again, space -> falseIndent = falseIndent.or(() -> Optional.of(space)));
        stream = new StreamReader(SETTINGS, new Input(in));
        parser = new ParserImpl(SETTINGS, stream);
    }

    Item next() throws InvalidFileException {
        Item item = replayAt < replayEnd ? recorded.get(replayAt++) : parse();
        depth += item.depthChange();
        if (depth > Formats.MAX_DEPTH) {
            throw new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH);
        }
        if (!open.isEmpty()) {
            keep(item);
            recorded.add(item);
            if (open.element().depth == depth) {
                open.pop().end = recorded.size();
            }
        }
        return item;
    }

    /** Counts an item that stays in memory against the limits. */
    void keep(Item item) throws InvalidFileException {
        keptCharacters += item.text().length() + item.tag().length();
        if (keptCharacters > FileLimits.MAX_TOTAL_BYTES) {
            throw new InvalidFileException(Fault.TOTAL_TOO_LARGE, FileLimits.MAX_TOTAL_BYTES >> 20);
        }
        if (++keptCount > FileLimits.MAX_ANCHORED_NODES) {
            throw new InvalidFileException(Fault.ALIASES, FileLimits.MAX_ANCHORED_NODES);
        }
    }

    /** Stops counting an item that is no longer in memory. */
    void release(Item item) {
        keptCharacters -= item.text().length() + item.tag().length();
        keptCount--;
    }

    private Item parse() throws InvalidFileException {
        Event event;
        try {
            charactersSinceEvent = 0;
            event = parser.next();
        } catch (YamlEngineException e) {
            FileLimits.requireEntry(charactersSinceEvent - BUFFER_SIZE, stream.getLine() + 1);
            indents.accept(e);
            rejectFalseIndent();
            throw UserFiles.syntaxError(Formats.invalid(e, text::open));
        }
        indents.accept(event);
        rejectFalseIndent();
        int line = event.getStartMark().map(Mark::getLine).orElse(0) + 1;
        if (event instanceof AliasEvent alias) {
            return replay(alias, line);
        }
        if (event instanceof NodeEvent node && node.getAnchor().isPresent()) {
            open.push(new Span(recorded.size(), depth));
            anchors.put(node.getAnchor().get().getValue(), open.element());
        }
        if (event instanceof ScalarEvent scalar) {
            return scalar(scalar, line);
        }
        Optional<String> tag = event instanceof CollectionStartEvent start ? start.getTag() : Optional.empty();
        return new Item(event.getEventId(), Scalar.STRING, "", tag.orElse(""), line);
    }

    private void rejectFalseIndent() throws InvalidFileException {
        if (falseIndent.isPresent()) {
            FalseIndents.Space space = falseIndent.get();
            throw new InvalidFileException(
                    Fault.FALSE_INDENT, space.line(), "U+%04X".formatted((int) space.character()));
        }
    }

    private Item replay(AliasEvent alias, int line) throws InvalidFileException {
        Span span = anchors.get(alias.getAlias().getValue());
        if (span == null) {
            int column = alias.getStartMark().map(Mark::getColumn).orElse(0) + 1;
            throw new InvalidFileException(Fault.SYNTAX, line, column, "Undefined anchor: " + alias.getAlias());
        }
        if (span.end < 0) {
            throw new InvalidFileException(
                    Fault.RECURSIVE, recorded.get(span.start).line());
        }
        replayedCount += span.end - span.start;
        if (replayedCount > maxReplayedCount) {
            throw new InvalidFileException(Fault.ALIASES, maxReplayedCount);
        }
        replayAt = span.start + 1;
        replayEnd = span.end;
        return recorded.get(span.start);
    }

    private static Item scalar(ScalarEvent scalar, int line) {
        String value = scalar.getValue();
        boolean isImplicit = scalar.isPlain() && scalar.getTag().isEmpty();
        String tag = scalar.getTag().orElse(isImplicit && value.equals("<<") ? Tag.MERGE.getValue() : "");
        Scalar kind = tag.equals(Tag.BINARY.getValue()) ? Scalar.BINARY : Scalar.STRING;
        if (isImplicit ? NULLS.contains(value) : tag.equals(Tag.NULL.getValue())) {
            kind = Scalar.NULL;
        } else if ((isImplicit || LITERAL_TAGS.contains(tag))
                && LITERAL.matcher(value).matches()) {
            kind = Scalar.LITERAL;
        }
        return new Item(Event.ID.Scalar, kind, value, tag, line);
    }

    /** Fills the scanner's buffer, and stops it inside an oversized token, which it holds as four bytes a character. */
    private final class Input extends FilterReader {

        Input(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] into, int from, int maxCount) throws IOException {
            if (charactersSinceEvent - BUFFER_SIZE > FileLimits.MAX_ENTRY_BYTES) {
                throw new IOException("oversized token");
            }
            // Leave space for the scanner to complete a surrogate pair.
            int wanted = Math.min(maxCount, BUFFER_SIZE);
            int total = 0;
            for (int count = 0; count >= 0 && total < wanted; total += Math.max(0, count)) {
                count = in.read(into, from + total, wanted - total);
            }
            charactersSinceEvent += total;
            return total == 0 && wanted > 0 ? -1 : total;
        }
    }
}
