package io.e3fx.app.keys.live;

import io.e3fx.app.keys.live.Read.Failure;
import io.e3fx.app.keys.live.Read.Response;
import io.e3fx.app.keys.live.Read.Result;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.util.Subscription;

/**
 * The reads of one reader, at most one for each scope. A read starts over if the watch skips changes or the tab changes its
 * source. A response that is behind is shown, and then read again until it is not. Confined to the FX thread.
 */
public final class Reads {
    /** The shortest pause before a read is repeated because its member lags. */
    private static final Duration MIN_RETRY_PAUSE = Duration.ofSeconds(1);

    /** A read that is not repeated can take minutes. */
    private static final int MAX_CHANGES_OF_SINGLE_READ = 5_000;

    /** Which keys are read, and how often. */
    public enum Kind {
        /** The keys that the tab shows, which may be those of a past revision or of one member. */
        SHOWN,
        /** Like {@link #SHOWN}, for a read that is too costly to repeat unasked. Its reader must heed a gap. */
        SHOWN_ONCE,
        /** The cluster's current keys, whatever the tab shows. */
        CURRENT
    }

    /** What the readers of one tab share. */
    static final class Tab {
        final Background background;
        final KeySource current;
        final EventOrder order = new EventOrder();
        private final Set<Reads> busy = new LinkedHashSet<>();
        KeySource source;
        private boolean isReloading;

        Tab(KeySource current, Background background) {
            this.background = background;
            this.current = current;
            source = current;
        }

        /** Starts the reads in flight over, but only after {@code reload} had the chance to replace or cancel them. */
        void startOver(Follower.Cause cause, Runnable reload) {
            busy.forEach(reads -> reads.interrupt(cause));
            isReloading = true;
            try {
                reload.run();
            } finally {
                isReloading = false;
                List.copyOf(busy).forEach(Reads::startWaiting);
            }
        }
    }

    private final Tab tab;
    private final Kind kind;
    private final int maxInFlight;
    private final SequencedMap<TreePath, Read<?>> waiting = new LinkedHashMap<>();
    private final Map<TreePath, Attempt<?>> running = new HashMap<>();
    /** The attempts that were behind, until the pause before their next one has ended. */
    private final Map<TreePath, Attempt<?>> paused = new HashMap<>();

    Reads(Tab tab, Kind kind, int maxInFlight) {
        this.tab = tab;
        this.kind = kind;
        this.maxInFlight = maxInFlight;
    }

    /** Queues a read, unless one of its scope is queued or in flight. */
    public void add(Read<?> read) {
        if (!has(read.scope())) {
            waiting.putLast(read.scope(), read);
            startWaiting();
        }
    }

    /** Like {@link #add}, at the front of the queue. */
    public void addFirst(Read<?> read) {
        if (!running.containsKey(read.scope())) {
            waiting.putFirst(read.scope(), read);
            startWaiting();
        }
    }

    /** Replaces the read of the same scope. */
    public void restart(Read<?> read) {
        remove(read.scope());
        addFirst(read);
    }

    public boolean has(TreePath scope) {
        return waiting.containsKey(scope) || running.containsKey(scope);
    }

    /** The scopes of the reads that are queued or in flight. */
    public Stream<TreePath> scopes() {
        return Stream.concat(running.keySet().stream(), waiting.keySet().stream());
    }

    public boolean isBusy() {
        return !waiting.isEmpty() || !running.isEmpty();
    }

    /** The changes since the read in flight began; none if there is no such read. */
    public List<Event> changesSoFar(TreePath scope) {
        Attempt<?> attempt = running.get(scope);
        return attempt == null ? List.of() : attempt.later(0);
    }

    /** Whether there were more changes than {@link #changesSoFar} holds. */
    public boolean lacksChanges(TreePath scope) {
        Attempt<?> attempt = running.get(scope);
        return attempt != null && attempt.changes.isBehind(0);
    }

    /** Cancels a read, and also its repetition. */
    public void cancel(TreePath scope) {
        remove(scope);
        startWaiting();
    }

    public void cancelAll() {
        waiting.clear();
        paused.clear();
        List.copyOf(running.keySet()).forEach(this::remove);
        startWaiting();
    }

    private void remove(TreePath scope) {
        waiting.remove(scope);
        paused.remove(scope);
        Attempt<?> attempt = running.remove(scope);
        if (attempt != null) {
            attempt.changes.end();
            attempt.task.unsubscribe();
        }
    }

    /** Puts the reads in flight back in the queue, if their responses would be wrong. */
    private void interrupt(Follower.Cause cause) {
        boolean isAffected = switch (kind) {
            case SHOWN -> cause != Follower.Cause.GAP || !tab.source.isPast();
            case SHOWN_ONCE -> false;
            case CURRENT -> cause == Follower.Cause.GAP;
        };
        if (isAffected) {
            for (Attempt<?> attempt : List.copyOf(running.values())) {
                remove(attempt.read.scope());
                waiting.putFirst(attempt.read.scope(), attempt.read);
            }
        }
    }

    private void startWaiting() {
        while (!tab.isReloading && running.size() < maxInFlight && !waiting.isEmpty()) {
            new Attempt<>(waiting.pollFirstEntry().getValue()).start();
        }
        if (isBusy()) {
            tab.busy.add(this);
        } else {
            tab.busy.remove(this);
        }
    }

    private final class Attempt<T> implements Read.Progress {
        private final Read<T> read;
        private final KeySource source = kind == Kind.CURRENT ? tab.current : tab.source;
        private final EventOrder.Read changes;
        private final long startNanos = tab.background.scheduler().nanoTime();
        private Subscription task = Subscription.EMPTY;

        Attempt(Read<T> read) {
            this.read = read;
            changes = tab.order.begin(
                    read.scope(), kind == Kind.SHOWN_ONCE ? MAX_CHANGES_OF_SINGLE_READ : Integer.MAX_VALUE);
        }

        void start() {
            paused.remove(read.scope());
            running.put(read.scope(), this);
            KeyAccess keys = source.keys();
            task = tab.background.request(() -> read.call().read(keys, this), this::responded, this::failed);
        }

        @Override
        public void report(Consumer<List<Event>> show) {
            tab.background.mailbox().post(() -> {
                if (equals(running.get(read.scope()))) {
                    show.accept(later(0));
                }
            });
        }

        private List<Event> later(long revision) {
            return source.isPast() ? List.of() : changes.after(revision);
        }

        private void responded(Result<T> result) {
            Duration took = end();
            long revision = result.revision();
            boolean isBehind = source instanceof KeySource.Live && changes.isBehind(revision);
            if (isBehind && kind != Kind.SHOWN_ONCE) {
                repeatAfter(Collections.max(List.of(MIN_RETRY_PAUSE, took.multipliedBy(2))));
            }
            read.show().accept(new Response<>(result.value(), revision, later(revision), isBehind));
            startWaiting();
        }

        private void failed(EtcdException failure) {
            Duration took = end();
            read.failed().accept(new Failure(failure, later(0), changes.isBehind(0), took));
            startWaiting();
        }

        private Duration end() {
            running.remove(read.scope());
            changes.end();
            return tab.background.scheduler().since(startNanos);
        }

        private void repeatAfter(Duration pause) {
            paused.put(read.scope(), this);
            tab.background.mailbox().postAfter(pause, () -> {
                if (paused.remove(read.scope(), this)) {
                    add(read);
                }
            });
        }
    }
}
