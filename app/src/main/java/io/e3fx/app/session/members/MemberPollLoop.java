package io.e3fx.app.session.members;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.members.GuestLocator;
import io.e3fx.client.members.KnownMembers;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.members.PeerConnections;
import io.e3fx.client.members.TwinCheck;
import io.e3fx.client.transport.Endpoint;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Polls the member list and each member's role and indexes. Runs on its own thread and queries the members
 * concurrently.
 */
public final class MemberPollLoop implements Runnable {

    private final ConnectionSettings access;
    private final StandIns standIns;
    private final WatchLoop watch;
    private final PollPace pace;
    private final ExecutorService executor;
    private final Consumer<? super MemberPoll> sink;
    private final Consumer<? super Map<Endpoint, ObservedState>> stateListener;
    private final MemberPoller poller;
    private final MemberObserver observer;
    private final Lock observing = new ReentrantLock();
    private boolean isPaused;

    /** Guarded by {@link #observing}. */
    private boolean isFirstSearch;

    /** The status with which each address has last served a read. */
    private final Map<Endpoint, Position> readAt = new ConcurrentHashMap<>();

    private record Position(String memberId, OptionalLong raftTerm, OptionalLong raftIndex, OptionalLong etcdIndex) {}

    /** Whether the credentials were rejected during the current poll. */
    private volatile boolean isDenied;

    /**
     * Creates the poller.
     *
     * @param watch the watch on the keys; if the credentials are rejected, the poller reopens the watch, which then
     *     fails too and reports the error
     * @param sink receives the state of the members
     * @param stateListener receives the usable endpoints and their members' states; configured endpoints come first
     */
    public MemberPollLoop(
            ClusterClient client,
            ConnectionSettings access,
            StandIns standIns,
            WatchLoop watch,
            ClusterClient anyClusterClient,
            PeerConnections.Metrics metrics,
            ExecutorService executor,
            Consumer<? super MemberPoll> sink,
            Consumer<? super Map<Endpoint, ObservedState>> stateListener) {

        this.access = access;
        this.standIns = standIns;
        this.watch = watch;
        this.pace = watch.pace();
        this.stateListener = stateListener;
        this.executor = executor;
        this.sink = sink;
        this.poller = new MemberPoller(client, access.scheduler());
        this.observer = new MemberObserver(poller, access.enteredAddresses(), TwinCheck.of(anyClusterClient), metrics);
        KnownMembers remembered = access.members().map(MemberAddresses::known).orElse(KnownMembers.NONE);
        anyClusterClient
                .guest()
                .ifPresent(guest -> observer.useGuests(
                        new GuestLocator(guest, remembered, access.enteredAddresses(), access.scheduler())));
        isFirstSearch = standIns.hasCandidates();
        if (isFirstSearch) {
            watch.setSearch(WatchLoop.StandInSearch.RUNNING);
        }
    }

    @Override
    public void run() {
        try {

            ObservedCluster view = ObservedCluster.NOTHING;
            while (!Thread.currentThread().isInterrupted()) {
                awaitResumed();
                long startNanos = access.scheduler().nanoTime();
                Instant startedAt = access.scheduler().instant();
                boolean wasDenied = isDenied;
                // Skip polling if the credentials were rejected and no member is known. Polling resumes when the user
                // reconnects.
                if (!isLoginPaused() || !view.members().isEmpty()) {
                    view = poll(false);
                }
                if (isDenied && !wasDenied) {
                    watch.closeStream();
                }
                watch.polled(view.etcdIndex().orElse(0));
                sink.accept(new MemberPoll(view, startedAt, access.scheduler().instant()));
                pace.awaitNext(view, access.scheduler().since(startNanos));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException _) {
            // The session was closed in the middle of a round.
        }
    }

    private boolean isLoginPaused() {
        return isDenied && watch.isSuspended();
    }

    /** Pauses after the current round, or resumes. May be called by any thread. */
    public synchronized void setPaused(boolean shouldPause) {
        isPaused = shouldPause;
        notifyAll();
    }

    private synchronized void awaitResumed() throws InterruptedException {
        while (isPaused) {
            wait();
        }
    }

    /** Polls on the calling thread, without any cached state. */
    ObservedCluster pollNow() throws InterruptedException {
        ObservedCluster view = poll(true);
        if (view.members().stream()
                .noneMatch(member -> member.observedState() == ObservedState.UNREACHABLE
                        && !member.route().report().isRunning())) {
            return view;
        }
        // A member is unreachable from here, so find out whether the leader is still connected to it. That takes a
        // second poll, because an e3fx leader reveals a connection only through rising heartbeat counters.
        access.scheduler().sleep(PeerConnections.MIN_INTERVAL);
        return poll(false);
    }

    private ObservedCluster poll(boolean forgetsPeers) throws InterruptedException {
        observing.lockInterruptibly();
        try {
            if (forgetsPeers) {
                observer.forgetPeers();
            }
            observer.setLoginPaused(isLoginPaused());
            isDenied = false;
            ObservedCluster view = observe();
            boolean hasStandIns = standIns.afterPoll(view.unlessAnonymous());
            if (isFirstSearch) {
                isFirstSearch = false;
                watch.setSearch(hasStandIns ? WatchLoop.StandInSearch.FOUND : WatchLoop.StandInSearch.OVER);
            }
            if (hasStandIns) {
                view = observe();
                watch.retryNow();
            }
            if (view.failure().filter(EtcdException::needsLogin).isPresent()) {
                isDenied = true;
            }
            return view;
        } finally {
            observing.unlock();
        }
    }

    private ObservedCluster observe() throws InterruptedException {
        observer.useAddresses(standIns.addresses());
        return observer.poll(executor, this::withIndexes, stateListener);
    }

    /**
     * Reads the member's revision and Raft index, and adds them to its status response. If this read fails, returns the
     * response unchanged, so that the member still counts as up.
     *
     * <p>A v3 status has these indexes, so there the read only tests the login. Only a Raft entry can revoke that.
     */
    private Response withIndexes(Response response) throws InterruptedException {
        if (watch.isSuspended()) {
            return response;
        }
        Reply<?> status = response.stats();
        Position position =
                new Position(response.memberId(), status.raftTerm(), status.raftIndex(), status.etcdIndex());
        if (status.raftIndex().isPresent() && position.equals(readAt.get(status.endpoint()))) {
            return response;
        }
        try {
            Response indexed = poller.withIndexes(
                    status.endpoint(), response, access.start().range());
            readAt.put(status.endpoint(), position);
            return indexed;
        } catch (EtcdException failure) {
            if (failure.mayNeedLogin()) {
                isDenied = true;
            }
            return response;
        }
    }
}
