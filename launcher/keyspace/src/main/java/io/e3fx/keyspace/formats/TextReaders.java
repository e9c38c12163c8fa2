package io.e3fx.keyspace.formats;

import static io.e3fx.keyspace.formats.TextFormat.COMMANDS;
import static io.e3fx.keyspace.formats.TextFormat.ENV;
import static io.e3fx.keyspace.formats.TextFormat.PROPERTIES;
import static io.e3fx.keyspace.formats.TextFormat.YAML;

import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.FormatDefinition.Claim;
import io.e3fx.keyspace.formats.FormatDefinition.Sample;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.Readings.Reading;
import io.e3fx.keyspace.syntax.Format;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the formats that a text without a file name can have, by running the readers of the import on it and comparing
 * their keys. It has no grammar of its own. Used once, by one thread.
 */
public final class TextReaders {

    /** The reader of scripts, which alone knows commands. */
    public interface Commands {
        /** Reads the text as a script. */
        ImportSource.Parsed read() throws InvalidFileException;

        Calls calls();

        /** Whether a part of the text names a program with which people call etcd. */
        boolean namesProgram(String part);
    }

    /**
     * What the text does with etcdctl, if it is a script.
     *
     * @param isConfigured whether a line that runs it also sets one of its variables
     */
    public record Calls(boolean runs, boolean mayWrite, boolean isConfigured) {
        public static final Calls NONE = new Calls(false, false, false);
    }

    private static final List<TextFormat> FILE_FORMATS =
            Stream.of(TextFormat.values()).filter(format -> format != COMMANDS).toList();

    /** A value of properties with what TOML, INI and HOCON read as a comment, or as a string and the end of its line. */
    private static final Pattern OTHER_SYNTAX = Pattern.compile("\\s#|^([\"']).*\\1(\\s*+([;#]|//)|\\s++$)");

    /** A value of .env with an escape that Java writes into properties. */
    private static final Pattern JAVA_ESCAPE = Pattern.compile("\\\\([:=]|u\\p{XDigit}{4})");

    private final String content;
    private final TextFile text;
    private final Commands commands;
    private final char separator;
    private final ReadOptions options;
    private final Map<TextFormat, ReadAttempt> attempts = new EnumMap<>(TextFormat.class);

    private TextReaders(String content, Commands commands, char separator, ReadOptions options)
            throws InvalidFileException {
        this.content = content;
        this.commands = commands;
        this.separator = separator;
        this.options = options;
        text = KeyFiles.open(content);
    }

    /**
     * Returns the readings that people could mean. If no reader accepts the text, it returns the one that explains
     * best what is wrong. Blocks.
     *
     * @throws InvalidFileException if the text resembles no format
     */
    public static Readings read(String content, Commands commands, char separator, ReadOptions options)
            throws InvalidFileException {
        TextReaders readers = new TextReaders(content, commands, separator, options);
        try {
            List<TextFormat> formats = readers.possibleFormats();
            return formats.isEmpty() ? Readings.only(readers.formatOfFault()) : readers.compare(formats);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            readers.attempts.values().forEach(ReadAttempt::close);
        }
    }

    private ReadAttempt as(TextFormat format) {
        return attempts.computeIfAbsent(format, _ -> new ReadAttempt(entries -> read(format, entries), options));
    }

    private void read(TextFormat format, EntryCollector entries) throws IOException, InvalidFileException {
        if (format == COMMANDS) {
            entries.addAll(commands.read());
        } else {
            definition(format).tryRead(text, separator, entries);
        }
    }

    private static FormatDefinition definition(TextFormat format) {
        return format.fileFormat().orElseThrow().definition();
    }

    private Sample sample(TextFormat format) {
        return new Sample(content, text, () -> as(format), separator, commands::namesProgram);
    }

    private List<TextFormat> possibleFormats() throws IOException {
        Calls calls = commands.calls();
        List<TextFormat> formats = new ArrayList<>();
        for (TextFormat format : FILE_FORMATS) {
            Claim claim = definition(format).claim(sample(format));
            if (claim == Claim.CERTAIN) {
                boolean isScript = calls.mayWrite() && as(format).fault().isPresent();
                return List.of(isScript ? COMMANDS : format);
            }
            if (claim == Claim.POSSIBLE) {
                formats.add(format);
            }
        }
        // Nobody means "ETCDCTL_API=3 etcdctl get a" as one variable.
        List<TextFormat> settings = calls.isConfigured() ? List.of() : decideByNames(formats);
        formats.removeAll(List.of(ENV, PROPERTIES));
        formats.addAll(0, settings);
        boolean hasCommandInSettings = calls.runs() && !settings.isEmpty();
        if (calls.mayWrite() || hasCommandInSettings || (formats.contains(YAML) && hasCommandBelowHeading())) {
            formats.add(isPlainScript() ? 0 : formats.size(), COMMANDS);
        }
        if (formats.equals(List.of(YAML)) && isBelowHeading(EnvFile::startsWithAssignment)) {
            formats.add(ENV);
        }
        return List.copyOf(formats);
    }

