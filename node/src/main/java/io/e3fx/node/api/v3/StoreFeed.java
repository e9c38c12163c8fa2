package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.Call;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Wakes the readers that wait for changes of the store: calls with each revision, watchers when their keys have changed. Each
 * reads on from where it is, so no change is kept here for it. Passes tokens on to {@link AuthTokens}. Thread-safe.
 */
public final class StoreFeed implements StateListener {
    /** So many may watch at once: each holds some hundred bytes. */
    static final int MAX_WATCHERS = 100_000;

    private final Readiness store;
    private final AuthTokens tokens = new AuthTokens();
    private final EventReader reader = new EventReader();
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();

    /** Guarded by itself. */
    private final KeyIndex<Watcher> watchers = new KeyIndex<>();

    /** Written by the apply thread alone. */
    private volatile long revision;

    /**
     * Creates it without a store.
     *
     * @param patience how long a request waits for the cluster's data to have one at most
     */
    public StoreFeed(Duration patience) {
        this.store = new Readiness(patience);
    }

    /** Whether the cluster's data has a store for this API: from {@link DataFormat#TWO} on. */
    Readiness store() {
        return store;
    }

    /** The tokens that the log has told of. */
    AuthTokens tokens() {
        return tokens;
    }

    /** Reads the events of all watchers. */
    EventReader reader() {
        return reader;
    }

    /** From now on the call is woken with each new revision, until {@link #leave}. */
    void join(Call call) {
        calls.add(call);
    }

    void leave(Call call) {
        calls.remove(call);
    }

    /**
     * From now on the watcher hears when its keys have changed, until {@link #leave(Watcher)}.
     *
     * @return the newest revision of which it does not hear
     */
    long join(Watcher watcher) {
        synchronized (watchers) {
            watchers.add(watcher.keys(), watcher);
            return revision;
        }
    }

    void leave(Watcher watcher) {
        synchronized (watchers) {
            watchers.remove(watcher.keys(), watcher);
        }
    }

    /** Whether no further watcher may join. */
    boolean isFull() {
        synchronized (watchers) {
            return watchers.size() >= MAX_WATCHERS;
        }
    }

    /** The watchers have heard of all changes up to this revision. */
    long revision() {
        return revision;
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        tokens.add(changes.logins(), applied.raftIndex());
        Keyspace keyspace = applied.state().v3().keyspace();
        look(applied, woken -> {
            for (KeyValue change : keyspace.changes(revision + 1)) {
                watchers.forEach(change.key(), watcher -> tell(watcher, change.modRevision(), woken));
            }
        });
    }

    /** What has changed may be compacted already, so each watcher looks for itself. */
    @Override
    public void replaced(Applied applied) {
        look(applied, woken -> {
            long first = revision + 1;
            watchers.forEach(watcher -> tell(watcher, Math.max(first, watcher.next()), woken));
        });
    }

    private static void tell(Watcher watcher, long changedAt, List<Watcher> woken) {
        if (watcher.changed(changedAt)) {
            woken.add(watcher);
        }
    }

    private void look(Applied applied, Consumer<List<Watcher>> teller) {
        if (!store.isReady() && applied.state().format() != DataFormat.ONE) {
            store.ready();
        }
        if (!applied.state().v3Auth().isEnabled()) {
            tokens.clear();
        }
        long now = applied.state().v3().revision();
        if (now == revision) {
            return;
        }
        List<Watcher> woken = new ArrayList<>();
        synchronized (watchers) {
            teller.accept(woken);
            revision = now;
        }
        woken.forEach(Watcher::wakeUp);
        calls.forEach(Call::wakeUp);
    }
}
