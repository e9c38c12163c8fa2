package io.e3fx.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Durations in Go's syntax, which etcd and etcdctl use, and in a short form for display. */
public final class Durations {

    /** The longest duration in Go, about 292 years. */
    public static final Duration MAX = Duration.ofNanos(Long.MAX_VALUE);

    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|[uµμ]s|ms|s|m|h)");
    private static final Pattern WHOLE = Pattern.compile("[+-]?(?:0|(?:" + PART + ")++)");

    private Durations() {}

    /** Parses Go's syntax, such as {@code 1m30s}, {@code -0.5s} or {@code 0}; saturates at {@link #MAX}. */
    public static Optional<Duration> parse(String text) {
        if (!WHOLE.matcher(text).matches()) {
            return Optional.empty();
        }

        long nanos = PART.matcher(text)
                .results()
                .map(part -> nanos(part.group(1), part.group(2)))
                .reduce(BigInteger.ZERO, BigInteger::add)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
        return Optional.of(Duration.ofNanos(text.startsWith("-") ? -nanos : nanos));
    }

    /** Like {@link Duration#multipliedBy}, but does not load BigDecimal, whose initializer slows down a program's start. */
    public static Duration times(Duration duration, long factor) {
        return Duration.ofSeconds(
                Math.multiplyExact(duration.toSeconds(), factor), Math.multiplyExact(duration.toNanosPart(), factor));
    }

    private static BigInteger nanos(String number, String unit) {
        int decimals = number.contains(".") ? number.length() - number.indexOf('.') - 1 : 0;
        return new BigInteger(number.replace(".", ""))
                .multiply(BigInteger.valueOf(nanos(unit)))
                .divide(BigInteger.TEN.pow(decimals));
    }

    private static long nanos(String unit) {
        return switch (unit) {
            case "h" -> 3_600_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "s" -> 1_000_000_000;
            case "ms" -> 1_000_000;
            case "ns" -> 1;
            default -> 1_000;
        };
    }

    /** Formats a non-negative duration as Go does, such as {@code 1h2m0.5s}, {@code 1.5ms} or {@code 0s}. */
    public static String format(Duration duration) {
        long nanos = duration.toNanos();
        if (nanos < 1_000) {
            return nanos == 0 ? "0s" : nanos + "ns";
        }
        if (nanos < 1_000_000) {
            return decimal(nanos, 3) + "µs";
        }
        if (nanos < 1_000_000_000) {
            return decimal(nanos, 6) + "ms";
        }
        long minutes = duration.toMinutes();
        String seconds = decimal(nanos - minutes * 60_000_000_000L, 9) + "s";
        if (minutes == 0) {
            return seconds;
        }
        String afterHours = minutes % 60 + "m" + seconds;
        return minutes < 60 ? afterHours : minutes / 60 + "h" + afterHours;
    }

    private static String decimal(long unscaled, int scale) {
        return BigDecimal.valueOf(unscaled, scale).stripTrailingZeros().toPlainString();
    }

    /** Formats a duration for display: {@code 58 s}, {@code 4 min 12 s}, {@code 3 h 20 min}, {@code 2 d 4 h}. */
    public static String text(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 60) {
            return seconds + " s";
        }
        if (seconds < 3600) {
            return formatTwoUnits(seconds / 60, "min", seconds % 60, "s");
        }
        if (seconds < 86_400) {
            return formatTwoUnits(seconds / 3600, "h", seconds % 3600 / 60, "min");
        }
        return formatTwoUnits(seconds / 86_400, "d", seconds % 86_400 / 3600, "h");
    }

    private static String formatTwoUnits(long large, String largeUnit, long small, String smallUnit) {
        String first = large + " " + largeUnit;
        return small == 0 ? first : first + " " + small + " " + smallUnit;
    }
}
