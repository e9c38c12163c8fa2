package io.e3fx.app.ui;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number read as a Unix time. Any number may look like one, so it is shown only on request. Immutable. */
public record UnixTime(Instant instant, boolean isInMillis) {

    private static final Pattern NUMBER = Pattern.compile("([1-9]\\d{8,9})(?:\\.\\d++)?|([1-9]\\d{11,12})");
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("2101-01-01T00:00:00Z");
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    /** Returns empty unless the text is a time of the years 2000 to 2100, in seconds or milliseconds. */
    public static Optional<UnixTime> parse(String text) {
        Matcher number = NUMBER.matcher(text);
        if (!number.matches()) {
            return Optional.empty();
        }
        UnixTime time = number.group(1) == null
                ? new UnixTime(Instant.ofEpochMilli(Long.parseLong(number.group(2))), true)
                : new UnixTime(Instant.ofEpochSecond(Long.parseLong(number.group(1))), false);
        return time.instant.isBefore(EARLIEST) || !time.instant.isBefore(LATEST) ? Optional.empty() : Optional.of(time);
    }

    /** Names the unit, and has a line each for the zone and for UTC, unless they agree. */
    public String describe(Texts texts, ZoneId zone) {
        String unit = texts.get(isInMillis ? "time.unixMillis" : "time.unixSeconds");
        ZoneOffset offset = zone.getRules().getOffset(instant);
        String local = offset.equals(ZoneOffset.UTC) ? "" : "\n" + in(offset) + offset.getId();
        return unit + local + "\n" + in(ZoneOffset.UTC);
    }

    private String in(ZoneOffset offset) {
        return (isInMillis ? MILLIS : SECONDS).format(instant.atOffset(offset)) + " UTC";
    }
}
