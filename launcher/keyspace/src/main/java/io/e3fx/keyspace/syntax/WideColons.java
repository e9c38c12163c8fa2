package io.e3fx.keyspace.syntax;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * Finds the first YAML entry whose name is followed by a full-width colon. If its section or document has no ordinary
 * entry, it parses as text. An item of a list may be such a text. Not thread-safe.
 */
final class WideColons {

    private static final Pattern NAME_AND_COLON = Pattern.compile("[A-Za-z_][\\w.-]*+\\uFF1A");

    /** The line of the previous event if that was a plain scalar, such as a section's name. */
    private int nameLine = Integer.MAX_VALUE;

    private int nameColumn;
    private Optional<FormatCheck> first = Optional.empty();

    void accept(Event event) {
        if (event instanceof DocumentStartEvent) {
            nameLine = -1;
            nameColumn = -1;
            return;
        }
        if (!(event instanceof ScalarEvent scalar) || !scalar.isPlain()) {
            nameLine = Integer.MAX_VALUE;
            return;
        }
        Mark start = scalar.getStartMark().orElseThrow();
        Matcher name = NAME_AND_COLON.matcher(scalar.getValue());
        boolean isInSection = start.getLine() > nameLine && start.getColumn() > nameColumn;
        if (first.isEmpty() && isInSection && name.lookingAt()) {
            first = Optional.of(new FormatCheck.Invalid(
                    start.getLine() + 1, start.getColumn() + name.end(), "", Optional.of(YamlMistake.WIDE_COLON)));
        }
        nameLine = start.getLine();
        nameColumn = start.getColumn();
    }

    Optional<FormatCheck> first() {
        return first;
    }
}
