package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.rpc.Call;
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
 * Wakes calls and watchers when the v3 store changes. A registered call is woken on every revision, and a watcher only
 * when its keys change. The feed buffers no events, because they can be read from the store.
 *
 * <p>Also forwards logins to {@link AuthTokens}. Thread-safe.
 */
public final class StoreFeed implements StateListener {
    /** The watcher limit, which bounds memory use. Each watcher takes a few hundred bytes. */
    static final int MAX_WATCHERS = 100_000;

    private final Readiness storeReadiness;
    private final AuthTokens tokens = new AuthTokens();
    private final EventReader reader = new EventReader();
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();

    /** The watchers by key range. Guarded by {@code synchronized (watchers)}. */
    private final KeyIndex<Watcher> watchers = new KeyIndex<>();

    /** The revision up to which watchers have been notified. Written only by the apply thread. */
    private volatile long revision;

    /**
     * Creates a feed whose store is not ready yet.
     *
     * @param timeout the maximum time that a request waits for the v3 store to become available
     */
    public StoreFeed(Duration timeout) {
        this.storeReadiness = new Readiness(timeout);
    }

    /**
     * Returns the {@code Readiness} on which requests wait until the v3 store is available. The store is available once
     * the cluster uses {@link DataFormat#TWO} or later.
     */
    public Readiness storeReadiness() {
        return storeReadiness;
    }

    AuthTokens tokens() {
        return tokens;
    }

    /** Returns the reader that all watchers share. */
    EventReader reader() {
        return reader;
    }

    /** Registers the call to be woken on every new revision, until {@link #unregister}. */
    void register(Call call) {
        calls.add(call);
    }

    void unregister(Call call) {
        calls.remove(call);
    }

    /**
     * Registers the watcher to be notified of changes to its keys, until {@link #unregister(Watcher)}.
     *
     * @return the current revision; notifications start after it
     */
    long register(Watcher watcher) {
        synchronized (watchers) {
            watchers.add(watcher.keys(), watcher);
            return revision;
        }
    }

    void unregister(Watcher watcher) {
        synchronized (watchers) {
            watchers.remove(watcher.keys(), watcher);
        }
    }

    /** Returns whether the watcher limit has been reached. */
    boolean isFull() {
        return watchers() >= MAX_WATCHERS;
    }

    public int watchers() {
        synchronized (watchers) {
            return watchers.size();
        }
    }

    /** Returns the revision up to which watchers have been notified of all changes. */
    long revision() {
        return revision;
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        tokens.add(changes.logins(), applied.raftIndex());
        Keyspace keyspace = applied.state().v3().keyspace();
        advance(applied, woken -> {
            for (KeyValue change : keyspace.changes(revision + 1)) {
                watchers.forEach(change.key(), watcher -> notifyWatcher(watcher, change.modRevision(), woken));
            }
        });
    }

    /**
     * Notifies all watchers after the whole state was replaced, for example by a snapshot. The affected watchers cannot
     * be singled out, because the revisions between the old and the new state may already be compacted.
     */
    @Override
    public void replaced(Applied applied) {
        advance(applied, woken -> {
            long first = revision + 1;
            watchers.forEach(watcher -> notifyWatcher(watcher, Math.max(first, watcher.nextRevision()), woken));
        });
    }

    private static void notifyWatcher(Watcher watcher, long changedAt, List<Watcher> woken) {
        if (watcher.markChanged(changedAt)) {
            woken.add(watcher);
        }
    }

    private void advance(Applied applied, Consumer<List<Watcher>> notifier) {
        if (!storeReadiness.isReady() && applied.state().format() != DataFormat.ONE) {
            storeReadiness.ready();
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
            notifier.accept(woken);
            revision = now;
        }
        woken.forEach(Watcher::wakeUp);
        calls.forEach(Call::wakeUp);
    }
}
