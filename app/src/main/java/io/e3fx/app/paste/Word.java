package io.e3fx.app.paste;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A word of a command line. It may have unknown parts, such as {@code $(date)}, a placeholder, or a variable that the
 * text does not assign. They are an obstacle only for a caller that needs the word's {@link #value}.
 *
 * @param marked the text, with each unknown part between two {@link #MARK}s. The marks remain when a nested shell
 *     splits the word again.
 */
public record Word(String marked) {

    /** No argument of a program can contain this character. */
    static final String MARK = "\0";

    static Word unknown(String source) {
        return new Word(MARK + source.replace(MARK, "") + MARK);
    }

    static Word join(List<Word> words, String separator) {
        return new Word(words.stream().map(Word::marked).collect(Collectors.joining(separator)));
    }

    /** Returns a statement's program and arguments. */
    static List<Word> afterAssignments(List<Word> words) {
        return words.stream().dropWhile(Word::isAssignment).toList();
    }

    public boolean isKnown() {
        return !marked.contains(MARK);
    }

    /** Returns the word with its unknown parts as they were written. */
    public String text() {
        return marked.replace(MARK, "");
    }

    /**
     * Returns what the program would receive.
     *
     * @throws UnsupportedSyntaxException with the first unknown part
     */
    public String value() throws UnsupportedSyntaxException {
        if (!isKnown()) {
            throw new UnsupportedSyntaxException(marked.split(MARK, -1)[1]);
        }
        return marked;
    }

    Stream<String> unknownParts() {
        String[] parts = marked.split(MARK, -1);
        return IntStream.range(0, parts.length / 2).mapToObj(i -> parts[2 * i + 1]);
    }

    /** Whether the word starts with an unknown part, so that it could be any option. */
    boolean mayBeAnything() {
        return marked.startsWith(MARK);
    }

    /** Returns the name of the program that this word runs, without a directory or {@code .exe}. */
    String program() {
        String path = text().strip().toLowerCase(Locale.ROOT);
        String name = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
        return name.endsWith(".exe") ? name.substring(0, name.length() - ".exe".length()) : name;
    }

    /** Returns the text before the first equals sign, or all of it. */
    String name() {
        return marked.split("=", 2)[0].strip();
    }

    /** Returns the part after the first equals sign. */
    Optional<Word> assigned() {
        int equals = marked.indexOf('=');
        return equals < 0 || name().contains(MARK)
                ? Optional.empty()
                : Optional.of(new Word(marked.substring(equals + 1)));
    }

    boolean isAssignment() {
        return assigned().isPresent() && name().matches("[A-Za-z_]\\w*\\+?");
    }
}
