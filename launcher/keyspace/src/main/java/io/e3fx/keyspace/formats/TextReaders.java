package io.e3fx.keyspace.formats;

import static io.e3fx.keyspace.formats.TextFormat.COMMANDS;
import static io.e3fx.keyspace.formats.TextFormat.CSV;
import static io.e3fx.keyspace.formats.TextFormat.ENV;
import static io.e3fx.keyspace.formats.TextFormat.JSON;
import static io.e3fx.keyspace.formats.TextFormat.PROPERTIES;
import static io.e3fx.keyspace.formats.TextFormat.YAML;

import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.Readings.Reading;
import io.e3fx.keyspace.syntax.Format;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the formats that a text without a file name can have, by running the readers of the import on it and comparing
 * their keys. It has no grammar of its own. Used once, by one thread.
 */
public final class TextReaders {

    /** Reads the text as a script. */
    @FunctionalInterface
    public interface Commands {
        ImportSource.Parsed read() throws InvalidFileException;
    }

    /** The programs with which people call etcd. */
    private static final Pattern PROGRAM = Pattern.compile("(?:(?:etcdctl|\\bcurl)(?:\\.exe)?|e3fx ctl) ");

    /** YAML takes the lines below a heading for its value, whatever they are. */
    private static final String HEADING = ":[ \\t\\r]*+\\n\\s*+";

    private static final Pattern COMMAND_BELOW_HEADING = Pattern.compile(HEADING + "(?:\\$ )?(?:sudo )?" + PROGRAM);
    private static final Pattern ASSIGNMENT_BELOW_HEADING = Pattern.compile(HEADING + "(?:export )?[\\w./-]++ ?=");

