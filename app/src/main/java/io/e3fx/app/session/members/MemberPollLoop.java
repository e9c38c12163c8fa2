package io.e3fx.app.session.members;

import static java.util.function.Predicate.not;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.MemberLocator.Location;
import io.e3fx.app.session.members.MemberLocator.Round;
import io.e3fx.app.session.members.ObservedMember.ObservedState;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Polls the member list and each member's role and indexes. Runs on its own thread and queries the members
 * concurrently.
 */
public final class MemberPollLoop implements Runnable {

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** The interval once nothing has changed for a while, so that an idle app causes little load. */
    private static final Duration QUIET_PAUSE = Duration.ofSeconds(1);

    private static final int QUIET_ROUNDS = 20;

    /** Limits the discovered endpoints, because each read may try all of them in turn. */
    private static final int MAX_ENDPOINTS = 32;

    private final ClusterClient client;
    private final ConnectionSettings access;
    private final WatchLoop watch;
    private final ExecutorService executor;
    private final Consumer<? super ObservedCluster> sink;
    private final Consumer<? super Map<Endpoint, ObservedState>> found;
    private final MemberPoller poller;
    private final MemberLocator locator;
    private final UnresponsiveMembers silentMembers;
    private List<Member> known = List.of();
    private boolean isPaused;

    /** Whether the credentials were rejected during the current poll. */
    private volatile boolean isDenied;

    /**
     * Creates the poller.
     *
     * @param watch reopened when the credentials stop working, so that it reports the failure
     * @param sink receives the state of the members
     * @param found receives the usable endpoints, configured ones first, with the state of the member at each
     */
    public MemberPollLoop(
            ClusterClient client,
            ConnectionSettings access,
            WatchLoop watch,
            TwinCheck twins,
            PeerConnections.Metrics metrics,
            ExecutorService executor,
            InstantSource clock,
            Consumer<? super ObservedCluster> sink,
            Consumer<? super Map<Endpoint, ObservedState>> found) {
        this.client = client;
        this.access = access;
        this.watch = watch;
        this.found = found;
        this.executor = executor;
        this.sink = sink;
        this.poller = new MemberPoller(client, access.scheduler());
        this.locator = new MemberLocator(access, poller::poll, twins);
        this.silentMembers = new UnresponsiveMembers(metrics, clock);
    }

    @Override
    public void run() {
        try {
            List<?> before = List.of();
            int quietRounds = 0;
            ObservedCluster view = ObservedCluster.NOTHING;
            while (!Thread.currentThread().isInterrupted()) {
                awaitResumed();
                boolean wasDenied = isDenied;
                // Members that require a login are not asked again until the user reconnects.
                if (!wasDenied || !known.isEmpty() || !watch.isSuspended()) {
                    isDenied = false;
                    view = poll();
                }
                if (isDenied && !wasDenied) {
                    watch.closeStream();
                }
                watch.polled(view.etcdIndex().orElse(0));
                sink.accept(view);
                List<?> now = List.of(view.etcdIndex(), observedStates(view));
                quietRounds = now.equals(before) ? quietRounds + 1 : 0;
                before = now;
                access.scheduler().sleep(quietRounds < QUIET_ROUNDS ? PAUSE : QUIET_PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException _) {
            // The session was closed in the middle of a round.
        }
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

    private static List<ObservedState> observedStates(ObservedCluster view) {
        return view.members().stream().map(ObservedMember::observedState).toList();
    }

    private ObservedCluster poll() throws InterruptedException {
        Optional<EtcdException> listFailure = Optional.empty();
        try {
            known = client.members().value();
        } catch (EtcdException failure) {
            listFailure = Optional.of(failure);
            if (failure.needsLogin()) {
                // The state of the members is unknown, so clear the list instead of showing them as down.
                known = List.of();
                isDenied = true;
            }
        }
        Round round = locator.locate(known);
        List<Location> silent = round.locations().stream()
                .filter(location -> location.response().isEmpty())
                .toList();
        List<ObservedMember> members = new ArrayList<>(FanOut.poll(
                executor,
                round.locations().stream().filter(not(silent::contains)).toList(),
                this::responding));
        members.addAll(silentMembers.describe(silent, new ObservedCluster(members, listFailure), round));
        ObservedCluster view = new ObservedCluster(members, listFailure);
        found.accept(observedStates(view, round));
        return view;
    }

    /** Returns the state at each user-entered address, and at each discovered address of a current member. */
    private Map<Endpoint, ObservedState> observedStates(ObservedCluster view, Round round) {
        Map<Endpoint, ObservedState> observedStates = new LinkedHashMap<>();
        Stream.concat(
                        access.endpoints().stream(),
                        round.locations().stream().flatMap(location -> location.address().stream()))
                .distinct()
                .limit(MAX_ENDPOINTS)
                .forEach(address -> observedStates.put(
                        address,
                        round.at(address)
                                .map(response -> observedState(address, response, view))
                                .orElse(ObservedState.DOWN)));
        return observedStates;
    }

    /** Returns the state at an address. Several addresses may reach one member, and that member may be unlisted. */
    private static ObservedState observedState(Endpoint address, Response response, ObservedCluster view) {
        return view.at(address)
                .or(() -> view.members().stream()
                        .filter(member -> member.id().equals(response.memberId()))
                        .findFirst())
                .map(ObservedMember::observedState)
                .orElseGet(() -> observedState(response));
    }

    private ObservedMember responding(Location location) throws InterruptedException {
        Member member = location.member();
        Endpoint address = location.address().orElseThrow();
        Response response = withIndexes(address, location.response().orElseThrow());
        Reply<MemberStats> stats = response.stats();
        return new ObservedMember(
                member.id(),
                name(member),
                Optional.of(address.uri()),
                observedState(response),
                stats.raftTerm(),
                stats.raftIndex(),
                stats.etcdIndex(),
                Optional.of(response.latency()),
                Optional.empty(),
                member.isLearner()
                        || stats.value()
                                .status()
                                .filter(Maintenance.Status::isLearner)
                                .isPresent(),
                stats.value().status(),
                new MemberRoute(location.route(), member.clientUrls(), member.peerUrls(), MemberRoute.Report.NONE));
    }

    /**
     * Reads the member's indexes and adds them to the response. A member that has reported its status counts as up even
     * if this read fails.
     */
    private Response withIndexes(Endpoint address, Response response) throws InterruptedException {
        if (watch.isSuspended()) {
            return response;
        }
        try {
            return poller.withIndexes(address, response, access.start());
        } catch (EtcdException failure) {
            if (failure.mayNeedLogin()) {
                isDenied = true;
            }
            return response;
        }
    }

    static String name(Member member) {
        return member.isUnstarted() ? member.id() : member.name();
    }

    private static ObservedState observedState(Response response) {
        MemberStats stats = response.stats().value();
        return switch (stats.role()) {
            case LEADER -> response.isLeader() ? ObservedState.LEADER : ObservedState.LEADERLESS;
            case FOLLOWER -> stats.leaderId().isPresent() ? ObservedState.FOLLOWER : ObservedState.LEADERLESS;
            case CANDIDATE -> ObservedState.LEADERLESS;
            case UNTOLD -> ObservedState.ROLE_UNKNOWN;
        };
    }
}
