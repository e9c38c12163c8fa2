package io.e3fx.app.session.changes;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.WrittenKeys;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Migrates the lines of releases 1.9.0 and 1.10.0, whose fields are separated by tabs. In 1.10.0, the written keys are at
 * the start of the subject: {@code cdf818194e3a8c32 from 140, 2 in "/bakery/": "rye" "spelt"; }.
 */
final class Format1 {

    static final String HEADER = "e3fx changes 1";

    private static final int FIELD_COUNT = 8;
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern KEYS =
            Pattern.compile("(\\w*) from (\\d{1,18}), (\\d{1,9}) in (%1$s):((?: %1$s)*+); ".formatted(QUOTED));

    /** A subject, split into its keys, their cluster and the remaining text. */
    private record Subject(WrittenKeys keys, Optional<String> clusterId, String rest) {}

    private Format1() {}

    /** Returns empty if the line is corrupt. A line gets the same ID each time, so a repeated migration adds nothing. */
    static Optional<ChangeRecord> parse(String line, int lineIndex) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELD_COUNT) {
            return Optional.empty();
        }
        try {
            ChangeKind kind = ChangeKind.named(fields[3]);
            Subject subject = subject(fields[4], kind, revision(fields[6]));
            return Optional.of(new ChangeRecord(
                    ChangeId.derivedFrom(lineIndex + " " + line),
                    OffsetDateTime.parse(fields[0]).toInstant(),
                    fields[1],
                    ApiVersion.valueOf(fields[2]),
                    kind,
                    subject.rest(),
                    namesItsKeys(subject),
                    ChangeResult.Outcome.valueOf(fields[7]),
                    Integer.parseInt(fields[5]),
                    LeftKeys.NONE,
                    subject.keys(),
                    subject.clusterId(),
                    List.of()));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Subject subject(String text, ChangeKind kind, OptionalLong lastRevision) {
        Matcher start = KEYS.matcher(text);
        if (!start.lookingAt()) {
            var none =
                    new WrittenKeys(List.of(), 0, Bytes.EMPTY, Set.of(), OptionalLong.empty(), lastRevision, List.of());
            return new Subject(none, Optional.empty(), text);
        }
        Bytes directory = Bytes.parse(start.group(4));
        List<Key> named = QUOTED.matcher(start.group(5))
                .results()
                .map(name -> new Key(directory.concat(Bytes.parse(name.group()))))
                .toList();
        int count = Integer.parseInt(start.group(3));
        var keys = new WrittenKeys(
                named, count, directory, types(kind), revision(start.group(2)), lastRevision, List.of());
        return new Subject(keys, Optional.of(start.group(1)), text.substring(start.end()));
    }

    private static OptionalLong revision(String text) {
        long revision = Long.parseLong(text);
        return revision == 0 ? OptionalLong.empty() : OptionalLong.of(revision);
    }

    /** A line does not say which keys were put and which were deleted, but its kind may. */
    private static Set<EventType> types(ChangeKind kind) {
        if (Set.of(ChangeKind.DELETE, ChangeKind.REVOKE_LEASE).contains(kind)) {
            return Set.of(EventType.DELETE);
        }
        if (Set.of(ChangeKind.WRITE, ChangeKind.REPLACE, ChangeKind.TTL).contains(kind)) {
            return Set.of(EventType.PUT);
        }
        return Set.of(EventType.PUT, EventType.DELETE);
    }

    private static boolean namesItsKeys(Subject subject) {
        WrittenKeys keys = subject.keys();
        if (keys.count() == 0 || !keys.namesAll()) {
            return false;
        }
        List<String> names =
                keys.named().stream().map(key -> key.toString(TreePath.SLASH)).toList();
        return List.of(subject.rest().split(" ")).containsAll(names);
    }
}
