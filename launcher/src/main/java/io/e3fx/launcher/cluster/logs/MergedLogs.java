package io.e3fx.launcher.cluster.logs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Merges the logs of several members in chronological order. Confined to one thread at a time. */
public final class MergedLogs {
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d\\.\\d{3}");

    private final List<Source> sources = new ArrayList<>();

    private record Source(LogTail tail, String prefix) {}

    /** A log line. If it has no timestamp, as in a stack trace, {@code time} is taken from the preceding line. */
    private record Line(String time, String text) {}

    private interface Read {
        List<String> lines(LogTail tail) throws IOException;
    }

    /**
     * Creates the merged view. If there are several logs, each line is prefixed with its member's name.
     *
     * @param decoration styles a prefix, given the member's index and the plain prefix
     */
    public MergedLogs(List<LogTail> logs, BiFunction<Integer, String, String> decoration) {
        int widest = logs.stream().mapToInt(log -> log.member().length()).max().orElse(0);
        for (LogTail log : logs) {
            String prefix = log.member() + " ".repeat(widest - log.member().length()) + " | ";
            sources.add(new Source(log, logs.size() == 1 ? "" : decoration.apply(sources.size(), prefix)));
        }
    }

    /** The last lines of each log; {@link #next} continues after them. */
    public List<String> last(int maxLinesEach) throws IOException {
        return merge(tail -> tail.last(maxLinesEach));
    }

    /** The lines that were written since the last call. */
    public List<String> next() throws IOException {
        return merge(LogTail::next);
    }

    private List<String> merge(Read read) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (Source source : sources) {
            String time = "";
            for (String line : read.lines(source.tail())) {
                Matcher own = TIME.matcher(line);
                time = own.lookingAt() ? own.group() : time;
                lines.add(new Line(time, source.prefix() + line));
            }
        }
        // The sort is stable, so lines with the same time keep their order.
        return lines.stream()
                .sorted(Comparator.comparing(Line::time))
                .map(Line::text)
                .toList();
    }
}
