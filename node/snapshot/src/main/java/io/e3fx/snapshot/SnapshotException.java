package io.e3fx.snapshot;

import java.io.IOException;

/** A file cannot be read as a snapshot. The message names the cause, but not the file. */
public final class SnapshotException extends IOException {
    public enum Reason {
        /** The file is not an etcd snapshot. */
        FOREIGN,
        /** The file was written by {@code e3fx save}. */
        E3FX_SAVE,
        /** The file is an archive that the user has to extract. */
        ARCHIVE,
        TRUNCATED,
        CORRUPT,
        /** The file was modified after it was opened. */
        CHANGED,
        /** There is not enough memory or temporary disk space. */
        TOO_LARGE
    }

    private final Reason reason;

    SnapshotException(Reason reason, String message) {
        super(message);
        this.reason = reason;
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

    public Reason reason() {
        return reason;
    }
}
