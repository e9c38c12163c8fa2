package io.e3fx.node.api.http.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The encoding of text and durations in gRPC headers. */
public final class GrpcText {
    private static final Pattern TIMEOUT = Pattern.compile("([0-9]{1,8})([HMSmun])");
    private static final Pattern GATEWAY_TIMEOUT = Pattern.compile("([+-]?[0-9]{1,18})([HMSmun])");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private GrpcText() {}

    /** Encodes text as UTF-8, percent-encoding {@code %} and every byte that is not printable ASCII. */
    static String encoded(String text) {
        StringBuilder encoded = new StringBuilder(text.length());
        for (byte letter : text.getBytes(UTF_8)) {
            if (letter >= ' ' && letter <= '~' && letter != '%') {
                encoded.append((char) letter);
            } else {
                encoded.append('%').append(HEX.toHexDigits(letter));
            }
        }
        return encoded.toString();
    }

    /** Parses a {@code grpc-timeout} value, such as {@code 100m}; empty if it is malformed. */
    static Optional<Duration> timeout(String text) {
        Matcher matcher = TIMEOUT.matcher(text);
        return matcher.matches()
                ? Optional.of(Duration.of(Long.parseLong(matcher.group(1)), unit(matcher.group(2))))
                : Optional.empty();
    }

    /**
     * Parses the timeout of a gateway request. Unlike a gRPC timeout, it may have a sign and more than eight digits.
     */
    public static Optional<Duration> gatewayTimeout(String text) {
        Matcher matcher = GATEWAY_TIMEOUT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        TemporalUnit unit = unit(matcher.group(2));
        long max = unit.getDuration().toSeconds() > 0 ? Integer.MAX_VALUE : Long.MAX_VALUE;
        return Optional.of(Duration.of(Math.clamp(Long.parseLong(matcher.group(1)), -1, max), unit));
    }

    private static TemporalUnit unit(String letter) {
        return switch (letter) {
            case "H" -> ChronoUnit.HOURS;
            case "M" -> ChronoUnit.MINUTES;
            case "S" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MILLIS;
            case "u" -> ChronoUnit.MICROS;
            default -> ChronoUnit.NANOS;
        };
    }
}
