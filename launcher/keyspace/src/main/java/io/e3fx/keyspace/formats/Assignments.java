package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.syntax.FormatCheck;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Reads a text as an import does, but keeps repeated names and reports places. Stateless. */
public final class Assignments {

    private static final String BLANKS = " \t\f";

    private Assignments() {}

    /** Returns the variables of a .env file; empty if it is invalid. */
    public static Optional<List<Assignment>> ofEnv(String text) {
        List<Assignment> found = new ArrayList<>();
        int first = firstOffset(text);
        try {
            EnvFile.read(
                    new StringReader(text.substring(first)), (variable, _, _) -> found.add(variable.movedBy(first)));
            return Optional.of(found);
        } catch (InvalidFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the entries of a properties file; empty if it is invalid. */
    public static Optional<List<Assignment>> ofProperties(String text) {
        List<Assignment> found = new ArrayList<>();
        List<String> lines = text.substring(firstOffset(text)).lines().toList();
        int[] starts = new int[lines.size()];
        int at = firstOffset(text);
        for (int i = 0; i < starts.length; i++) {
            starts[i] = at;
            at += lines.get(i).length();
            at += text.startsWith("\r\n", at) ? 2 : 1;
        }
        try {
            PropertiesFile.read(lines.iterator(), (entry, first, last) -> {
                int start = starts[first - 1];
                Assignment raw = locate(
                        text, start, starts[last - 1] + lines.get(last - 1).length());
                // The JDK allocates 18 kB for each load, which a search of many values cannot afford.
                if (entry.indexOf('\\') < 0) {
                    found.add(raw);
                    return;
                }
                Properties loaded = PropertiesFile.load(entry, first);
                for (String name : loaded.stringPropertyNames()) {
                    String value = loaded.getProperty(name, "");
                    found.add(new Assignment(name, raw.start(), raw.nameEnd(), value, raw.from(), raw.to()));
                }
            });
            return Optional.of(found);
        } catch (InvalidFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Validates a properties file, in which only a Unicode escape can be wrong. */
    public static FormatCheck checkProperties(String text) {
        if (!text.contains("\\u")) {
            return new FormatCheck.Valid();
        }
        try {
            PropertiesFile.read(text.lines().iterator(), (entry, first, _) -> PropertiesFile.load(entry, first));
            return new FormatCheck.Valid();
        } catch (InvalidFileException e) {
            return e.fault() == InvalidFileException.Fault.ESCAPE
                    ? new FormatCheck.Invalid((Integer) e.arguments()[0], 1, "Malformed \\uxxxx encoding")
                    : new FormatCheck.Unchecked(FormatCheck.Reason.TOO_LARGE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int firstOffset(String text) {
        return text.startsWith("\uFEFF") ? 1 : 0;
    }

    /** Splits an entry as {@link Properties#load(java.io.Reader)} specifies, which reports no places. Decodes nothing. */
    private static Assignment locate(String text, int lineStart, int end) {
        int start = skipBlanks(text, lineStart, end);
        int nameEnd = start;
        while (nameEnd < end && "=: \t\f".indexOf(text.charAt(nameEnd)) < 0) {
            if (isContinuation(text, nameEnd, end)) {
                nameEnd = skipBlanks(text, nameEnd, end);
            } else {
                nameEnd = Math.min(end, nameEnd + (text.charAt(nameEnd) == '\\' ? 2 : 1));
            }
        }
        int from = skipBlanks(text, nameEnd, end);
        if (from < end && "=:".indexOf(text.charAt(from)) >= 0) {
            from = skipBlanks(text, from + 1, end);
        }
        return new Assignment(text.substring(start, nameEnd), start, nameEnd, text.substring(from, end), from, end);
    }

    private static int skipBlanks(String text, int from, int end) {
        int at = from;
        while (at < end
                && (BLANKS.indexOf(text.charAt(at)) >= 0 || isBreak(text, at) || isContinuation(text, at, end))) {
            at++;
        }
        return at;
    }

    private static boolean isContinuation(String text, int at, int end) {
        return text.charAt(at) == '\\' && at + 1 < end && isBreak(text, at + 1);
    }

    private static boolean isBreak(String text, int at) {
        return text.charAt(at) == '\n' || text.charAt(at) == '\r';
    }
}
