package io.e3fx.snapshot.recovery;

import io.e3fx.snapshot.Damage;
import java.io.IOException;
import java.util.List;

/** A recovery was refused or has failed, and nothing was written. The message names the cause. */
public final class RecoveryException extends IOException {
    public enum Reason {
        NO_STARTING_POINT,
        /** The base is unreadable, or does not belong to the WAL; or the database and the WAL do not belong together. */
        MISMATCH,
        REVISION_OUT_OF_REACH,
        TOO_LARGE,
        /** A file could not be read or written, or the process ended unexpectedly. */
        FAILED
    }

    private final Reason reason;
    private final Damage[] damage;

    public RecoveryException(Reason reason, String message, List<Damage> damage) {
        super(message);
        this.reason = reason;
        this.damage = damage.toArray(Damage[]::new);
    }

    public RecoveryException(Reason reason, String message) {
        this(reason, message, List.of());
    }

    public Reason reason() {
        return reason;
    }

    /** The damage that was found until then. */
    public List<Damage> damage() {
        return List.of(damage);
    }
}
