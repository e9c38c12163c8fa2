package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import java.io.IOException;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keys as variables of a {@code .env} file, which a shell can read, too. What a shell would act on is in single quotes, and
 * only what has one itself in double quotes with backslashes. Stateless.
 */
final class EnvFile {

    private static final Pattern SAFE = Pattern.compile("[\\w./:@%+,-]*");

    private static final Pattern START = Pattern.compile("\\s*(?:export\\s+)?([^\\s=#'\"]+)[ \\t]*=[ \\t]*");

    private static final Pattern NOT_VARIABLE = Pattern.compile("\\W|^(?=\\d|$)");

    private EnvFile() {}

    /** The name as one of a variable: what it can not have becomes an underscore. */
    static String variable(String name) {
        return NOT_VARIABLE.matcher(name).replaceAll("_");
    }

    static void write(Iterable<FileEntry> entries, Writer out) throws IOException {
        for (FileEntry entry : entries) {
            out.write(entry.name().text() + "=" + quoted(entry.value().text()) + "\n");
        }
    }

    private static String quoted(String value) {
        if (SAFE.matcher(value).matches()) {
            return value;
        }
        return value.indexOf('\'') < 0 ? "'" + value + "'" : '"' + value.replaceAll("[\\\\\"$`]", "\\\\$0") + '"';
    }

    static FileContents read(String lines) throws UnfitFileException {
        EntryCollector entries = new EntryCollector();
        int at = 0;
        while (at < lines.length()) {
            int end = endOfLine(lines, at);
            String line = lines.substring(at, end).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                at = end + 1;
                continue;
            }
            Matcher start = START.matcher(lines).region(at, end);
            if (!start.lookingAt()) {
                throw new UnfitFileException(Fault.NO_NAME, lineNumber(lines, at));
            }
            String name = start.group(1);
            char first = start.end() < end ? lines.charAt(start.end()) : ' ';
            if (first == '\'' || first == '"') {
                int close = close(lines, start.end());
                end = endOfLine(lines, close);
                String rest = lines.substring(close + 1, end).strip();
                if (!rest.isEmpty() && !rest.startsWith("#")) {
                    throw new UnfitFileException(Fault.UNCLOSED, lineNumber(lines, close));
                }
                String value = lines.substring(start.end() + 1, close);
                entries.add(new FileEntry(name, first == '"' ? unescaped(value) : value));
            } else {
                String value = lines.substring(start.end(), end);
                entries.add(
                        new FileEntry(name, value.replaceFirst("\\s+#.*", "").strip()));
            }
            at = end + 1;
        }
        return entries.contents();
    }

    /** Where the text ends that is quoted from here on. */
    private static int close(String lines, int open) throws UnfitFileException {
        char quote = lines.charAt(open);
        for (int i = open + 1; i < lines.length(); i++) {
            char c = lines.charAt(i);
            if (c == quote) {
                return i;
            }
            if (c == '\\' && quote == '"') {
                i++;
            }
        }
        throw new UnfitFileException(Fault.UNCLOSED, lineNumber(lines, open));
    }

    private static String unescaped(String value) {
        StringBuilder out = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c != '\\' || i + 1 == value.length()) {
                out.append(c);
                continue;
            }
            char escaped = value.charAt(++i);
            switch (escaped) {
                case 'n' -> out.append('\n');
                case 'r' -> out.append('\r');
                case 't' -> out.append('\t');
                case '\\', '"', '$', '`' -> out.append(escaped);
                default -> out.append(c).append(escaped);
            }
        }
        return out.toString();
    }

    private static int endOfLine(String lines, int from) {
        int end = lines.indexOf('\n', from);
        return end < 0 ? lines.length() : end;
    }

    private static long lineNumber(String lines, int at) {
        return lines.substring(0, at).chars().filter(c -> c == '\n').count() + 1;
    }
}
