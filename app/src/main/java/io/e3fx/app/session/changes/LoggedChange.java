package io.e3fx.app.session.changes;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.keyspace.task.WrittenKeys;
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
 * @param subject what was changed apart from {@code keys}, or else what was attempted
 * @param keys their prefix is their directory; none in a line of 1.9.0
 * @param clusterId that of the cluster which has the keys; empty if there are none
 */
public record LoggedChange(
        Instant at,
        String user,
        ApiVersion api,
        ChangeKind kind,
        String subject,
        WrittenKeys keys,
        String clusterId,
        int keyCount,
        long revision,
        ChangeResult.Outcome outcome) {

    static final int MAX_TEXT_LENGTH = 1000;

    /** How much of the subject the keys leave to its text. */
    private static final int MAX_LENGTH_BESIDE_KEYS = 400;

    private static final int FIELD_COUNT = 8;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    public LoggedChange {
        user = oneLine(user, MAX_TEXT_LENGTH);
        subject = oneLine(subject, keys.count() == 0 ? MAX_TEXT_LENGTH : MAX_LENGTH_BESIDE_KEYS);
    }

    /** Creates a line that names no written keys. */
    public LoggedChange(
            Instant at,
            String user,
            ApiVersion api,
            ChangeKind kind,
            String subject,
            int keyCount,
            long revision,
            ChangeResult.Outcome outcome) {
        this(at, user, api, kind, subject, WrittenKeys.NONE, "", keyCount, revision, outcome);
    }

    /** Describes a change that was sent with these settings, to the cluster with this ID. */
    public static LoggedChange of(
            Instant at,
            ConnectionSettings access,
            String clusterId,
            ChangeKind kind,
            String attempted,
            ChangeResult result) {
        String user = access.credentials()
                .map(Credentials::user)
                .or(access::certificateUser)
                .orElse("");
        boolean hasKeys = result.keys().count() > 0;
        String subject = result.subject().orElse(hasKeys ? "" : attempted);
        int left = MAX_TEXT_LENGTH - oneLine(subject, MAX_LENGTH_BESIDE_KEYS).length();
        return new LoggedChange(
                at,
                user,
                access.api(),
                kind,
                subject,
                hasKeys ? StoredKeys.fitted(result.keys(), clusterId, access.separator(), left) : WrittenKeys.NONE,
                hasKeys ? clusterId : "",
                result.keyCount(),
                result.keys().lastRevision(),
                result.outcome());
    }

    public boolean isV2() {
        return api == ApiVersion.V2;
    }

    private static String oneLine(String text, int maxLength) {
        String escaped = CONTROL.matcher(text)
                .replaceAll(found ->
                        "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
        return escaped.codePointCount(0, escaped.length()) <= maxLength
                ? escaped
                : escaped.substring(0, escaped.offsetByCodePoints(0, maxLength - 1)) + "…";
    }

    /** The outcome is last, so that a line that was cut off does not parse. */
    String stored() {
        return String.join(
                "\t",
                at.toString(),
                user,
                api.name(),
                kind.name(),
                StoredKeys.text(keys, clusterId) + subject,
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
            long revision = Long.parseLong(fields[6]);
            StoredKeys.Parsed subject = StoredKeys.parse(fields[4], revision);
            return Optional.of(new LoggedChange(
                    OffsetDateTime.parse(fields[0]).toInstant(),
                    fields[1],
                    ApiVersion.valueOf(fields[2]),
                    Stream.of(ChangeKind.values())
                            .filter(kind -> kind.name().equals(fields[3]))
                            .findFirst()
                            .orElse(ChangeKind.OTHER),
                    subject.rest(),
                    subject.keys(),
                    subject.clusterId(),
                    Integer.parseInt(fields[5]),
                    revision,
                    ChangeResult.Outcome.valueOf(fields[7])));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }
}
