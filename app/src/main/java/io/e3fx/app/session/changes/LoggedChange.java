package io.e3fx.app.session.changes;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of a connection's log. Its texts are shortened, and have no control characters. Immutable.
 *
 * @param at when the change was started
 * @param user empty without authentication
 */
public record LoggedChange(
        Instant at,
        String user,
        ApiVersion api,
        ChangeKind kind,
        String subject,
        int keyCount,
        long revision,
        ChangeResult.Outcome outcome) {

    static final int MAX_TEXT_LENGTH = 1000;

    private static final int FIELD_COUNT = 8;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    public LoggedChange {
        user = oneLine(user);
        subject = oneLine(subject);
    }

    /** Describes a change that was sent with these settings. */
    public static LoggedChange of(
            Instant at, ConnectionSettings access, ChangeKind kind, String subject, ChangeResult result) {
        String user = access.credentials()
                .map(Credentials::user)
                .or(access::certificateUser)
                .orElse("");
        return new LoggedChange(
                at,
                user,
                access.api(),
                kind,
                result.subject().orElse(subject),
                result.keyCount(),
                result.revision(),
                result.outcome());
    }

    public boolean isV2() {
        return api == ApiVersion.V2;
    }

    private static String oneLine(String text) {
        String escaped = CONTROL.matcher(text)
                .replaceAll(found ->
                        "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
        return escaped.codePointCount(0, escaped.length()) <= MAX_TEXT_LENGTH
                ? escaped
                : escaped.substring(0, escaped.offsetByCodePoints(0, MAX_TEXT_LENGTH - 1)) + "…";
    }

    /** The outcome is last, so that a line that was cut off does not parse. */
    String stored() {
        return String.join(
                "\t",
                at.toString(),
                user,
                api.name(),
                kind.name(),
                subject,
                Integer.toString(keyCount),
                Long.toString(revision),
                outcome.name());
    }

    /** Returns empty if the line is corrupt. */
    static Optional<LoggedChange> parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELD_COUNT) {
            return Optional.empty();
        }
        try {
            return Optional.of(new LoggedChange(
                    OffsetDateTime.parse(fields[0]).toInstant(),
                    fields[1],
                    ApiVersion.valueOf(fields[2]),
                    Stream.of(ChangeKind.values())
                            .filter(kind -> kind.name().equals(fields[3]))
                            .findFirst()
                            .orElse(ChangeKind.OTHER),
                    fields[4],
                    Integer.parseInt(fields[5]),
                    Long.parseLong(fields[6]),
                    ChangeResult.Outcome.valueOf(fields[7])));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }
}
