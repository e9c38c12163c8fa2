package io.e3fx.keyspace.syntax;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Finds no-break, full-width and similar spaces in the indentation of YAML, outside block and quoted scalars. YAML reads
 * them as text, so the document has another structure than it seems to have. Confined to one thread.
 */
public final class FalseIndents {

    /**
     * One such space.
     *
     * @param offset its index in the text, in chars
     * @param line from 1
     * @param column from 1
     */
    public record Space(long offset, int line, int column, char character) {}

    private final Reader text;
    private final Consumer<Space> found;
    private long offset;
    private int line;
    private int column;
    private int previous;
    private boolean isInIndentation = true;

    /** Follows a parser of the same text, which may have any length. */
    public FalseIndents(Reader text, Consumer<Space> found) {
        this.text = text;
        this.found = found;
    }

    /** Returns the spaces in order. If the YAML is invalid, it returns those up to the line of the error. */
    public static List<Space> find(String yaml) {
        List<Space> spaces = new ArrayList<>();
        if (yaml.chars().anyMatch(FalseIndents::isFalseSpace)) {
            FalseIndents search = new FalseIndents(new StringReader(yaml), spaces::add);
            try {
                Yaml.parse(new StringReader(yaml), false).forEach(search::accept);
            } catch (YamlEngineException failure) {
                search.accept(failure);
            }
        }
        return spaces;
    }

    private static boolean isFalseSpace(int c) {
        return c > ' ' && Character.getType(c) == Character.SPACE_SEPARATOR;
    }

    /** Reports the spaces up to the end of the parser's next event. */
    public void accept(Event event) {
        boolean isLiteral = event instanceof ScalarEvent scalar && !scalar.isPlain();
        event.getStartMark().ifPresent(start -> readTo(start.getLine(), start.getColumn(), found));
        event.getEndMark().ifPresent(end -> readTo(end.getLine(), end.getColumn(), isLiteral ? _ -> {} : found));
    }

    /** Reports the spaces up to the end of the line in which the parser has failed. */
    public void accept(YamlEngineException failure) {
        Optional<Mark> at =
                failure instanceof MarkedYamlEngineException marked ? marked.getProblemMark() : Optional.empty();
        at.ifPresent(mark -> readTo(mark.getLine() + 1, 0, found));
    }

    private void readTo(int endLine, int endColumn, Consumer<Space> receiver) {
        try {
            while (line < endLine || (line == endLine && column < endColumn)) {
                int c = text.read();
                if (c < 0) {
                    return;
                }
                if (isInIndentation && isFalseSpace(c)) {
                    receiver.accept(new Space(offset, line + 1, column + 1, (char) c));
                }
                advance(c);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Counts lines and columns as the parser does. */
    private void advance(int c) {
        if (c == '\r' || c == '\n') {
            line += c == '\n' && previous == '\r' ? 0 : 1;
            column = 0;
            isInIndentation = true;
        } else if (c != '\uFEFF' && !Character.isLowSurrogate((char) c)) {
            column++;
            isInIndentation &= c == ' ' || c == '\t' || isFalseSpace(c);
        }
        previous = c;
        offset++;
    }
}
