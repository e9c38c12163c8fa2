package io.e3fx.app.ui;

import java.text.Normalizer;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a TTL entered by the user. Stateless. */
public final class TtlText {

    /** The longest TTL accepted, about 31 years. A longer TTL would be equivalent to no expiry. */
    private static final long MAX_SECONDS = 999_999_999;

    private static final Pattern PART = Pattern.compile("(\\d{1,9})(?!\\d)\\s*(s|min|m|h|d|秒钟?|分钟?|小?时|天)?\\s*");

    private TtlText() {}

    /**
     * Parses {@code 90}, {@code 90 s}, {@code 5 min}, {@code 1 h 30 min} or {@code 2d}, also with Chinese
     * units or full-width characters. Returns empty if the text is invalid.
     */
    public static Optional<Duration> parse(String typed) {
        String text = Normalizer.normalize(typed, Normalizer.Form.NFKC).strip();
        Matcher part = PART.matcher(text);
        long seconds = 0;
        int end = 0;
        while (end < text.length()) {
            if (!part.find(end) || part.start() != end) {
                return Optional.empty();
            }
            seconds += Long.parseLong(part.group(1)) * unitSeconds(part.group(2));
            end = part.end();
        }
        return seconds > 0 && seconds <= MAX_SECONDS ? Optional.of(Duration.ofSeconds(seconds)) : Optional.empty();
    }

    private static long unitSeconds(String unit) {
        return switch (unit) {
            case "min", "m", "分", "分钟" -> 60;
            case "h", "时", "小时" -> 3600;
            case "d", "天" -> 86_400;
            case null, default -> 1;
        };
    }
}
