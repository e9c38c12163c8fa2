package io.e3fx.app.session;

import io.e3fx.app.session.MemberView.Standing;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.WatchStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches a directory with all below it and never gives up: waits for a member with a majority behind it, and goes on there
 * where the last watch ended. A gap that the members no longer remember becomes {@link WatchUpdate.Reload}. Runs on one thread of
 * its own; {@link #restart()}, {@link #follow} and {@link #close()} are for any.
 */
final class WatchLoop implements Runnable, AutoCloseable {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

    private final ClusterClient client;
    private final Key directory;
    private final Consumer<? super WatchUpdate> sink;
    private final InstantSource clock;
    private volatile @Nullable WatchStream current;
    private volatile Optional<Problem> reasonToLeave = Optional.empty();
    private volatile boolean isLeaderless;
    private volatile boolean closed;
    private long nextIndex;
    private boolean isLive;

    WatchLoop(ClusterClient client, Key directory, Consumer<? super WatchUpdate> sink, InstantSource clock) {
        this.client = client;
        this.directory = directory;
        this.sink = sink;
        this.clock = clock;
    }

    @Override
    public void run() {
        Duration pause = FIRST_PAUSE;
        Optional<Class<?>> told = Optional.empty();
        try {
            while (!closed) {
                isLive = false;
                Problem problem = watchOnce();
                if (closed) {
                    return;
                }
                pause = isLive ? FIRST_PAUSE : longer(pause);
                Optional<Class<?>> kind = Optional.of(problem.getClass());
                if (isLive || !told.equals(kind)) {
                    sink.accept(new WatchUpdate.Stale(problem, clock.instant()));
                    told = kind;
                }
                Thread.sleep(pause);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Drops the connection and takes up the watch again, perhaps at another member. */
    void restart() {
        WatchStream stream = current;
        if (stream != null) {
            stream.close();
        }
    }

    /**
     * Leaves the member that is watched when it is out of touch with the leader: what it tells is old.
     *
     * @param standings of the members at the addresses that may be asked
     */
    void follow(Map<Endpoint, Standing> standings) {
        isLeaderless = standings.containsValue(Standing.LEADERLESS);
        WatchStream stream = current;
        if (stream == null) {
            return;
        }
        Endpoint endpoint = stream.start().endpoint();
        Standing standing = standings.getOrDefault(endpoint, Standing.FOLLOWER);
        if (!standing.isInTouch()) {
            String details = endpoint + ": " + standing;
            reasonToLeave = Optional.of(
                    standing == Standing.LEADERLESS ? new Problem.NoQuorum(details) : new Problem.Unreachable(details));
            stream.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        restart();
    }

    private Problem watchOnce() throws InterruptedException {
        try {
            return watch(client.via(client.confirm().endpoint()));
        } catch (EtcdException failure) {
            // Without a quorum, etcd may let a linearizable read time out instead of rejecting it.
            Problem problem = Problem.of(failure);
            return isLeaderless && problem instanceof Problem.Unreachable
                    ? new Problem.NoQuorum(problem.details())
                    : problem;
        } finally {
            current = null;
        }
    }

    /** Goes on where the last watch ended; what is no longer remembered since then is read anew. */
    private Problem watch(ClusterClient member) throws EtcdException, InterruptedException {
        try {
            return read(member.follow(directory, nextIndex));
        } catch (RefusedException refused) {
            if (nextIndex == 0 || !refused.error().is(ErrorCode.EVENT_INDEX_CLEARED)) {
                throw refused;
            }
            nextIndex = 0;
            return read(member.follow(directory, nextIndex));
        }
    }

    private Problem read(WatchStream opened) throws EtcdException, InterruptedException {
        try (WatchStream stream = opened) {
            reasonToLeave = Optional.empty();
            current = stream;
            long began = stream.start().etcdIndex().orElse(0);
            if (nextIndex == 0) {
                sink.accept(new WatchUpdate.Reload(began));
            }
            stream.missed().forEach(this::tell);
            nextIndex = began + 1;
            isLive = true;
            sink.accept(new WatchUpdate.Live(stream.start().endpoint(), began));
            for (Optional<Event> event = stream.next(); event.isPresent(); event = stream.next()) {
                tell(event.get());
            }
            return reasonToLeave.orElseGet(
                    () -> new Problem.Unreachable(stream.start().endpoint() + ": the watch was ended"));
        }
    }

    private void tell(Event event) {
        nextIndex = event.node().modifiedIndex() + 1;
        sink.accept(new WatchUpdate.Changed(event));
    }

    private static Duration longer(Duration pause) {
        Duration doubled = pause.multipliedBy(2);
        return doubled.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : doubled;
    }
}
