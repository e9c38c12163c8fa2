package io.e3fx.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** A file cannot be read as a snapshot. The message names the cause, but not the opened path. */
public final class SnapshotException extends IOException {
    public enum Reason {
        /** The file is not an etcd snapshot. */
        FOREIGN,
        /** The file was written by {@code e3fx save}. */
        E3FX_SAVE,
        /** The files are stale, because an e3fx member has continued from them. */
        SUPERSEDED,
        /** The file is an archive that the user has to extract. */
        ARCHIVE,
        /** The folder has no snapshot, or too many files to search. */
        NOT_FOUND,
        /** The folder or archive has several snapshots. */
        AMBIGUOUS,
        TRUNCATED,
        CORRUPT,
        /** The file was modified after it was opened. */
        CHANGED,
        /** There is not enough memory or temporary disk space. */
        TOO_LARGE
    }

    private static final int MAX_NAMES = 5;

    private final Reason reason;
    private final String candidates;

    SnapshotException(Reason reason, String message) {
        this(reason, message, "");
    }

    private SnapshotException(Reason reason, String message, String candidates) {
        super(message);
        this.reason = reason;
        this.candidates = candidates;
    }

    static SnapshotException ambiguous(List<String> names) {
        String list = names.stream()
                        .sorted()
                        .limit(MAX_NAMES)
                        .map(name -> name.replaceAll("\\p{Cc}", "?"))
                        .collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? ", ..." : "");
        return new SnapshotException(
                Reason.AMBIGUOUS,
                "it contains several snapshots (" + list
                        + "); specify one of them, after extracting it if it is in an archive",
                list);
    }

    static SnapshotException superseded() {
        return new SnapshotException(
                Reason.SUPERSEDED,
                "it belongs to an e3fx member, whose data is newer than etcd's files; start the member and run"
                        + " \"etcdctl snapshot save\"");
    }

    static SnapshotException foreign(String detail) {
        return new SnapshotException(Reason.FOREIGN, "not an etcd snapshot: " + detail);
    }

    static SnapshotException archive(String detail) {
        return new SnapshotException(Reason.ARCHIVE, "not an etcd snapshot: " + detail + "; extract it first");
    }

    static SnapshotException truncated(String detail) {
        return new SnapshotException(Reason.TRUNCATED, "the snapshot is truncated: " + detail);
    }

    static SnapshotException corrupt(String detail) {
        return new SnapshotException(Reason.CORRUPT, "the snapshot is corrupt: " + detail);
    }

    /** Returns the cause without the words that call the file a snapshot. */
    public String detail() {
        return String.valueOf(getMessage())
                .replaceFirst("^(not an etcd snapshot|the snapshot is corrupt): ", "")
                .replaceFirst("^the snapshot", "it");
    }

    public Reason reason() {
        return reason;
    }

    /** The first names of the snapshots if the reason is {@link Reason#AMBIGUOUS}, and otherwise empty. */
    public String candidates() {
        return candidates;
    }
}
