package io.e3fx.launcher.cli.terminal;

import java.io.PrintStream;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Makes control characters visible, so that text from a file or a server cannot control the terminal. Stateless. */
public final class TerminalText {
    /** Stands for the start of one of our own colour sequences until it is printed. It is random, so no data has it. */
    static final String OWN_SEQUENCE =
            "\033" + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "[";

    private TerminalText() {}

    /** Escapes text that must stay in its line and column. */
    public static String cell(String text) {
        return escape(text).replace("\n", "\\n").replace("\t", "\\t");
    }

    /** Returns what to send to the terminal. Line breaks, tabs and the colours of {@link AnsiColours} take effect. */
    public static String render(String text) {
        StringBuilder result = new StringBuilder();
        int start = 0;
        for (int own = text.indexOf(OWN_SEQUENCE); own >= 0; own = text.indexOf(OWN_SEQUENCE, start)) {
            result.append(escape(text.substring(start, own))).append("\033[");
            start = own + OWN_SEQUENCE.length();
        }
        return result.append(escape(text.substring(start))).toString();
    }

    /** Returns a stream that renders the strings that it prints. */
    static PrintStream rendering(PrintStream target) {
        return new LineFeedStream(target) {
            @Override
            public void print(@Nullable String text) {
                target.print(render(String.valueOf(text).replace(System.lineSeparator(), "\n")));
            }

            @Override
            public void print(@Nullable Object text) {
                print(String.valueOf(text));
            }
        };
    }

    /** The characters that JSON text may contain get JSON's escape, so that its values do not change. */
    private static String escape(String text) {
        StringBuilder result = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\t' || !isControl(c)) {
                result.append(c);
            } else if (c == '\r') {
                result.append("\\r");
            } else {
                result.append(c < ' ' ? "\\x%02x".formatted((int) c) : "\\u%04x".formatted((int) c));
            }
        }
        return result.toString();
    }

    private static boolean isControl(char c) {
        boolean reordersText = (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
        return Character.isISOControl(c) || reordersText;
    }
}
