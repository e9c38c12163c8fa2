package io.e3fx.app.paste;

import io.e3fx.os.OperatingSystem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits text into statements and words as a POSIX shell does, or as PowerShell does once the text shows its syntax.
 * Unlike in a shell, an ampersand inside a word is literal, because users often forget to quote URLs. On Windows, a
 * backslash in a path is also literal. An {@linkplain #exact exact} reader makes no such guess. Confined to one thread.
 */
public final class ShellWords {

    /**
     * One simple command.
     *
     * @param input the here-document, here-string or file that it reads
     * @param writesFile whether it redirects output that it does not merely discard or merge
     * @param end the operator or line break that ended it; empty at the end of the text. A keyword or the
     *     head of a function is a statement of its own, and ends with {@link #KEYWORD}.
     * @param mayBeComment whether it followed a number sign
     */
    record Statement(
            List<Word> words,
            Optional<Word> input,
            boolean isRedirected,
            boolean writesFile,
            String end,
            boolean mayBeComment) {}

    static final String KEYWORD = " ";
    static final Pattern REST = Pattern.compile("(?s).*");

    /** A keyword that a command follows, or the head of a function. */
    private static final Pattern OPENING = Pattern.compile("(?:if|then|else|elif|while|until|do|[{!])(?=[\\s(])"
            + "|function +[\\w.:-]+(?: *\\( *\\))?|[\\w.:-]{1,100} *\\( *\\)");

    private static final Pattern DISCARDED =
            Pattern.compile("(?i) *(/dev/(null|stderr|stdout)|nul|\\$null)(?![^\\s;&|)])|(?<=&)[12-]");
    private static final Pattern DEFAULT = Pattern.compile("\\$\\{\\w+(:?)-(?:\"([^\"'`\\\\(]*)\"|([^\"'`\\\\(~*]*))}");

    private static final Pattern OPERATOR = Pattern.compile("\\|\\||&&|\\|&?|&(?!>)|[;\\n)]");
    private static final Pattern CONTINUATION =
            Pattern.compile("(?:\\\\\\r?|(?<=\\s)[\\\\`^][ \\t\\r]*)\\n(?:>>? |More\\? )?");
    private static final Pattern OUTPUT = Pattern.compile("&?>>?[&|]?");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Za-z][\\w:.,/-]{0,60}(?: [\\w:.,/-]{1,30}){0,4}>");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:(?i:env:)?([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)(?::?[-=?][^{}]*)?}|[\\d@*#?$!-])");
    private static final Pattern CMD_VARIABLE = Pattern.compile("%([A-Za-z_]\\w{2,})%");
    private static final Pattern POWERSHELL_ASSIGNMENT = Pattern.compile("\\$(?i:env:)?(\\w+) *= *");
    private static final Pattern POWERSHELL_CALL = Pattern.compile("& (?=\\S)|(?=\\.\\\\)");
    private static final Pattern WINDOWS_COMMAND = Pattern.compile("\"?[A-Za-z]:\\\\|\\S{1,200}\\.exe\\s|set \\w+=");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<(-?) *(['\"\\\\]?)(\\w+)['\"]?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[bfnrt'\"\\\\]|x(?!00)([0-7]\\p{XDigit}))");
    private static final Pattern LINE_END = Pattern.compile("(?<!\\\\)\\n");

    private final String text;
    private final boolean isHashPrompt;
    private final StringBuilder word = new StringBuilder();
    private Function<String, @Nullable Word> variables = _ -> null;
    private List<Word> words = new ArrayList<>();
    private Optional<Word> input = Optional.empty();
    private String promptHost = "";
    private Optional<String> assumedUnset = Optional.empty();
    private boolean isExact;
    private boolean keepsPaths;
    private boolean isCmd;
    private boolean writesFile;
    private boolean isPowerShell;
    private boolean isInWord;
    private boolean isRedirected;
    private Target target = Target.ARGUMENT;
    private int position;
    private int expandedChars;
    private int hereStart = -1;
    private int hereEnd;

    /** What the next word is. */
    private enum Target {
        ARGUMENT,
        OUTPUT_FILE,
        INPUT_FILE,
        HERE_STRING
    }

    /** Creates a reader. {@code isHashPrompt} says that a number sign before a command is a prompt, not a comment. */
    ShellWords(String text, OperatingSystem os, boolean isHashPrompt) {
        this.text = text;
        this.keepsPaths = os.isWindows();
        this.isHashPrompt = isHashPrompt;
    }

    /**
     * Returns a reader that marks as unknown whatever a shell may read differently. A variable without a value counts as
     * unset, so that {@code ${NAME:-default}} gives its default.
     */
    static ShellWords exact(String text, OperatingSystem os) {
        ShellWords shell = new ShellWords(text, os, false);
        shell.isExact = true;
        return shell;
    }

    /** Returns the words of a line that has one command, without variables, pipes or redirection. */
    public static List<String> split(String line, OperatingSystem os) throws UnsupportedSyntaxException {
        Statement statement = new ShellWords(line.strip(), os, false).next(_ -> null);
        List<String> values = new ArrayList<>();
        for (Word word : statement.words()) {
            values.add(word.value());
        }
        if (statement.isRedirected() || statement.input().isPresent()) {
            throw new UnsupportedSyntaxException(statement.isRedirected() ? ">" : "<");
        } else if (!statement.end().isEmpty()) {
            throw new UnsupportedSyntaxException(statement.end());
        }
        return values;
    }

    boolean hasNext() {
        return position < text.length();
    }

    /** Returns the machine that the last prompt named; may be empty. */
    String promptHost() {
        return promptHost;
    }

    /** Returns a variable without a known value whose default the last statement has taken. */
    Optional<String> assumedUnset() {
        return assumedUnset;
    }

    /** Returns the text that has been read since a position. */
    String since(int start) {
        return text.substring(start, position);
    }

    int position() {
        return position;
    }

    /** Skips a match at the position, and returns whether there is one. */
    boolean skip(Pattern pattern) {
        return take(pattern) != null;
    }

    /** Returns a match at the position without reading it; empty if there is none. */
    String peek(Pattern pattern) {
        Matcher match = at(pattern);
        return match.lookingAt() ? match.group() : "";
    }

    /** Discards a statement that could not be read. */
    void returnTo(int start) {
        position = start;
        hereStart = -1;
        target = Target.ARGUMENT;
        word.setLength(0);
        isInWord = false;
    }

    /** Reads the next statement, which may have no words, and replaces the given variables in it. */
    Statement next(Function<String, @Nullable Word> known) throws UnsupportedSyntaxException {
        variables = known;
        assumedUnset = Optional.empty();
        words = new ArrayList<>();
        input = Optional.empty();
        isRedirected = false;
        writesFile = false;
        boolean mayBeComment = start();
        Matcher opening = isInWord ? null : take(OPENING);
        String end = "";
        if (opening != null) {
            add(opening.group());
            end = KEYWORD;
        }
        while (hasNext() && end.isEmpty()) {
            end = step();
        }
        endWord();
        if (target != Target.ARGUMENT) {
            throw new UnsupportedSyntaxException(target == Target.OUTPUT_FILE ? ">" : "<");
        }
        position = position == hereStart ? hereEnd : position;
        return new Statement(words, input, isRedirected, writesFile, end, mayBeComment);
    }

    /** Skips a prompt and detects the dialect. Returns whether a number sign was skipped. */
    private boolean start() {
        boolean isLineStart = position == 0 || text.charAt(position - 1) == '\n';
        skipSpaces();
        boolean isHash =
                isLineStart && !isExact && take(isHashPrompt ? Prompts.HASH : Prompts.HASH_BEFORE_WRAPPER) != null;
        Matcher prompt = isLineStart ? take(Prompts.PROMPT) : null;
        if (prompt != null) {
            promptHost = Objects.requireNonNullElse(prompt.group("host"), "");
            keepsPaths |= prompt.group("windows") != null;
            isPowerShell |= prompt.group().startsWith("PS");
            isCmd = prompt.group("windows") != null && !prompt.group().startsWith("PS");
            isPowerShell &= !isCmd;
            skipSpaces();
        }
        Matcher assignment = take(POWERSHELL_ASSIGNMENT);
        if (assignment != null) {
            add(assignment.group(1) + "=");
        }
        isPowerShell |= assignment != null || take(POWERSHELL_CALL) != null;
        isCmd |= at(Ambiguities.CMD_STATEMENT).lookingAt();
        keepsPaths |= isCmd || at(WINDOWS_COMMAND).lookingAt();
        return isHash;
    }

    /** Reads one character or construct. Returns the operator that ends the statement, or an empty string. */
    private String step() throws UnsupportedSyntaxException {
        char c = text.charAt(position);
        boolean isInUrl = c == '&'
                && isInWord
                && position + 1 < text.length()
                && " \t\r\n&|;>".indexOf(text.charAt(position + 1)) < 0;
        if (isInUrl && isExact) {
            position++;
            add(Word.unknown("&").marked());
            return "";
        } else if (takeAmbiguous(false)) {
            return "";
        }
        Matcher operator = "|&;\n)".indexOf(c) < 0 || isInUrl ? null : take(OPERATOR);
        if (operator != null) {
            return operator.group();
        } else if ("\\`^".indexOf(c) >= 0 && take(CONTINUATION) != null) {
            return "";
        } else if (c == '(' && !isInWord && words.isEmpty() && !text.startsWith("((", position)) {
            position++;
            return "(";
        }
        int start = position;
        switch (c) {
            case ' ', '\t', '\r' -> {
                position++;
                endWord();
            }
            case '\'' -> singleQuotes();
            case '"' -> {
                position++;
                expandUntil("\"");
            }
            case '\\' -> backslash();
            case '<' -> input();
            case '(' -> unknown(position);
            default -> {
                if (c == '#' && !isInWord) {
                    int lineEnd = text.indexOf('\n', position);
                    position = lineEnd < 0 ? text.length() : lineEnd;
                } else if (c == '>' || (c == '&' && !isInUrl)) {
                    output();
                } else {
                    expand(false);
                }
            }
        }
        if (isExact && (c == '\'' || c == '"') && Ambiguities.hasPrompts(text.substring(start, position))) {
            add(Word.unknown("> ").marked());
        }
        return "";
    }

    /** In an exact reader, adds text as unknown if its meaning depends on the shell or the machine. */
    private boolean takeAmbiguous(boolean isQuoted) {
        if (!isExact || isPowerShell || !Ambiguities.mayStartWith(text.charAt(position))) {
            return false;
        }
        Matcher ambiguous = take(Ambiguities.of(isCmd, keepsPaths, isQuoted));
        if (ambiguous != null) {
            add(Word.unknown(ambiguous.group()).marked());
        }
        return ambiguous != null;
    }

    private void singleQuotes() throws UnsupportedSyntaxException {
        isInWord = true;
        for (position++; !text.startsWith("'", position); ) {
            if (!hasNext()) {
                throw new UnsupportedSyntaxException("'");
            }
            copy();
        }
        position++;
        if (isPowerShell && text.startsWith("'", position)) {
            add("'");
        }
    }

    /** Reads the inside of double quotes or, if {@code quote} is empty, a whole here-document. */
    private void expandUntil(String quote) throws UnsupportedSyntaxException {
        isInWord = true;
        String escapable = isPowerShell ? quote : "$`\\" + quote;
        while (hasNext() && (quote.isEmpty() || !text.startsWith(quote, position))) {
            if (takeAmbiguous(true)) {
                continue;
            }
            if (text.startsWith("\\\n", position) || text.startsWith("\\\r\n", position)) {
                take(CONTINUATION);
            } else if (text.charAt(position) == '\\'
                    && position + 1 < text.length()
                    && escapable.indexOf(text.charAt(position + 1)) >= 0) {
                position++;
                copy();
            } else {
                expand(true);
            }
        }
        if (!text.startsWith(quote, position)) {
            throw new UnsupportedSyntaxException(quote);
        }
        position += quote.length();
        if (isPowerShell && text.startsWith("\"", position)) {
            add("\"");
        } else if (isExact && isCmd && text.startsWith("\"", position)) {
            add(Word.unknown("\"\"").marked());
        }
    }

    private void backslash() {
        position++;
        if (isPowerShell) {
            add("\\");
        } else if (hasNext()) {
            char next = text.charAt(position);
            if (keepsPaths && (Character.isLetterOrDigit(next) || "._-".indexOf(next) >= 0)) {
                add("\\");
            }
            copy();
        }
    }

    /** Reads a variable, a substitution, or an ordinary character. */
    private void expand(boolean isQuoted) throws UnsupportedSyntaxException {
        int start = position;
        char c = text.charAt(position);
        Matcher variable =
                c == '$' ? take(VARIABLE) : c == '%' && keepsPaths && !isPowerShell ? take(CMD_VARIABLE) : null;
        if (variable != null) {
            String name = variable.group(1) != null ? variable.group(1) : variable.group(2);
            Word value = name == null ? null : valueOf(name);
            if (isExact && takeDefault(variable.group(), value, isQuoted)) {
                if (value == null) {
                    assumedUnset = Optional.ofNullable(name);
                }
                return;
            }
            // An empty variable may have a default, as in ${A:-b}.
            boolean isUnknown = value == null
                    || (value.marked().isEmpty() && variable.group().contains(":"));
            substitute(value == null || isUnknown ? Word.unknown(variable.group()) : value, isQuoted);
        } else if (c == '`' && isPowerShell && position + 1 < text.length()) {
            position += 2;
            String escape = text.substring(start, position);
            add(
                    Character.isLetterOrDigit(escape.charAt(1))
                            ? Word.unknown(escape).marked()
                            : escape.substring(1));
        } else if (c == '`') {
            unknown(start);
        } else if (c == '$'
                && position + 1 < text.length()
                && (isQuoted ? "({" : "({'\"").indexOf(text.charAt(position + 1)) >= 0) {
            position++;
            if (text.charAt(position) == '\'' && !isPowerShell) {
                dollarQuotes(start);
            } else {
                unknown(start);
            }
        } else {
            copy();
        }
    }

    /** In {@code A=1 B=$A}, the second assignment sees the first, which has not been applied yet. */
    private @Nullable Word valueOf(String name) {
        boolean isPending = isAssigning()
                && words.stream().allMatch(Word::isAssignment)
                && words.stream()
                        .anyMatch(earlier -> earlier.name().replace("+", "").equals(name));
        return isPending ? Word.unknown("$" + name) : variables.apply(name);
    }

    private boolean isAssigning() {
        return new Word(word.substring(0, Math.min(word.length(), 100))).isAssignment()
                && (words.isEmpty()
                        || (words.getFirst().isAssignment() && words.getLast().isAssignment())
                        || words.getFirst().text().matches("export|declare|readonly|local"));
    }

    /** Adds the default of {@code ${NAME:-default}} if it is plain and applies. */
    private boolean takeDefault(String expansion, @Nullable Word value, boolean isQuoted)
            throws UnsupportedSyntaxException {
        Matcher parts = DEFAULT.matcher(expansion);
        if (!parts.matches()
                || (value != null
                        && (!value.marked().isEmpty() || parts.group(1).isEmpty()))) {
            return false;
        }
        boolean hasQuotes = parts.group(2) != null;
        substitute(expanded(parts.group(hasQuotes ? 2 : 3)), isQuoted || hasQuotes);
        return true;
    }

    /** Reads {@code $'a\n'}. It is unknown if it has a rare escape, or one that may not give text. */
    private void dollarQuotes(int start) throws UnsupportedSyntaxException {
        int length = word.length();
        boolean isKnown = true;
        isInWord = true;
        for (position++; !text.startsWith("'", position); ) {
            if (!hasNext()) {
                throw new UnsupportedSyntaxException("'");
            }
            boolean isEscape = text.charAt(position) == '\\';
            Matcher escape = isEscape ? take(ESCAPE) : null;
            if (escape == null) {
                isKnown &= !isEscape;
                copy();
            } else if (escape.group(1) == null) {
                add(escape.group().translateEscapes());
            } else {
                add(Character.toString(Integer.parseInt(escape.group(1), 16)));
            }
        }
        position++;
        if (!isKnown) {
            word.setLength(length);
            add(Word.unknown(text.substring(start, position)).marked());
        }
    }

    /** Adds a variable's value. Without quotes, a POSIX shell splits it into words, except in an assignment. */
    private void substitute(Word value, boolean isQuoted) throws UnsupportedSyntaxException {
        expandedChars += value.marked().length();
        if (expandedChars > PastedScript.MAX_LENGTH) {
            throw new UnsupportedSyntaxException("$");
        }
        if (isQuoted || isPowerShell || isAssigning()) {
            add(value.marked());
            return;
        } else if (isExact && Ambiguities.maySplitDifferently(value, variables.apply("IFS"))) {
            add(Word.unknown(value.text()).marked());
            return;
        }
        boolean isUnknown = false;
        for (int i = 0; i < value.marked().length(); i++) {
            char c = value.marked().charAt(i);
            isUnknown ^= c == Word.MARK.charAt(0);
            if (!isUnknown && " \t\n".indexOf(c) >= 0) {
                endWord();
            } else {
                add(String.valueOf(c));
            }
        }
    }

    /** Adds the text from {@code start} to the end of the bracket or quote at the position, as an unknown part. */
    private void unknown(int start) throws UnsupportedSyntaxException {
        Deque<Character> closers = new ArrayDeque<>();
        do {
            if (!hasNext()) {
                throw new UnsupportedSyntaxException(text.substring(start, start + 1));
            }
            char c = text.charAt(position++);
            char closer = closers.isEmpty() ? ' ' : closers.peek();
            boolean opens =
                    closer == '"' ? c == '(' && text.charAt(position - 2) == '$' : closer != '\'' && closer != '`';
            if (c == closer) {
                closers.pop();
            } else if (c == '\\' && closer != '\'') {
                position++;
            } else if (opens && "({'\"`".indexOf(c) >= 0) {
                closers.push(")}'\"`".charAt("({'\"`".indexOf(c)));
            }
        } while (!closers.isEmpty());
        add(Word.unknown(text.substring(start, position)).marked());
    }

    /** Skips an output redirection such as {@code 2>&1}, including the file descriptor. */
    private void output() {
        if (word.chars().allMatch(Character::isDigit)) {
            word.setLength(0);
            isInWord = false;
        }
        endWord();
        take(OUTPUT);
        isRedirected = true;
        writesFile |= !at(DISCARDED).lookingAt();
        target = Target.OUTPUT_FILE;
    }

    private void input() throws UnsupportedSyntaxException {
        Matcher placeholder = take(PLACEHOLDER);
        if (placeholder != null) {
            add(Word.unknown(placeholder.group()).marked());
            return;
        }
        endWord();
        Matcher document = take(HERE_DOCUMENT);
        if (document != null) {
            input = Optional.of(hereDocument(
                    document.group(3),
                    !document.group(1).isEmpty(),
                    !document.group(2).isEmpty()));
        } else {
            target = text.startsWith("<<<", position) ? Target.HERE_STRING : Target.INPUT_FILE;
            position += target == Target.HERE_STRING ? 3 : 1;
        }
    }

    /** Reads the lines after the current one. {@link #next} skips them when it gets there. */
    private Word hereDocument(String delimiter, boolean stripsTabs, boolean isLiteral)
            throws UnsupportedSyntaxException {
        Matcher lineEnd = at(LINE_END);
        Matcher last = Pattern.compile("(?<=\\n)" + (stripsTabs ? "\\t*" : "") + delimiter + "\\r?(?:\\n|\\z)")
                .matcher(text);
        if (position < hereStart || !lineEnd.find() || !last.find(lineEnd.end())) {
            throw new UnsupportedSyntaxException("<<");
        }
        hereStart = lineEnd.end();
        hereEnd = last.end();
        String lines = text.substring(hereStart, last.start());
        lines = stripsTabs ? lines.replaceAll("(?md)^\\t+", "") : lines;
        return isLiteral ? new Word(lines) : expanded(lines);
    }

    /** Replaces the variables in text whose quotes are ordinary characters. */
    private Word expanded(String lines) throws UnsupportedSyntaxException {
        ShellWords body = new ShellWords(lines, OperatingSystem.LINUX, false);
        body.isExact = isExact;
        body.variables = variables;
        body.expandedChars = expandedChars;
        body.expandUntil("");
        expandedChars = body.expandedChars;
        assumedUnset = assumedUnset.or(body::assumedUnset);
        return new Word(body.word.toString());
    }

    /** Copies one character, or a whole part that an outer shell has marked as unknown. */
    private void copy() {
        int end = text.startsWith(Word.MARK, position)
                ? Math.max(position, text.indexOf(Word.MARK, position + 1))
                : position;
        isInWord = true;
        word.append(text, position, end + 1);
        position = end + 1;
    }

    private void add(String part) {
        isInWord = true;
        word.append(part);
    }

    private void endWord() {
        if (!isInWord) {
            return;
        }
        switch (target) {
            case ARGUMENT -> words.add(new Word(word.toString()));
            case HERE_STRING -> input = Optional.of(new Word(word + "\n"));
            case INPUT_FILE -> input = Optional.of(Word.unknown("< " + word));
            case OUTPUT_FILE -> {}
        }
        target = Target.ARGUMENT;
        word.setLength(0);
        isInWord = false;
    }

    private void skipSpaces() {
        while (text.startsWith(" ", position) || text.startsWith("\t", position)) {
            position++;
        }
    }

    private Matcher at(Pattern pattern) {
        return pattern.matcher(text).useTransparentBounds(true).region(position, text.length());
    }

    /** Consumes a match at the position, if there is one. */
    private @Nullable Matcher take(Pattern pattern) {
        Matcher match = at(pattern);
        if (!match.lookingAt()) {
            return null;
        }
        position = match.end();
        return match;
    }
}