    /** A line that assigns one word to a variable, and then calls etcdctl. The group is the variable. */
    private static final Pattern COMMAND_AFTER_VARIABLE = Pattern.compile(
            "(?m)^[\\uFEFF \\t]*+(?:export )?(\\w++)=(?:\"[^\"\\n]*+\"|'[^'\\n]*+'|[^\\s\"'])*+ [^#\\n]*?etcdctl(?:\\.exe)? ");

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
        switch (format) {
            case COMMANDS -> entries.addAll(commands.read());
            case PROPERTIES -> {
                entries.beginFile(text.length());
                PropertiesFile.readAssignments(text, entries);
            }
            case JSON, YAML, CSV, ENV ->
                KeyFiles.parse(text, format.fileFormat().orElseThrow(), separator, entries);
        }
    }

    private List<TextFormat> possibleFormats() throws IOException {
        // JSON and a table name their format at their start, so a command in them is a value.
        if (KeyFiles.startsLikeJson(text)) {
            boolean isScript = mayBeCommands() && as(JSON).fault().isPresent();
            return List.of(isScript ? COMMANDS : JSON);
        }
        if (as(CSV).givesKeys() && !as(CSV).reports(Loss.ABOVE_HEADER)) {
            return List.of(CSV);
        }
        List<TextFormat> settings = settingsFormats();
        List<TextFormat> formats = new ArrayList<>(settings);
        if (mayBeYaml()) {
            formats.add(YAML);
        }
        if (as(CSV).givesKeys()) {
            formats.add(CSV);
        }
        boolean hasBarePutsBelowHeading = formats.contains(YAML) && content.contains("put ") && isPlainScript();
        boolean hasOtherCommandBelowHeading = formats.contains(YAML) && contains(COMMAND_BELOW_HEADING);
        boolean hasCommandInSettings =
                !settings.isEmpty() && !variablesBeforeCommands().isEmpty();
        if (mayBeCommands() || hasBarePutsBelowHeading || hasOtherCommandBelowHeading || hasCommandInSettings) {
            formats.add(isPlainScript() ? 0 : formats.size(), COMMANDS);
        }
        if (formats.equals(List.of(YAML)) && contains(ASSIGNMENT_BELOW_HEADING)) {
            formats.add(ENV);
        }
        return List.copyOf(formats);
    }

    private List<TextFormat> settingsFormats() {
        // Nobody means "ETCDCTL_API=3 etcdctl get a" as one variable.
        if (variablesBeforeCommands().stream().anyMatch(name -> name.startsWith("ETCDCTL_"))) {
            return List.of();
        }
        if (!as(PROPERTIES).givesKeys()) {
            // The .env reader takes all that precedes an equals sign for a name, also most of a URL.
            boolean hasStrayColon = separator != ':' && as(ENV).hasName(name -> name.contains(":"));
            return as(ENV).givesKeys() && !hasStrayColon ? List.of(ENV) : List.of();
        }
        if (as(ENV).givesKeys()) {
            boolean hasOtherNames =
                    as(ENV).hasName(name -> !EnvFile.variable(name).equals(name));
            return hasOtherNames ? List.of(PROPERTIES, ENV) : List.of(ENV, PROPERTIES);
        }
        // One wrong quote does not turn a .env file into properties, which would keep all its quotes and comments.
        return hasWrongQuote(as(ENV)) ? List.of(PROPERTIES, ENV) : List.of(PROPERTIES);
    }

    private List<String> variablesBeforeCommands() {
        String joined = content.replace("\\\r\n", "").replace("\\\n", "");
        return COMMAND_AFTER_VARIABLE
                .matcher(joined)
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    private static boolean hasWrongQuote(ReadAttempt attempt) {
        return attempt.failsWith(Fault.UNCLOSED) || attempt.failsWith(Fault.BACKTICKS);
    }

    /** YAML takes all that precedes a colon for a name, also in {@code a=Error: x} and {@code etcdctl put a 'b: 1'}. */
    private boolean mayBeYaml() {
        if (!as(YAML).givesKeys()) {
            return false;
        }
        // A nested name may be anything, such as a URL or base64.
        return !as(YAML).hasName(TextReaders::isAssignmentOrCommand)
                || outermostNames().noneMatch(TextReaders::isAssignmentOrCommand);
    }

    /** Returns the start of each line that is neither indented, a comment nor an item. */
    private Stream<String> outermostNames() {
        return content.stripTrailing()
                .stripIndent()
                .lines()
                .filter(line -> Stream.of(" ", "#", "- ").noneMatch(line::startsWith))
                .map(line -> line.split(": ", 2)[0]);
    }

    private static boolean isAssignmentOrCommand(String name) {
        return name.contains("=") || namesProgram(name);
    }

    private boolean contains(Pattern pattern) {
        return pattern.matcher(content).find();
    }

    private boolean mayBeCommands() {
        // The reader also takes "put" without its program, which is a word of English too.
        if (!content.contains("etcdctl") && !content.contains("e3fx ctl")) {
            return false;
        }
        ReadAttempt script = as(COMMANDS);
        return script.givesKeys()
                || script.reports(Loss.PUT)
                || script.reports(Loss.LINE)
                || script.failsWith(Fault.LONG_SCRIPT);
    }

    private boolean isPlainScript() {
        return as(COMMANDS).givesKeys() && !as(COMMANDS).reports(Loss.UNFOLLOWED);
    }

    private static boolean namesProgram(String name) {
        return PROGRAM.matcher(name).find();
    }

    /** Only chooses a message: the reader of the result rejects the text, or finds no key in it. */
    private TextFormat formatOfFault() throws IOException, InvalidFileException {
        if (as(YAML).failsWith(Fault.DOCUMENTS) || as(YAML).failsWith(Fault.NO_DOCUMENT)) {
            return YAML;
        }
        if (hasWrongQuote(as(ENV)) || as(ENV).failsWith(Fault.DUPLICATE_KEY)) {
            return ENV;
        }
        if (as(PROPERTIES).failsWith(Fault.ESCAPE) || as(PROPERTIES).failsWith(Fault.DUPLICATE_KEY)) {
            return PROPERTIES;
        }
        if (CsvFile.hasHeader(text)) {
            return CSV;
        }
        if (startsLikeOutputOfGet()) {
            throw new InvalidFileException(Fault.GET_OUTPUT);
        }
        if (!as(YAML).givesKeys() && Format.guess(content) == Format.YAML) {
            return YAML;
        }
        throw new InvalidFileException(Fault.UNKNOWN_TEXT);
    }

    /** Whether the first of several lines is only a key, or the command itself. */
    private boolean startsLikeOutputOfGet() {
        List<String> lines = content.strip().lines().limit(2).toList();
        if (lines.size() < 2) {
            return false;
        }
        String first = lines.getFirst();
        return first.matches("[\\w/][^\\s=,;]*+(?<!:)") || (namesProgram(first) && first.contains(" get "));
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
            if (hasWrongQuote(as(format))) {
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
