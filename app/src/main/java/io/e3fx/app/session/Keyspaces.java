package io.e3fx.app.session;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RequestLog;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Endpoint;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Manages the v2 and v3 keyspaces of one cluster: creates their sessions, detects which APIs the cluster serves, and
 * counts the keys of the keyspace that is not open. The displayed session polls the members, and it shares the
 * results with the other session. Thread-safe.
 */
public final class Keyspaces implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int NOT_FOUND = 404;

    private final Consumer<? super KeyCounts> sink;
    private final InstantSource clock;
    private final Map<ApiVersion, Opened> opened = new ConcurrentHashMap<>();
    private final Map<ApiVersion, Thread> counters = new EnumMap<>(ApiVersion.class);
    private final Set<ApiVersion> disabled = ConcurrentHashMap.newKeySet();
    private final PasswordGuard.Sightings seen = new PasswordGuard.Sightings();
    private volatile ApiVersion shown = ApiVersion.V3;
    private KeyCounts counts = KeyCounts.NONE;
    private boolean isClosed;
    private volatile boolean isHidden;
    private volatile boolean alwaysPollsV3;

    /**
     * Creates an instance without connecting.
     *
     * @param sink receives the counts when they change, on any thread; must not block
     */
    public Keyspaces(Consumer<? super KeyCounts> sink, InstantSource clock) {
        this.sink = sink;
        this.clock = clock;
    }

    /**
     * Returns an opener for the connection's keyspace. Each session that it opens replaces the previous session of the
     * same API. The caller must close the sessions.
     */
    public KeyspaceSession.Opener opener(ConnectionSettings access) {
        return (feed, members, requests) -> {
            Opened keyspace = new Opened(access, feed, members, requests);
            add(access.api(), keyspace);
            return keyspace.session;
        };
    }

    /** Records which API's keyspace is displayed. That keyspace's session polls the members. */
    public void show(ApiVersion api) {
        shown = api;
        opened.forEach((each, keyspace) -> keyspace.session.setPolling(polls(each)));
    }

    /** Sets whether the v3 session also polls while the v2 keyspace is displayed. */
    public void setAlwaysPollsV3(boolean shouldPoll) {
        alwaysPollsV3 = shouldPoll;
        show(shown);
    }

    private boolean polls(ApiVersion api) {
        return api == shown || (api == ApiVersion.V3 && alwaysPollsV3);
    }

    /** Pauses or resumes the health checks and metrics reads of the open sessions. */
    public void setProbing(boolean isProbing) {
        opened.values().forEach(keyspace -> keyspace.session.setProbing(isProbing));
    }

    /** Repeats the health checks of each session at its next poll. */
    public void checkHealthAgain() {
        opened.values().forEach(keyspace -> keyspace.session.checkHealthAgain());
    }

    /**
     * Pauses or resumes the periodic key counts when the tab is hidden or shown. The first count runs even in a hidden
     * tab, because it detects whether the cluster serves the API.
     */
    public void setHidden(boolean isNowHidden) {
        isHidden = isNowHidden;
    }

    /** The {@link KeyspaceSession#clusterId} of a keyspace, which need not be open. */
    public Optional<String> clusterId(ApiVersion api) {
        return Optional.ofNullable(opened.get(shown)).flatMap(keyspace -> keyspace.session.clusterId(api));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        stopCounting();
    }

    private synchronized void add(ApiVersion api, Opened keyspace) {
        keyspace.session.setPolling(polls(api));
        if (opened.put(api, keyspace) != null) {
            // The new session replaces an old one and may have different credentials, so stop the key counters that use
            // the old credentials.
            stopCounting();
        }
    }

    private void stopCounting() {
        counters.values().forEach(Thread::interrupt);
        counters.clear();
    }

    /**
     * Starts counting a keyspace's keys, unless the keyspace is open, is already being counted, or has its API
     * disabled.
     */
    private synchronized void startCounting(ApiVersion api, Opened trigger) {
        Thread running = counters.get(api);
        if (!isClosed
                && !opened.containsKey(api)
                && !disabled.contains(api)
                && (running == null || !running.isAlive())) {
            ConnectionSettings access = trigger.session.access();
            Runnable counting = () -> Defects.supervise(access.scheduler(), () -> count(access.with(api)), _ -> {});
            counters.put(api, access.scheduler().start("key-count-" + api, counting));
        }
    }

    /**
     * Counts a keyspace's keys periodically until that keyspace is opened. Stops early if its API has never responded
     * or rejects the user. In that case, counting starts again after the next reconnect.
     */
    private void count(ConnectionSettings access) {
        ApiVersion api = access.api();
        RequestLog log = new RequestLog(LoggedRequest.Origin.POLL, clock, this::log);
        try (ClusterClient client =
                Clients.open(access, access.options(access.newIdentity(seen)).withListener(log))) {
            KeyCounter counter = new KeyCounter(client, access.start(), clock);
            useEndpoints(client);
            // Only a response proves that the cluster serves this API. A failure after this one is an outage.
            var _ = client.newestIndex(access.start().range());
            update(api, counter);
            while (!opened.containsKey(api)) {
                access.scheduler().sleep(TICK);
                if (!isHidden) {
                    useEndpoints(client);
                    update(api, counter);
                }
            }
        } catch (RejectedException _) {
            report(api, Optional.empty());
        } catch (UnexpectedReplyException e) {
            if (e.httpStatus() == NOT_FOUND) {
                disabled.add(api);
                change(all -> all.without(api));
            }
        } catch (EtcdException _) {
            // Do not mark the API as disabled, because only a 404 proves that. This failure may be due to a gRPC-only
            // port or an outage.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void update(ApiVersion api, KeyCounter counter) throws EtcdException, InterruptedException {
        try {
            List<Long> raftIndexes = Optional.ofNullable(opened.get(shown))
                    .map(keyspace -> keyspace.session.raftIndexes())
                    .orElse(List.of());
            report(api, counter.update(raftIndexes));
        } catch (UnavailableException _) {
            // Keep the last count. The page reports the outage.
            served(api);
        }
    }

    private void useEndpoints(ClusterClient client) {
        Optional.ofNullable(opened.get(shown)).ifPresent(keyspace -> client.useEndpoints(keyspace.session.endpoints()));
    }

    private void log(LoggedRequest request) {
        Optional.ofNullable(opened.get(shown)).ifPresent(keyspace -> keyspace.requests.accept(request));
    }

    private void served(ApiVersion api) {
        change(all -> all.with(api, all.of(api)));
    }

    private void report(ApiVersion api, Optional<KeyCount> count) {
        change(all -> all.with(api, count));
    }

    /** Updates the counts, ignoring updates from a counter thread that has been stopped. */
    private synchronized void change(UnaryOperator<KeyCounts> change) {
        KeyCounts next = change.apply(counts);
        if (!next.equals(counts) && !Thread.currentThread().isInterrupted()) {
            counts = next;
            sink.accept(next);
        }
    }

    /** The session of an open keyspace, and whether its watch is live. */
    private final class Opened {

        private final Session session;
        private final Consumer<? super LoggedRequest> requests;
        private volatile boolean isLive;

        Opened(
                ConnectionSettings access,
                Consumer<? super WatchUpdate> feed,
                Consumer<? super MemberPoll> members,
                Consumer<? super LoggedRequest> requests) {
            this.requests = requests;
            Consumer<WatchUpdate> observed = update -> {
                feed.accept(update);
                observe(update);
            };
            this.session = new Session(access, observed, members, requests, this::share, seen);
        }

        private void observe(WatchUpdate update) {
            ApiVersion api = session.access().api();
            switch (update) {
                case WatchUpdate.Changed _, WatchUpdate.Reload _, WatchUpdate.CatchingUp _ -> {}
                case WatchUpdate.Narrowed _ when isLive -> {}
                case WatchUpdate.Live _, WatchUpdate.Narrowed _ -> {
                    isLive = true;
                    disabled.remove(api);
                    served(api);
                    startCounting(api.other(), this);
                }
                case WatchUpdate.Stale stale -> {
                    isLive = false;
                    if (stale.failure() instanceof RejectedException) {
                        // Try the other API (v2 or v3). It has separate users, and may accept these credentials.
                        report(api, Optional.empty());
                        startCounting(api.other(), this);
                    }
                }
            }
        }

        /**
         * Passes the member states on to the other API's session. Does so only while this session's watch is live,
         * because a session that is denied access wrongly sees all members as down.
         */
        private void share(Map<Endpoint, ObservedState> observedStates) {
            Opened other = opened.get(session.access().api().other());
            if (other != null && isLive) {
                other.session.use(observedStates);
            }
        }
    }
}
