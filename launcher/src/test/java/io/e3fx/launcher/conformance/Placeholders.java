package io.e3fx.launcher.conformance;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the placeholders of a recording during replay: the key prefix ({@code $K}), indexes relative to the starting
 * index ({@code <i+1>}), members and saved values. Confined to one thread.
 */
final class Placeholders {
    private static final Pattern TOKEN = Pattern.compile("<(rep:.+?\\*\\d+|[a-zA-Z0-9_.:+*-]+)>");
    private static final Pattern INDEX = Pattern.compile("(020:)?[ir]([+-]\\d+)?");
    private static final Pattern REPEATED = Pattern.compile("rep:(.+)\\*(\\d+)", Pattern.DOTALL);
    private static final Pattern TIME_FROM_NOW = Pattern.compile("<time:([+-]\\d+)>");
    private static final Pattern TTL = Pattern.compile("<ttl:(-?\\d+)>");
    private static final String TIME =
            "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{0,8}[1-9])?(?:Z|[+-]\\d\\d:\\d\\d)";
    private static final Map<String, String> PATTERNS = Map.of(
            "int", "\\d+",
            "num", "-?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?",
            "str", ".*",
            "any", ".*",
            "hex", "[0-9a-f]+",
            "time", TIME);

    private final String prefix;
    private final Map<String, String> values;
    private final double slow;
    private long start;

    /**
     * Creates the placeholders for one recording.
     *
     * @param prefix the recording's key prefix
     * @param cluster the values that describe the members
     * @param slow the multiplier for timing tolerances
     */
    Placeholders(String prefix, Map<String, String> cluster, double slow) {
        this.prefix = prefix;
        this.values = new HashMap<>(cluster);
        this.slow = slow;
    }

    void startAt(long etcdIndex) {
        start = etcdIndex;
    }

    void save(String name, String value) {
        values.put(name, value);
    }

    void forget(String name) {
        values.remove(name);
    }

    /** Replaces every placeholder that has a single value, and leaves wildcards unchanged. */
    String expand(String text) {
        return TOKEN.matcher(text.replace("$K", prefix))
                .replaceAll(
                        token -> Matcher.quoteReplacement(value(token.group(1)).orElse(token.group())));
    }

    /** Returns whether the actual text matches the expected text, which may contain placeholders. */
    boolean matches(String expected, String got) {
        Matcher fromNow = TIME_FROM_NOW.matcher(expected);
        if (fromNow.matches()) {
            return got.matches(TIME) && isSoon(got, Long.parseLong(fromNow.group(1)));
        }
        return expand(expected).equals(got) || matchesPattern(expected, got);
    }

    private boolean matchesPattern(String expected, String got) {
        String text = expected.replace("$K", prefix);
        StringBuilder pattern = new StringBuilder();
        int at = 0;
        int open = 0;
        Matcher token = TOKEN.matcher(text);
        while (token.find()) {
            pattern.append(Pattern.quote(text.substring(at, token.start())));
            Optional<String> value = value(token.group(1));
            open += value.isPresent() ? 0 : 1;
            pattern.append(value.map(Pattern::quote).orElse(pattern(token)));
            at = token.end();
        }
        pattern.append(Pattern.quote(text.substring(at)));
        // Skip the regex if there are no wildcards. Compiling it can be slow, because a value may have ten million
        // characters.
        return open > 0
                && Pattern.compile(pattern.toString(), Pattern.DOTALL)
                        .matcher(got)
                        .matches();
    }

    /**
     * Returns whether a number matches a placeholder. Because a TTL counts down, it may be up to {@code slow} seconds
     * lower than expected.
     */
    boolean matchesNumber(String expected, String digits) {
        Matcher ttl = TTL.matcher(expected);
        if (!ttl.matches()) {
            return matches(expected, digits);
        }
        double maximum = Double.parseDouble(ttl.group(1));
        double got = Double.parseDouble(digits);
        return maximum - slow <= got && got <= maximum;
    }

    /** Returns whether the placeholder matches only JSON numbers. */
    static boolean isNumeric(String expected) {
        return expected.matches("<(i([+-]\\d+)?|int|num|ttl:.*)>");
    }

    private boolean isSoon(String time, long seconds) {
        try {
            Duration late = Duration.between(Instant.now().plusSeconds(seconds), Instant.parse(time));
            double lateSeconds = late.toNanos() / 1e9;
            return -1.5 * slow <= lateSeconds && lateSeconds <= slow;
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    private static String pattern(Matcher token) {
        return PATTERNS.getOrDefault(token.group(1), Pattern.quote(token.group()));
    }

    private Optional<String> value(String token) {
        Matcher index = INDEX.matcher(token);
        if (index.matches()) {
            long number = start + (index.group(2) == null ? 0 : Long.parseLong(index.group(2)));
            return Optional.of(index.group(1) == null ? "" + number : "%020d".formatted(number));
        }
        Matcher repeated = REPEATED.matcher(token);
        if (repeated.matches()) {
            return Optional.of(repeated.group(1).repeat(Integer.parseInt(repeated.group(2))));
        }
        if (token.matches("x[0-9a-f]{2}")) {
            int octet = Integer.parseInt(token.substring(1), 16);
            return Optional.of(String.valueOf((char) (octet < 0x80 ? octet : 0xdc00 + octet)));
        }
        if (token.endsWith(":x")) {
            return value(token.substring(0, token.length() - 2))
                    .map(number -> Long.toHexString(Long.parseLong(number)));
        }
        return token.equals("lt") ? Optional.of("<") : Optional.ofNullable(values.get(token));
    }
}
