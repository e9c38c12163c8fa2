package io.e3fx.launcher.cli.terminal;

import java.util.Map;
import picocli.CommandLine.Help;

/**
 * Applies ANSI colours to text, if colours are enabled. Callers must keep their text understandable without colour.
 * Immutable.
 */
public final class AnsiColours {

    public static final AnsiColours NONE = new AnsiColours(false);

    public enum Tone {
        GOOD("32"),
        BAD("31"),
        WARNING("33"),
        FAINT("2"),
        STRONG("1"),
        CYAN("36"),
        MAGENTA("35"),
        BLUE("34");

        private final String code;

        Tone(String code) {
            this.code = code;
        }
    }

    private final boolean coloured;

    private AnsiColours(boolean coloured) {
        this.coloured = coloured;
    }

    /** Enables colours on a terminal that has them, unless NO_COLOR (https://no-color.org) is set or TERM is "dumb". */
    public static AnsiColours of(Console console, Map<String, String> environment) {
        boolean forbidden = !environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new AnsiColours(canMoveCursor(console, environment) && !forbidden);
    }

    /** The colours of help. On Windows, picocli alone would take TERM=xterm as proof of a terminal, even for a pipe. */
    public Help.ColorScheme helpScheme() {
        return Help.defaultColorScheme(coloured ? Help.Ansi.AUTO : Help.Ansi.OFF);
    }

    /** Returns whether the terminal supports cursor movement, so that lines can be redrawn. */
    public static boolean canMoveCursor(Console console, Map<String, String> environment) {
        return console.understandsAnsi()
                && !environment.getOrDefault("TERM", "").equals("dumb");
    }

    /** The result must be printed through {@link Console#out}, {@link Console#err} or {@link TerminalText#render}. */
    public String paint(Tone tone, String text) {
        return coloured && !text.isEmpty()
                ? TerminalText.OWN_SEQUENCE + tone.code + "m" + text + TerminalText.OWN_SEQUENCE + "0m"
                : text;
    }
}
