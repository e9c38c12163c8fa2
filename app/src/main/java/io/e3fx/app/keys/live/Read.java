package io.e3fx.app.keys.live;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * What to read, and how to show it. {@link Reads} may run it more than once.
 *
 * @param scope the read covers this path and everything below it. For only a key, pass it {@linkplain TreePath#asOwnKey as
 *     its own key}
 */
public record Read<T>(TreePath scope, Call<T> call, Consumer<Response<T>> show, Consumer<Failure> failed) {

    /** Sends the requests. Blocks. */
    public interface Call<T> {
        Result<T> read(KeyAccess keys, Progress progress) throws EtcdException, InterruptedException;
    }

    /** A {@link Call} that has no progress to report. */
    public interface SimpleCall<T> {
        T read(KeyAccess keys) throws EtcdException, InterruptedException;
    }

    /** Shows a part of a long read. Thread-safe. */
    public interface Progress {
        /** Passes the changes since the read began to {@code show} on the FX thread, unless the read was cancelled. */
        void report(Consumer<List<Event>> show);
    }

    /**
     * What a call has read.
     *
     * @param revision the oldest revision at which a part was read; 0 if it is unknown
     */
    public record Result<T>(T value, long revision) {}

    /**
     * What to show: the value, and then the later changes.
     *
     * @param later the changes in the scope that the value lacks, oldest first
     * @param isBehind whether it may lack further changes, as when its member lags
     */
    public record Response<T>(T value, long revision, List<Event> later, boolean isBehind) {}

    /**
     * Why there is nothing to show.
     *
     * @param later the changes in the scope since the read began
     * @param lacksChanges whether there were more than those
     */
    public record Failure(EtcdException cause, List<Event> later, boolean lacksChanges, Duration took) {}

    public static Read<Lookup> ofLookup(
            TreePath scope, SimpleCall<Lookup> call, Consumer<Response<Lookup>> show, Consumer<Failure> failed) {
        Call<Lookup> withRevision = (keys, _) -> {
            Lookup found = call.read(keys);
            return new Result<>(found, found.revision());
        };
        return new Read<>(scope, withRevision, show, failed);
    }

    /** A read of values that the reader stores by mod revision, so that it needs no events. */
    public static <T> Read<T> ofVersions(SimpleCall<T> call, Consumer<T> show, Runnable failed) {
        return new Read<>(
                TreePath.ROOT,
                (keys, _) -> new Result<>(call.read(keys), 0),
                response -> show.accept(response.value()),
                _ -> failed.run());
    }
}
