package io.e3fx.app.session.changes;

import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.WrittenKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the log knows of one change. It never has a value or a password. Its texts are shortened, and have no control
 * characters. Immutable.
 *
 * @param at when the change was started
 * @param user empty without authentication
 * @param subject what was changed apart from {@code keys}, or else what was attempted; only for display
 * @param isKeyInSubject whether the subject names the only changed key
 * @param keyCount as in {@link ChangeResult}
 * @param keys their prefix is their directory; they list their writes only if those are few
 * @param clusterId that of the cluster which has the keys
 * @param commands as in {@link ChangeResult}
 */
public record ChangeRecord(
        ChangeId id,
        Instant at,
        String user,
        ApiVersion api,
        ChangeKind kind,
        String subject,
        boolean isKeyInSubject,
        Outcome outcome,
        int keyCount,
        LeftKeys left,
        WrittenKeys keys,
        Optional<String> clusterId,
        List<LoggedCommand> commands) {

    static final int MAX_TEXT_LENGTH = 1000;

    /** Limits the named keys together, and their directory. */
    private static final int MAX_NAME_BYTES = 2000;

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    public ChangeRecord {
        user = oneLine(user);
        subject = oneLine(subject);
        commands = List.copyOf(commands);
    }

    /** Describes a change before its first write, which is all that remains if the app is killed. */
    public static ChangeRecord begun(
            ChangeId id, Instant at, String user, ApiVersion api, ChangeKind kind, String attempted) {
        return new ChangeRecord(
                id,
                at,
                user,
                api,
                kind,
                attempted,
                false,
                Outcome.UNKNOWN,
                0,
                LeftKeys.NONE,
                WrittenKeys.NONE,
                Optional.empty(),
                List.of());
    }

    /** Describes a change that is sent with these settings. */
    public static ChangeRecord begun(
            ChangeId id, Instant at, ConnectionSettings access, ChangeKind kind, String attempted) {
        String user = access.credentials()
                .map(Credentials::user)
                .or(access::certificateUser)
                .orElse("");
        return begun(id, at, user, access.api(), kind, attempted);
    }

    /** Returns this begun change with its result in the given cluster, whose keys have this separator. */
    public ChangeRecord completed(ChangeResult result, Optional<String> cluster, char separator) {
        boolean hasKeys = result.keys().count() > 0;
        return new ChangeRecord(
                id,
                at,
                user,
                api,
                kind,
                result.subject().orElse(hasKeys ? "" : subject),
                result.isKeyInSubject(),
                result.outcome(),
                result.keyCount(),
                result.left(),
                fitted(result.keys(), separator),
                cluster,
                result.commands());
    }

    /** Returns this record in place of an earlier one of the same change, whose start and user it keeps. */
    public ChangeRecord after(ChangeRecord earlier) {
        return new ChangeRecord(
                id,
                earlier.at,
                earlier.user,
                api,
                kind,
                subject,
                isKeyInSubject,
                outcome,
                keyCount,
                left,
                keys,
                clusterId,
                commands);
    }

    /** Returns the last of each change's records, oldest change first. */
    public static List<ChangeRecord> latest(List<ChangeRecord> records) {
        Map<ChangeId, ChangeRecord> byId = new LinkedHashMap<>();
        records.forEach(change -> byId.merge(change.id(), change, (earlier, later) -> later.after(earlier)));
        return byId.values().stream()
                .sorted(Comparator.comparing(ChangeRecord::at))
                .toList();
    }

    private static WrittenKeys fitted(WrittenKeys keys, char separator) {
        Bytes start = keys.prefix().slice(0, Math.min(keys.prefix().size(), MAX_NAME_BYTES));
        Bytes directory = start.slice(0, start.lastIndexOf(separator) + 1);
        List<Key> named = new ArrayList<>();
        int sizeBytes = 0;
        for (Key key : keys.named()) {
            sizeBytes += key.bytes().size();
            if (sizeBytes > MAX_NAME_BYTES) {
                break;
            }
            named.add(key);
        }
        boolean areFew = named.size() == keys.count() && keys.writes().size() <= 2 * WrittenKeys.MAX_NAMED;
        return new WrittenKeys(
                named,
                keys.count(),
                directory,
                keys.types(),
                keys.firstRevision(),
                keys.lastRevision(),
                areFew ? keys.writes() : List.of());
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
}
