package io.e3fx.app.session.changes;

import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.TreePath;
import java.util.function.Function;

/**
 * Describes a write for the log, before it is sent.
 *
 * @param subject what is attempted, for a result that names nothing; never a value or a password
 * @param result interprets what the write returns; called on the thread that has written
 */
public record ChangeIntent<T>(ChangeKind kind, String subject, Function<T, ChangeResult> result) {

    /** Describes a write of one key. */
    public static ChangeIntent<WriteOutcome> ofKey(ChangeKind kind, TreePath key) {
        return new ChangeIntent<>(kind, key.toString(), ChangeResult::of);
    }

    /** Returns the same intent for a write that wraps its result. */
    public <U> ChangeIntent<U> from(Function<U, T> unwrap) {
        return new ChangeIntent<>(kind, subject, unwrap.andThen(result));
    }
}
