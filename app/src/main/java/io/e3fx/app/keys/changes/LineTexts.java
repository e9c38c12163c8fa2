package io.e3fx.app.keys.changes;

import io.e3fx.app.page.CommandTexts;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeRecord;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.WrittenKeys;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the record of a change, for its row and for a ticket. Immutable.
 *
 * @param isLocal whether the log is that of a local cluster
 */
record LineTexts(Texts texts, char separator, boolean isLocal) {

    /** A row names this many keys, and so does a ticket that cannot name all. */
    private static final int FEW = 3;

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

    String time(ChangeRecord change, boolean withDate) {
        return time(change, withDate ? DATE_AND_TIME : TIME);
    }

    private static String time(ChangeRecord change, DateTimeFormatter format) {
        return format.format(change.at().atZone(ZoneId.systemDefault()));
    }

    String action(ChangeRecord change) {
        String action = text("kind." + change.kind());
        boolean mayCoverBoth = isLocal && IN_BOTH_APIS.contains(change.kind());
        return change.isV2() && !mayCoverBoth ? text("inV2", action) : action;
    }

    /** Has the count first, and names the directory once, because a cell cuts off what follows. */
    String target(ChangeRecord change) {
        if (!hasSeveralKeys(change)) {
            return withAtMostOneKey(change);
        }
        WrittenKeys keys = change.keys();
        boolean hasRoute = change.kind() == ChangeKind.MOVE || change.kind() == ChangeKind.COPY;
        if (hasRoute) {
            return text("counted", count(change), change.subject());
        }
        boolean namesUncounted = count(change) < keys.count();
        if (namesUncounted) {
            return text("counted", count(change), change.subject().isEmpty() ? directory(keys) : change.subject());
        }
        boolean isSubjectTheDirectory = directory(keys).equals(change.subject() + separator);
        if (change.subject().isEmpty() || isSubjectTheDirectory) {
            return countAndNames(change);
        }
        return countAndNames(change) + " (" + change.subject() + ")";
    }

    private String countAndNames(ChangeRecord change) {
        WrittenKeys keys = change.keys();
        String names =
                keys.named().stream().limit(FEW).map(key -> relative(key, keys)).collect(Collectors.joining(", "));
        if (!keys.namesAll() || keys.count() > FEW) {
            names += ", …";
        }
        if (keys.prefix().isEmpty()) {
            return text("counted", count(change), names);
        }
        return text("keysIn", count(change), directory(keys), names);
    }

    private String relative(Key key, WrittenKeys keys) {
        int start = keys.prefix().size() > 1 ? keys.prefix().size() : 0;
        boolean isDirectoryItself = key.bytes().size() == start;
        return isDirectoryItself
                ? key.toString(separator)
                : key.bytes().slice(start, key.bytes().size()).toString();
    }

    private static boolean hasSeveralKeys(ChangeRecord change) {
        boolean hasOnlyDirectories = change.isV2() && change.keyCount() == 0;
        if (change.isKeyInSubject() || (hasOnlyDirectories && !change.subject().isEmpty())) {
            return false;
        }
        return change.keys().count() > 1 || !change.keys().namesAll();
    }

    /** The stored subject is in the language of its time, so commands are worded again. */
    String subject(ChangeRecord change) {
        return change.commands().isEmpty() ? change.subject() : new CommandTexts(texts).of(change.commands());
    }

    private String withAtMostOneKey(ChangeRecord change) {
        if (change.isKeyInSubject()) {
            return change.subject();
        }
        if (change.keys().count() == 1) {
            String key = names(change.keys().named());
            boolean addsNothing = change.subject().isEmpty() || change.subject().equals(key);
            String target = addsNothing ? key : change.subject() + ": " + key;
            // A recursive v2 delete names only its directory.
            return change.keyCount() > 1 ? text("counted", change.keyCount(), target) : target;
        }
        boolean needsCount = change.keyCount() > (OF_SELECTED_ROWS.contains(change.kind()) ? 0 : 1);
        return needsCount ? text("counted", change.keyCount(), change.subject()) : subject(change);
    }

    /** The written keys include both ends of a move, and v2 directories. */
    private static int count(ChangeRecord change) {
        return change.keyCount() > 0 ? change.keyCount() : change.keys().count();
    }

    /** The end of one key tells most. A revoke's target has sentences, whose ends would join into a false one. */
    static boolean mayOmitMiddle(ChangeRecord change) {
        return change.keys().count() == 1 && change.kind() != ChangeKind.REVOKE_LEASE;
    }

    /** Has whole names, for which the reader can search. */
    String copied(ChangeRecord change, String outcome) {
        return fields(
                time(change, COPIED_TIME),
                change.user(),
                action(change),
                hasSeveralKeys(change) ? copiedKeys(change) : withAtMostOneKey(change),
                outcome,
                left(change),
                revision(change));
    }

    private String copiedKeys(ChangeRecord change) {
        WrittenKeys keys = change.keys();
        boolean namesAll = keys.namesAll() && keys.count() <= WrittenKeys.MAX_NAMED;
        String names = namesAll
                ? names(keys.named())
                : names(keys.named().stream().limit(FEW).toList()) + " " + more(keys);
        boolean namesDirectories = change.isV2() && count(change) < keys.count() && hasParent(keys.named());
        String message = namesDirectories ? "countedWithDirectories" : "counted";
        return fields(text(message, count(change), names.strip()), change.subject());
    }

    /** Whether one of these v2 names is the directory of another. */
    private static boolean hasParent(List<Key> names) {
        List<TreePath> paths = names.stream()
                .map(key -> TreePath.of(key.bytes(), TreePath.SLASH))
                .toList();
        return paths.stream().map(TreePath::parent).anyMatch(paths::contains);
    }

    private static String fields(String... fields) {
        return Stream.of(fields).filter(field -> !field.isEmpty()).collect(Collectors.joining("  "));
    }

    private String names(List<Key> keys) {
        return keys.stream().map(key -> key.toString(separator)).collect(Collectors.joining(", "));
    }

    /** Says where the keys are that are not named. */
    String more(WrittenKeys keys) {
        return text("more", directory(keys));
    }

    private static String directory(WrittenKeys keys) {
        return keys.prefix().isEmpty()
                ? TreePath.ROOT.toString()
                : keys.prefix().toString();
    }

    /** Counts the keys that a task has left unchanged; empty if there are none. */
    String left(ChangeRecord change) {
        LeftKeys left = change.left();
        return texts.join(
                texts.ifAny("report.kept", left.keptCount()),
                texts.ifAny("report.skipped", left.skippedCount()),
                texts.ifAny("report.failed", left.failedCount()));
    }

    String revision(ChangeRecord change) {
        if (change.keys().lastRevision().isEmpty()) {
            return "";
        }
        return text(
                change.isV2() ? "index" : "revision",
                Long.toString(change.keys().lastRevision().getAsLong()));
    }

    String outcome(ChangeResult.Outcome outcome) {
        return text("outcome." + outcome);
    }

    private String text(String name, Object... arguments) {
        return texts.get("changeLog." + name, arguments);
    }
}
