package io.e3fx.keyspace.task;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.text.Sizes;
import java.util.Optional;
import java.util.OptionalLong;

/** The reason why a task did not change a key, or cannot confirm that it did. Immutable. */
public sealed interface TaskFailure {

    Key key();

    /**
     * The write was rejected, had a conflict or has an unknown outcome.
     *
     * <p>A task may read the key before writing it. If that read fails, the outcome is a rejection. If it finds that
     * the key has changed, the outcome is a conflict.
     *
     * @param wanted the state that the write would have stored; absent for a delete, or if no write was built
     */
    record Unsuccessful(Key key, WriteOutcome outcome, Optional<Stored> wanted) implements TaskFailure {
        public Unsuccessful {
            if (outcome instanceof WriteOutcome.Applied) {
                throw new IllegalArgumentException("not a failure");
            }
        }
    }

    /** The key was added to a deleted or moved directory after the preview, and so it stays. */
    record Added(Key key) implements TaskFailure {}

    /** The key stays at the source of a move, because its row in the preview was not selected. */
    record NotSelected(Key key) implements TaskFailure {}

    /**
     * The task stopped, because its log on disk could not be written or read.
     *
     * @param details the folder and, if there is one, the system's message
     */
    record LogFailed(Key key, Cause cause, String details) implements TaskFailure {
        public enum Cause {
            NO_SPACE,
            TOO_LARGE,
            OTHER
        }
    }

    /** The task did not start, because a list that it would replace, or this key of it, was changed after the preview. */
    record ListChanged(Key key) implements TaskFailure {}

    /** The cluster does not have the history in which the interrupted task ran. */
    record OtherHistory(Key key) implements TaskFailure {}

    /**
     * The task stopped before this key, because further writes could raise NOSPACE.
     *
     * @param quotaBytes absent if the member does not reveal its quota, so that etcd's default was assumed
     */
    record NearQuota(Key key, long databaseBytes, OptionalLong quotaBytes) implements TaskFailure {
        public String describe(Messages texts) {
            return texts.get(
                    quotaBytes.isPresent() ? "size.nearQuota" : "size.nearDefaultQuota",
                    Sizes.text(databaseBytes),
                    Sizes.text(quotaBytes.orElse(QuotaGuard.DEFAULT_QUOTA_BYTES)));
        }
    }

    /** A key or directory with that name already exists. */
    record Exists(Key key) implements TaskFailure {}

    /**
     * The plan excludes the key.
     *
     * @param cause the key itself, or the ancestor that blocks it
     */
    record Blocked(Key key, Reason reason, Key cause) implements TaskFailure {
        public enum Reason {
            /** v2: a key exists where a directory is needed. */
            KEY,
            /** v2: the key's path is taken by an existing directory, or by a directory that the plan needs. */
            DIRECTORY,
            /** The key's name is not valid in v2, which would store the key under a different name. */
            NAME,
            /** The value is not valid UTF-8, so it could not be read back through v2. */
            BINARY,
            /** Another key of the plan has the same destination. */
            DUPLICATE,
            /** The user may not read the destination key. */
            UNREADABLE,
            /** The key exists at the destination, but it is unknown whether it exists at the source. */
            UNKNOWN_AT_SOURCE,
            /** A replacement leaves the value as it is. The preview says why. */
            OMITTED
        }
    }

    /** The directory looks empty in a listing, but still contains hidden keys. */
    record HiddenKeysRemain(Key key) implements TaskFailure {}

    /** The key expired before it was processed. */
    record Expired(Key key) implements TaskFailure {}

    /** The key has a lease whose TTL could not be read. */
    record UnknownTtl(Key key) implements TaskFailure {}

    /** The key has no TTL to extend. */
    record Permanent(Key key) implements TaskFailure {}

    /** The value has non-UTF-8 bytes that the API did not return, so writing it back would corrupt it. */
    record LostBytes(Key key) implements TaskFailure {}

    /** The change cannot be undone. */
    record Impossible(Key key, UndoRejection rejection) implements TaskFailure {}

    static TaskFailure conflict(Key key, Optional<Stored> wanted, Optional<Stored> current) {
        return new Unsuccessful(key, new WriteOutcome.Conflict(key, current), wanted);
    }

    /** Creates a conflict failure for a key that no longer exists. */
    static TaskFailure gone(Key key) {
        return conflict(key, Optional.empty(), Optional.empty());
    }

    static TaskFailure rejected(Key key, EtcdException failure) {
        return new Unsuccessful(key, new WriteOutcome.Rejected(failure), Optional.empty());
    }

    /** Returns how the key is counted, unless its outcome {@linkplain #isUnknown is unknown}. */
    default LeftKeys.Reason leftAs() {
        return switch (this) {
            case Unsuccessful(var _, WriteOutcome.Conflict conflict, var _) ->
                conflict.current().isPresent() ? LeftKeys.Reason.KEPT : LeftKeys.Reason.SKIPPED;
            case Added _, NotSelected _, Exists _, ListChanged _ -> LeftKeys.Reason.KEPT;
            case Blocked _, HiddenKeysRemain _, Expired _, Permanent _ -> LeftKeys.Reason.SKIPPED;
            case Impossible(var _, UndoRejection rejection) ->
                rejection == UndoRejection.EXPIRED ? LeftKeys.Reason.SKIPPED : LeftKeys.Reason.FAILED;
            case Unsuccessful _, LogFailed _, OtherHistory _, NearQuota _, UnknownTtl _, LostBytes _ ->
                LeftKeys.Reason.FAILED;
        };
    }

    /** Whether the write was sent and may have been applied. */
    default boolean isUnknown() {
        return this instanceof Unsuccessful(var _, WriteOutcome.Unknown _, var _);
    }

    /** Whether the key was modified or deleted after it was read. */
    default boolean isConflict() {
        return this instanceof Unsuccessful(var _, WriteOutcome.Conflict _, var _);
    }

    /**
     * Whether the remaining keys would fail too, for example because the cluster is unreachable or its ID has changed.
     */
    default boolean isFatal() {
        if (this instanceof LogFailed || this instanceof OtherHistory || this instanceof NearQuota) {
            return true;
        }
        return this instanceof Unsuccessful(var _, WriteOutcome.Rejected(var failure), var _)
                && (failure.is(EtcdException.Reason.READ_ONLY) || !(failure instanceof RejectedException));
    }
}
