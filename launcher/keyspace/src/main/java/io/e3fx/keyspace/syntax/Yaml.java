package io.e3fx.keyspace.syntax;

import io.e3fx.kubernetes.YamlWriter;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.comments.CommentType;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.emitter.Emitter;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.CommentEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Processes YAML as an event stream. No nodes are built and no aliases are expanded, so an alias bomb costs no more
 * than any other value. Reformatted output is parsed again and rejected if its meaning differs.
 */
final class Yaml implements FormatRules {

    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[^:#]*:\\u00a0");

    /** A control character in the parser's message, which may be quoted and followed by its code. */
    private static final Pattern CONTROL = Pattern.compile(" ?('?)(\\p{Cc})\\1(?: ?\\(\\d+\\))?");

    /** Large enough that the emitter never wraps a line. */
    private static final int WIDTH = Integer.MAX_VALUE / 2;

    /**
     * Matches the unquoted scalars that at least one YAML version parses as something other than a string. For example,
     * YAML 1.1 parses 22:22 as a number.
     */
    private static final Pattern NON_STRING = Pattern.compile(
            "|~|=|<<|null|true|false|yes|no|on|off|y|n|[-+]?\\.(inf|nan)|[-+]?0[xob][0-9a-f_]*"
                    + "|[-+]?[0-9.][0-9_,]*(:[0-5]?[0-9])*(\\.[0-9_]*)?(e[-+]?[0-9]+)?"
                    + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([t\\s].*)?",
            Pattern.CASE_INSENSITIVE);

    /** Matches the booleans, numbers and dates that YAML 1.1 and 1.2 read as they are spelled, and without rounding. */
    private static final Pattern CANONICAL = Pattern.compile(
            "true|false|0|-?[1-9]\\d{0,17}|(?=.{3,16}$)-?(0|[1-9]\\d*)\\.(0|\\d*[1-9])|\\d{4}-\\d\\d-\\d\\d");

    /**
     * Tells the emitter to write a scalar without a YAML tag such as {@code !!str}, whether or not the scalar is
     * quoted.
     */
    private static final ImplicitTuple WITHOUT_TAG = new ImplicitTuple(true, true);

    /**
     * A scalar longer than this is treated as a string without being matched against {@code NON_STRING}, because the
     * match would recurse too deeply.
     */
    private static final int MAX_NUMBER_LENGTH = 100;

    @Override
    public FormatCheck check(String value) {
        List<FalseIndents.Space> spaces = FalseIndents.find(value);
        if (!spaces.isEmpty()) {
            // A later syntax error is often only its consequence.
            FalseIndents.Space first = spaces.getFirst();
            return new FormatCheck.Invalid(first.line(), first.column(), "", Optional.of(YamlMistake.FALSE_INDENT));
        }
        RepeatedKeys repeated = new RepeatedKeys();
        WideColons colons = new WideColons();
        FormatCheck syntax = checkSyntax(value, event -> {
            repeated.accept(event);
            colons.accept(event);
        });
        return syntax instanceof FormatCheck.Valid
                ? repeated.first().or(colons::first).orElse(syntax)
                : syntax;
    }

    @Override
    public FormatCheck checkSyntax(String value) {
        return checkSyntax(value, _ -> {});
    }

    static FormatCheck read(String value, Consumer<Event> listener) {
        return checkSyntax(value, event -> listener.accept(normalize(event)));
    }

    private static FormatCheck checkSyntax(String value, Consumer<Event> listener) {
        try {
            Set<String> anchors = new HashSet<>();
            int depth = 0;
            for (Event event : parse(new StringReader(value), false)) {
                Optional<FormatCheck> problem = anchorProblem(event, anchors);
                if (problem.isPresent()) {
                    return problem.get();
                }
                listener.accept(event);
                depth += depthChange(event);
                if (depth > Formats.MAX_DEPTH) {
                    return new FormatCheck.Unchecked(FormatCheck.Reason.TOO_DEEP);
                }
            }
            return new FormatCheck.Valid();
        } catch (YamlEngineException failure) {
            return invalid(failure, () -> new StringReader(value));
        }
    }

    static FormatCheck.Invalid invalid(YamlEngineException error, Supplier<Reader> text) {
        if (error instanceof MarkedYamlEngineException failure) {
            String problem = withoutControls(String.valueOf(failure.getProblem()));
            // The parser notices a missing colon or closing quote only several lines later. For these errors, report
            // where the unfinished token starts (the context mark).
            boolean isUnfinished = problem.contains("could not find expected") || problem.contains("end of stream");
            FormatCheck.Invalid found = (isUnfinished ? failure.getContextMark() : failure.getProblemMark())
                    .map(mark -> new FormatCheck.Invalid(
                            mark.getLine() + 1,
                            mark.getColumn() + 1,
                            isUnfinished ? problem + " " + failure.getContext() : problem))
                    .orElseGet(() -> new FormatCheck.Invalid(1, 1, problem));
            return noBreakSpace(found.line(), text.get()).orElse(found);
        }
        return error instanceof ReaderException failure
                ? locate(failure, text.get())
                : new FormatCheck.Invalid(1, 1, String.valueOf(error.getMessage()));
    }

    /** The parser quotes the character that it has found, and represents the end of the text as NUL. */
    private static String withoutControls(String problem) {
        return CONTROL.matcher(problem).replaceAll(found -> switch (found.group(2)) {
            case "\0" -> " <end of text>";
            case "\n", "\r" -> " <line break>";
            case "\t" -> " <tab>";
            default -> " U+%04X".formatted(found.group(2).codePointAt(0));
        });
    }

    /** Text from a web page may have a no-break space after a colon. The parser fails in that line or the next. */
    private static Optional<FormatCheck.Invalid> noBreakSpace(int errorLine, Reader text) {
        try (LineNumberReader in = new LineNumberReader(text)) {
            return in.lines()
                    .limit(errorLine)
                    .skip(Math.max(0, errorLine - 2))
                    .map(NO_BREAK_SPACE::matcher)
                    .filter(Matcher::lookingAt)
                    .findFirst()
                    .map(name -> new FormatCheck.Invalid(
                            in.getLineNumber(), name.end(), "a no-break space (U+00A0) follows the colon"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FormatCheck.Invalid locate(ReaderException failure, Reader text) {
        try (LineNumberReader in = new LineNumberReader(text)) {
            int index = in.lines()
                    .mapToInt(line -> line.indexOf(failure.getCodePoint()))
                    .filter(at -> at >= 0)
                    .findFirst()
                    .orElse(0);
            return new FormatCheck.Invalid(in.getLineNumber(), index + 1, String.valueOf(failure.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<FormatCheck> anchorProblem(Event event, Set<String> anchors) {
        if (event instanceof AliasEvent alias) {
            String name = String.valueOf(alias.getAlias());
            return anchors.contains(name)
                    ? Optional.empty()
                    : event.getStartMark()
                            .map(mark -> new FormatCheck.Invalid(
                                    mark.getLine() + 1, mark.getColumn() + 1, "Undefined anchor: " + name));
        }
        if (event instanceof NodeEvent node) {
            node.getAnchor().ifPresent(anchor -> anchors.add(String.valueOf(anchor)));
        }
        return Optional.empty();
    }

    private static int depthChange(Event event) {
        return switch (event.getEventId()) {
            case MappingStart, SequenceStart -> 1;
            case MappingEnd, SequenceEnd -> -1;
            default -> 0;
        };
    }

    @Override
    public List<Part> parts(String value) {
        List<Part> parts = new ArrayList<>();
        events(value, false).forEach(event -> addParts(event, parts));
        return parts;
    }

    private static void addParts(Event event, List<Part> parts) {
        if (event instanceof NodeEvent node) {
            Part.Kind kind = event instanceof AliasEvent ? Part.Kind.ALIAS : Part.Kind.ANCHOR;
            node.getAnchor().ifPresent(anchor -> parts.add(new Part(kind, anchor.getValue())));
        }
        if (event instanceof CollectionStartEvent start) {
            start.getTag().ifPresent(tag -> parts.add(new Part(Part.Kind.TAG, tag)));
        }
        if (event instanceof ScalarEvent scalar) {
            scalar.getTag().ifPresent(tag -> parts.add(new Part(Part.Kind.TAG, tag)));
            parts.add(new Part(kind(scalar), scalar.getValue()));
        }
        switch (event.getEventId()) {
            case DocumentStart -> parts.add(new Part(Part.Kind.DOCUMENT));
            case MappingStart -> parts.add(new Part(Part.Kind.MAPPING));
            case SequenceStart -> parts.add(new Part(Part.Kind.SEQUENCE));
            case MappingEnd, SequenceEnd -> parts.add(new Part(Part.Kind.END));
            default -> {}
        }
    }

    private static Part.Kind kind(ScalarEvent scalar) {
        if (!scalar.isPlain() || isText(scalar.getValue())) {
            return Part.Kind.STRING;
        }
        return CANONICAL.matcher(scalar.getValue()).matches() ? Part.Kind.OTHER_SCALAR : Part.Kind.CONVERTED_SCALAR;
    }

    @Override
    public Reformatted pretty(String value) {
        try {
            return new Reformatted.Done(YamlIndenter.format(value, settings(false)));
        } catch (YamlEngineException _) {
            return new Reformatted.Rejected(FormatCheck.Reason.WOULD_CHANGE);
        }
    }

    @Override
    public Reformatted minify(String value) {
        DumpSettings settings = DumpSettings.builder()
                .setWidth(WIDTH)
                .setMaxSimpleKeyLength(MAX_KEY_LENGTH)
                .build();
        return emit(events(value, false).map(Yaml::toFlowStyle), settings);
    }

    private static Event toFlowStyle(Event event) {
        return switch (event) {
            case MappingStartEvent start ->
                new MappingStartEvent(
                        start.getAnchor(),
                        start.getTag(),
                        start.isImplicit(),
                        FlowStyle.FLOW,
                        start.getStartMark(),
                        start.getEndMark());
            case SequenceStartEvent start ->
                new SequenceStartEvent(
                        start.getAnchor(),
                        start.getTag(),
                        start.isImplicit(),
                        FlowStyle.FLOW,
                        start.getStartMark(),
                        start.getEndMark());
            case ScalarEvent scalar when isOmitted(scalar) -> with(scalar, "null", scalar.getScalarStyle());
            case ScalarEvent scalar when isBlock(scalar) -> with(scalar, scalar.getValue(), ScalarStyle.DOUBLE_QUOTED);
            default -> event;
        };
    }

    private static ScalarEvent with(ScalarEvent scalar, String value, ScalarStyle style) {
        return new ScalarEvent(
                scalar.getAnchor(),
                scalar.getTag(),
                scalar.getTag().isEmpty() ? WITHOUT_TAG : scalar.getImplicit(),
                value,
                style,
                scalar.getStartMark(),
                scalar.getEndMark());
    }

    private static boolean isBlock(ScalarEvent scalar) {
        return scalar.getScalarStyle() == ScalarStyle.LITERAL || scalar.getScalarStyle() == ScalarStyle.FOLDED;
    }

    /** Whether the scalar is a missing value, as in {@code key:}. */
    private static boolean isOmitted(ScalarEvent scalar) {
        return scalar.isPlain()
                && scalar.getTag().isEmpty()
                && scalar.getValue().isEmpty();
    }

    /** The maximum length that YAML allows for a key in the usual {@code key: value} form. */
    private static final int MAX_KEY_LENGTH = 1024;

    private static Reformatted emit(Stream<Event> events, DumpSettings settings) {
        StringBuilder out = new StringBuilder();
        StreamDataWriter writer = new StreamDataWriter() {
            @Override
            public void write(String text) {
                out.append(text);
            }

            @Override
            public void write(String text, int from, int length) {
                out.append(text, from, from + length);
            }
        };
        try {
            Emitter emitter = new Emitter(settings, writer);
            events.forEach(emitter::emit);
            return new Reformatted.Done(YamlWriter.completeEscapes(out.toString()));
        } catch (YamlEngineException _) {
            return new Reformatted.Rejected(FormatCheck.Reason.WOULD_CHANGE);
        }
    }

    @Override
    public boolean isSame(String value, String other) {
        // The parser fails on some valid values if it reports comments, so ask for them only if they can differ.
        boolean withComments = !withoutSpaces(value).equals(withoutSpaces(other));
        try {
            Iterator<Event> events = significantEvents(value, withComments);
            Iterator<Event> others = significantEvents(other, withComments);
            while (events.hasNext() && others.hasNext()) {
                if (!isSame(events.next(), others.next())) {
                    return false;
                }
            }
            return events.hasNext() == others.hasNext();
        } catch (YamlEngineException _) {
            // Treat values that cannot be parsed as different.
            return false;
        }
    }

    private static String withoutSpaces(String value) {
        return value.replaceAll("[ \t\r]+", "").stripTrailing();
    }

    /** Returns all events except blank lines. */
    private static Iterator<Event> significantEvents(String value, boolean withComments) {
        return events(value, withComments)
                .filter(event ->
                        !(event instanceof CommentEvent comment) || comment.getCommentType() != CommentType.BLANK_LINE)
                .iterator();
    }

    private static boolean isSame(Event event, Event other) {
        if (event.getEventId() != other.getEventId()) {
            return false;
        }
        if (event instanceof NodeEvent node && !node.getAnchor().equals(((NodeEvent) other).getAnchor())) {
            return false;
        }
        return switch (event) {
            case ScalarEvent scalar -> isSame(scalar, (ScalarEvent) other);
            case CollectionStartEvent start -> start.getTag().equals(((CollectionStartEvent) other).getTag());
            case CommentEvent comment ->
                comment.getValue()
                        .strip()
                        .equals(((CommentEvent) other).getValue().strip());
            default -> true;
        };
    }

    private static boolean isSame(ScalarEvent scalar, ScalarEvent other) {
        if (isOmitted(scalar) || isOmitted(other)) {
            return isNull(scalar) && isNull(other);
        }
        return scalar.getTag().equals(other.getTag())
                && scalar.getValue().equals(other.getValue())
                && (scalar.isPlain() == other.isPlain() || scalar.getTag().isPresent() || isText(scalar.getValue()));
    }

    private static boolean isNull(ScalarEvent scalar) {
        return isOmitted(scalar) || (scalar.isPlain() && scalar.getValue().equals("null"));
    }

    /**
     * Whether every YAML version parses the value as a string even without quotes, rather than as a number, a boolean
     * or another type.
     */
    static boolean isText(String value) {
        return value.length() > MAX_NUMBER_LENGTH || !NON_STRING.matcher(value).matches();
    }

    private static Stream<Event> events(String value, boolean withComments) {
        return StreamSupport.stream(parse(new StringReader(value), withComments).spliterator(), false)
                .map(Yaml::normalize);
    }

    /**
     * Removes a spurious line break from a block scalar. Unlike other parsers, snakeyaml-engine appends one if the
     * input has no final newline. This case is recognized by the scalar's end position, which is then not in column 0.
     */
    private static Event normalize(Event event) {
        if (!(event instanceof ScalarEvent scalar)) {
            return event;
        }
        String value = scalar.getValue();
        boolean hasEndAdded = isBlock(scalar)
                && value.endsWith("\n")
                && scalar.getEndMark().filter(mark -> mark.getColumn() > 0).isPresent();
        return with(scalar, hasEndAdded ? value.substring(0, value.length() - 1) : value, scalar.getScalarStyle());
    }

    static Iterable<Event> parse(Reader text, boolean withComments) {
        return new Parse(settings(withComments)).parseReader(text);
    }

    private static LoadSettings settings(boolean withComments) {
        return LoadSettings.builder()
                .setLabel("value")
                .setCodePointLimit(Integer.MAX_VALUE)
                .setParseComments(withComments)
                .build();
    }
}