    /**
     * Where .env and properties differ, upper-case variables are .env, and dotted names are properties, unless a value has
     * the syntax of another format.
     */
    private List<TextFormat> decideByNames(List<TextFormat> claimed) {
        boolean isEnv = claimed.contains(ENV);
        // One wrong quote does not turn a .env file into properties, which would keep all its quotes and comments.
        boolean mayBeEnv = isEnv || EnvFile.hasWrongQuote(as(ENV));
        if (!mayBeEnv || !claimed.contains(PROPERTIES)) {
            return Stream.of(ENV, PROPERTIES).filter(claimed::contains).toList();
        }
        ReadAttempt env = as(ENV);
        ReadAttempt properties = as(PROPERTIES);
        if (!agree(env, properties)) {
            boolean hasOtherSyntax =
                    properties.reports(Loss.QUOTES) || properties.hasValue(_ -> true, OTHER_SYNTAX.asPredicate());
            if (!hasOtherSyntax && properties.differsOnlyIn(name -> name.contains("."), env)) {
                return List.of(PROPERTIES);
            }
            boolean hasJavaEscape = env.hasValue(_ -> true, JAVA_ESCAPE.asPredicate());
            if (!hasJavaEscape
                    && (isEnv ? env : properties)
                            .differsOnlyIn(EnvFile::isUpperCaseVariable, isEnv ? properties : env)) {
                return List.of(ENV);
            }
        }
        boolean hasOnlyVariables = !env.hasName(name -> !EnvFile.variable(name).equals(name));
        return isEnv && hasOnlyVariables ? List.of(ENV, PROPERTIES) : List.of(PROPERTIES, ENV);
    }

    /** A colon inside its quotes turns the start of a command into a name. */
    private boolean hasCommandBelowHeading() {
        return isBelowHeading(value -> commands.namesProgram(value) || (value.startsWith("put ") && isPlainScript()))
                || as(YAML).hasName(name -> commands.namesProgram(name) && (name.contains("'") || name.contains("\"")));
    }

    /** YAML takes the lines below a heading for its value, whatever they are. */
    private boolean isBelowHeading(Predicate<String> test) {
        BitSet headings = new BitSet();
        Iterator<String> lines = content.lines().iterator();
        for (int line = 1; lines.hasNext(); line++) {
            headings.set(line, lines.next().stripTrailing().endsWith(":"));
        }
        return as(YAML).hasValue(headings::get, test);
    }

    private boolean isPlainScript() {
        return as(COMMANDS).givesKeys() && !as(COMMANDS).reports(Loss.UNFOLLOWED);
    }

    /** Only chooses a message: the reader of the result rejects the text, or finds no key in it. */
    private TextFormat formatOfFault() throws IOException, InvalidFileException {
        for (TextFormat format : FILE_FORMATS) {
            if (definition(format).explains(sample(format))) {
                return format;
            }
        }
        if (KeyFiles.startsLikeOutputOfGet(content, commands::namesProgram)) {
            throw new InvalidFileException(Fault.GET_OUTPUT);
        }
        if (!as(YAML).givesKeys() && Format.guess(content) == Format.YAML) {
            return YAML;
        }
        throw new InvalidFileException(Fault.UNKNOWN_TEXT);
    }

    private Readings compare(List<TextFormat> formats) {
        List<TextFormat> distinct = new ArrayList<>();
        for (TextFormat format : formats) {
            if (distinct.stream().noneMatch(earlier -> agree(as(earlier), as(format)))) {
                distinct.add(format);
            }
        }
        if (distinct.size() == 1) {
            return Readings.only(distinct.getFirst());
        }
        List<Reading> readings = new ArrayList<>();
        List<Integer> lines = new ArrayList<>();
        for (TextFormat format : distinct) {
            Optional<InvalidFileException> fault = as(format).fault();
            Optional<Spool.Item<FileEntry>> difference = firstDifference(format, distinct);
            readings.add(new Reading(format, difference.map(Spool.Item::entry), fault));
            difference.ifPresent(key -> lines.add((int) key.rank()));
            if (EnvFile.hasWrongQuote(as(format))) {
                lines.add((Integer) fault.orElseThrow().arguments()[0]);
            }
        }
        // The keys of commands have no line.
        return new Readings(
                readings,
                lines.stream().filter(line -> line > 0).min(Integer::compare).orElse(1));
    }

    private static boolean agree(ReadAttempt one, ReadAttempt other) {
        if (!one.givesKeys() || !other.givesKeys()) {
            return false;
        }
        return one.firstKeyNotIn(other).isEmpty() && other.firstKeyNotIn(one).isEmpty();
    }

    private Optional<Spool.Item<FileEntry>> firstDifference(TextFormat format, List<TextFormat> all) {
        if (as(format).fault().isPresent()) {
            return Optional.empty();
        }
        return all.stream()
                .flatMap(other -> as(format).firstKeyNotIn(as(other)).stream())
                .min(Comparator.comparingLong(Spool.Item::rank));
    }
}
