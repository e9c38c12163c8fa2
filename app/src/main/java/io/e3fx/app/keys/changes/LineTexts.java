package io.e3fx.app.keys.changes;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.LoggedChange;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.WrittenKeys;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words a line of the log, for its row and for a ticket. Immutable.
 *
 * @param isLocal whether the log is that of a local cluster
 */
record LineTexts(Texts texts, char separator, boolean isLocal) {

    /** A row names this many keys without counting them. */
    private static final int MAX_UNCOUNTED = 3;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final DateTimeFormatter DATE_AND_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /** The reader of a ticket may be in another time zone. */
    private static final DateTimeFormatter COPIED_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx");

    /** What can reach both keyspaces of a local cluster, whichever is shown. */
    private static final Set<ChangeKind> IN_BOTH_APIS =
            Set.of(ChangeKind.ENABLE_AUTH, ChangeKind.DISABLE_AUTH, ChangeKind.SET_PASSWORD, ChangeKind.LOCAL_COMMAND);

    /** What may change only a part of the directory that it names. */
    private static final Set<ChangeKind> OF_SELECTED_ROWS =
            Set.of(ChangeKind.COMPARE, ChangeKind.IMPORT, ChangeKind.RESTORE, ChangeKind.UNDO, ChangeKind.REDO);

    String time(LoggedChange line, boolean withDate) {
        return time(line, withDate ? DATE_AND_TIME : TIME);
    }

    private static String time(LoggedChange line, DateTimeFormatter format) {
        return format.format(line.at().atZone(ZoneId.systemDefault()));
    }

    String action(LoggedChange line) {
        String action = text("kind." + line.kind());
        boolean mayCoverBoth = isLocal && IN_BOTH_APIS.contains(line.kind());
        return line.isV2() && !mayCoverBoth ? text("inV2", action) : action;
    }

    /** Names the directory once, and first, because a cell cuts off what follows. */
    String target(LoggedChange line) {
        WrittenKeys keys = line.keys();
        if (keys.count() <= 1 && keys.namesAll()) {
            return fields(withSubject(line, names(keys)), count(line));
        }
        int start = keys.prefix().size() > 1 ? keys.prefix().size() : 0;
        String relative = keys.named().stream()
                .map(key -> key.bytes().size() == start
                        ? key.toString(separator)
                        : key.bytes().slice(start, key.bytes().size()).toString())
                .collect(Collectors.joining(", "));
        // In "/app/db/host, name", the second key would seem to be in /app/db.
        boolean isPlain = start == 0 || relative.indexOf(separator) < 0;
        if (keys.count() <= MAX_UNCOUNTED && keys.namesAll() && isPlain) {
            return withSubject(line, keys.prefix().slice(0, start) + relative);
        }
        // The names include both ends of a move, and v2 directories.
        int count = line.keyCount() > 0 ? line.keyCount() : keys.count();
        String counted = text("keysIn", count, directory(keys), relative + (keys.namesAll() ? "" : ", …"));
        // The IDs of many leases would fill the cell.
        return line.kind() == ChangeKind.REVOKE_LEASE ? fields(counted, line.subject()) : withSubject(line, counted);
    }

    /** The end of one key tells most. A revoke's target has sentences, whose ends would join into a false one. */
    static boolean mayOmitMiddle(LoggedChange line) {
        return line.keys().count() == 1 && line.kind() != ChangeKind.REVOKE_LEASE;
    }

    /** Has whole names, for which the reader can search. */
    String copied(LoggedChange line, String outcome) {
        WrittenKeys keys = line.keys();
        String names = Stream.of(names(keys), more(keys))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
        return fields(
                time(line, COPIED_TIME),
                line.user(),
                action(line),
                withSubject(line, names),
                count(line),
                outcome,
                revision(line));
    }

    private static String fields(String... fields) {
        return Stream.of(fields).filter(field -> !field.isEmpty()).collect(Collectors.joining("  "));
    }

    /** Empty if the line names its only key. */
    private String count(LoggedChange line) {
        boolean hasOnlyDirectory = line.keys().count() == 0 && OF_SELECTED_ROWS.contains(line.kind());
        return line.keyCount() > (hasOnlyDirectory ? 0 : 1) ? text("keys", line.keyCount()) : "";
    }

    /** The subject of a move or copy of one key has all its names. */
    private String withSubject(LoggedChange line, String keys) {
        List<String> words = List.of(line.subject().split(" "));
        boolean hasAll = line.keys().namesAll()
                && line.keys().named().stream().allMatch(key -> words.contains(key.toString(separator)));
        if (hasAll) {
            return line.subject();
        }
        return line.subject().isEmpty() ? keys : line.subject() + ": " + keys;
    }

    private String names(WrittenKeys keys) {
        return keys.named().stream().map(key -> key.toString(separator)).collect(Collectors.joining(", "));
    }

    /** Says where the keys are that are not named; empty if there are none. */
    String more(WrittenKeys keys) {
        return keys.namesAll() ? "" : text("more", directory(keys));
    }

    private static String directory(WrittenKeys keys) {
        return keys.prefix().isEmpty()
                ? TreePath.ROOT.toString()
                : keys.prefix().toString();
    }

    String revision(LoggedChange line) {
        return line.revision() == 0 ? "" : text(line.isV2() ? "index" : "revision", Long.toString(line.revision()));
    }

    String outcome(ChangeResult.Outcome outcome) {
        return text("outcome." + outcome);
    }

    private String text(String name, Object... arguments) {
        return texts.get("changeLog." + name, arguments);
    }
}
