package io.e3fx.app.copyas;

import io.e3fx.os.OperatingSystem;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a command line as a POSIX shell does, without running or expanding anything. Unlike in a shell, an ampersand
 * inside a word is literal, because users often forget to quote URLs. On Windows, a backslash in a path is also
 * literal.
 */
public final class ShellWords {

    /**
     * One command.
     *
     * @param words the program and its arguments
     * @param isRedirected whether its output goes into a file or another program
     * @param rest the text after the command, starting with the operator or line break that ended it
     */
    public record Command(List<String> words, boolean isRedirected, String rest) {}

    /** Thrown when the line uses shell syntax beyond plain words and quoting. */
    public static final class UnsupportedSyntaxException extends Exception {
        private static final long serialVersionUID = 1L;

        public UnsupportedSyntaxException(String what) {
            super(what);
        }
    }

    private static final String SPECIAL = "|&;<()`$";
    private static final String NEXT_PROMPT = "> ";
    private static final String ESCAPED_IN_DOUBLE_QUOTES = "$`\"\\";

    private final String line;
    private final OperatingSystem os;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean isInWord;
    private boolean isRedirected;
    private boolean isFileNext;
    private boolean isList;
    private int position;

    private ShellWords(String line) {
        this(line, OperatingSystem.current());
    }

    ShellWords(String line, OperatingSystem os) {
        this.os = os;
        this.line = line;
    }

    /**
     * Returns the first command of the line, ignoring everything after a pipe.
     *
     * @throws UnsupportedSyntaxException with the unsupported metacharacter or the unterminated quote as its message
     */
    public static Command split(String line) throws UnsupportedSyntaxException {
        return new ShellWords(line).split(false);
    }

    /** Like {@link #split(String)}, but skips a comment, and also stops at a line break or a here-document. */
    public static Command splitLine(String text) throws UnsupportedSyntaxException {
        return new ShellWords(text).split(true);
    }

    /** Like {@link #splitLine}, but also stops at {@code ;} and {@code &&}. */
    public static Command splitList(String text) throws UnsupportedSyntaxException {
        ShellWords words = new ShellWords(text);
        words.isList = true;
        return words.split(true);
    }

    Command split(boolean isOneLine) throws UnsupportedSyntaxException {
        while (position < line.length() && !isPipe() && !(isOneLine && reachesLineEnd())) {
            char c = line.charAt(position++);
            switch (c) {
                case ' ', '\t', '\n', '\r' -> endWord();
                case '\'' -> singleQuotes();
                case '"' -> doubleQuotes();
                case '\\' -> backslash();
                case '>' -> redirect();
                default -> {
                    if (SPECIAL.indexOf(c) >= 0 && !(c == '&' && isInsideWord())) {
                        throw new UnsupportedSyntaxException(String.valueOf(c));
                    }
                    add(c);
                }
            }
        }
        endWord();
        return new Command(words, isRedirected, line.substring(position));
    }

    private boolean reachesLineEnd() {
        if (!isInWord && line.charAt(position) == '#') {
            position = (line + '\n').indexOf('\n', position);
            return true;
        }
        return line.charAt(position) == '\n'
                || line.startsWith("<<", position)
                || (isList && (line.charAt(position) == ';' || line.startsWith("&&", position)));
    }

    private boolean isPipe() {
        boolean isPipe = line.charAt(position) == '|' && !line.startsWith("||", position);
        isRedirected |= isPipe;
        return isPipe;
    }

    /** Skips a whole output redirection such as {@code 2>&1}, including the file descriptor and the target. */
    private void redirect() {
        if (word.chars().allMatch(Character::isDigit)) {
            word.setLength(0);
            isInWord = false;
        }
        endWord();
        while (position < line.length() && (line.charAt(position) == '>' || line.charAt(position) == '&')) {
            position++;
        }
        isRedirected = true;
        isFileNext = true;
    }

    private boolean isInsideWord() {
        return isInWord && position < line.length() && " \t\r\n&|;>".indexOf(line.charAt(position)) < 0;
    }

    private void singleQuotes() throws UnsupportedSyntaxException {
        int end = line.indexOf('\'', position);
        if (end < 0) {
            throw new UnsupportedSyntaxException("'");
        }
        isInWord = true;
        word.append(line, position, end);
        position = end + 1;
    }

    private void doubleQuotes() throws UnsupportedSyntaxException {
        isInWord = true;
        while (position < line.length()) {
            char c = line.charAt(position++);
            if (c == '"') {
                return;
            }
            if (c == '$' || c == '`') {
                throw new UnsupportedSyntaxException(String.valueOf(c));
            }
            if (c == '\\' && position < line.length()) {
                char next = line.charAt(position++);
                if (ESCAPED_IN_DOUBLE_QUOTES.indexOf(next) >= 0) {
                    word.append(next);
                } else if (next != '\n') {
                    word.append(c).append(next);
                }
            } else {
                word.append(c);
            }
        }
        throw new UnsupportedSyntaxException("\"");
    }

    /**
     * Handles a backslash, which escapes a character or continues the line. A continued line that was copied from a
     * terminal may start with the shell's prompt, which is skipped.
     */
    private void backslash() {
        if (position >= line.length()) {
            return;
        }
        if (line.startsWith("\r\n", position)) {
            position++;
        }
        char next = line.charAt(position++);
        if (os.isWindows() && (Character.isLetterOrDigit(next) || "._-".indexOf(next) >= 0)) {
            add('\\');
        }
        if (next != '\n') {
            add(next);
        } else if (line.startsWith(NEXT_PROMPT, position)) {
            position += NEXT_PROMPT.length();
        }
    }

    private void add(char c) {
        isInWord = true;
        word.append(c);
    }

    private void endWord() {
        if (isInWord) {
            if (!isFileNext) {
                words.add(word.toString());
            }
            isFileNext = false;
            word.setLength(0);
            isInWord = false;
        }
    }
}
