package io.e3fx.client.members;

import static java.util.function.Predicate.not;

import io.e3fx.client.Attempt;
import io.e3fx.client.EtcdException;
import io.e3fx.client.FailureRank;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.GuestRequests;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.members.MemberLocator.Round;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the member list and the state of each member. Used by one thread at a time. */
public final class MemberObserver {

    /**
     * The maximum number of endpoints to use. There is a limit because a failing read may try each endpoint in turn.
     */
    private static final int MAX_ENDPOINTS = 32;

    private final ClusterClient client;
    private EnteredAddresses enteredAddresses;
    private final MemberLocator locator;
    private final UnresponsiveMembers silentMembers;
    private final DeniedMembers deniedMembers;
    private List<Member> knownMembers = List.of();
    private Optional<String> clusterId = Optional.empty();
    private Optional<GuestLocator> guests = Optional.empty();
    private ObservedCluster lastView = ObservedCluster.NOTHING;
    private boolean isLoginPaused;

    /** The addresses of members that have responded only to a guest at their last probe. */
    private final Set<Endpoint> cutOff = ConcurrentHashMap.newKeySet();

    /** Where the members were last found. These outlast the list, because the entered addresses may all be down. */
    private List<Endpoint> discovered = List.of();

    /** The addresses at which another cluster has responded during this poll. */
    private final Set<Endpoint> foreign = ConcurrentHashMap.newKeySet();

    public MemberObserver(
            MemberPoller poller, EnteredAddresses enteredAddresses, TwinCheck twins, PeerConnections.Metrics metrics) {
        this.client = poller.client();
        this.enteredAddresses = enteredAddresses;
        this.locator = new MemberLocator(
                enteredAddresses, poller.scheduler(), address -> probe(poller, address), twins, client::routing);
        this.silentMembers = new UnresponsiveMembers(metrics, poller.scheduler());
        this.deniedMembers = new DeniedMembers(metrics, poller.scheduler());
    }

    /** Returns an observer that starts from the client's own endpoints, none of which is mapped. */
    public static MemberObserver of(ClusterClient client, Scheduler scheduler, PeerConnections.Metrics metrics) {
        EnteredAddresses entered = new EnteredAddresses(client.endpoints(), Map.of());
        return new MemberObserver(new MemberPoller(client, scheduler), entered, TwinCheck.of(client), metrics);
    }

    /**
     * Makes the next poll reload which peers each member is connected to. This information is normally cached for up to
     * ten seconds.
     */
    public void forgetPeers() {
        silentMembers.forgetPeers();
    }

    /** Makes later polls {@linkplain ObservedCluster#isAnonymous anonymous} while no login is possible. */
    public void useGuests(GuestLocator locator) {
        guests = Optional.of(locator);
    }

    /** Sets whether anonymous polls continue without trying the login, because it was rejected. */
    public void setLoginPaused(boolean isPaused) {
        isLoginPaused = isPaused;
    }

    /** Replaces the entered addresses for later polls. */
    public void useAddresses(EnteredAddresses others) {
        enteredAddresses = others;
        locator.useAddresses(others);
    }

    /**
     * Polls all members concurrently. Blocks.
     *
     * @param withIndexes adds any missing Raft or etcd index to a member's status response
     * @param stateListener receives a map from each usable endpoint to the state of its member; the endpoints that the
     *     user entered come first
     */
    public ObservedCluster poll(
            ExecutorService executor,
            FanOut.Poll<Response, Response> withIndexes,
            Consumer<? super Map<Endpoint, ObservedState>> stateListener)
            throws InterruptedException {
        Optional<EtcdException> listFailure = isLoginFutile() ? lastView.failure() : list();
        if (guests.isPresent() && listFailure.filter(this::callsForGuest).isPresent()) {
            Optional<Round> anonymous = guests.get().locate(enteredAddresses);
            if (anonymous.isPresent()) {
                List<ObservedMember> members =
                        describe(anonymous.get(), guests.get().foreign(), executor, response -> response);
                lastView = new ObservedCluster(members, listFailure, /* isAnonymous= */ true);
                stateListener.accept(observedStates(lastView, anonymous.get()));
                return lastView;
            }
        }
        foreign.clear();
        Round round = locator.locate(knownMembers);
        boolean lacksList = knownMembers.isEmpty()
                && listFailure
                        .filter(failure -> failure.isTransient() && !failure.isFromLearner())
                        .isPresent();
        if (lacksList && round.responses().values().stream().anyMatch(Optional::isPresent)) {
            // A load balancer has led the first connection to a member that hangs.
            listFailure = list();
            round = locator.locate(knownMembers);
        }
        if (!knownMembers.isEmpty()) {
            discovered = round.locations().stream()
                    .flatMap(location -> location.address().stream())
                    .toList();
        }
        if (guests.isPresent() && listFailure.isEmpty()) {
            guests.get().remember(clusterId, round);
        }
        FanOut.Poll<Response, Response> unlessCutOff =
                status -> cutOff.contains(status.stats().endpoint()) ? status : withIndexes.of(status);
        lastView = new ObservedCluster(describe(round, foreign, executor, unlessCutOff), listFailure);
        stateListener.accept(observedStates(lastView, round));
        return lastView;
    }

    /** A login that needs a missing leader would only delay the poll by its timeout. */
    private boolean isLoginFutile() {
        if (!lastView.isAnonymous()) {
            return false;
        }
        boolean lacksLeader = lastView.upCount() > 0
                && lastView.members().stream()
                        .noneMatch(member -> member.observedState().isConnected());
        return isLoginPaused || (lacksLeader && isLoginPending());
    }

    private boolean isLoginPending() {
        return client.guest().filter(GuestRequests::isLoginPending).isPresent();
    }

    /** Whether the member list has failed in a way that a guest's requests may not. */
    private boolean callsForGuest(EtcdException failure) {
        if (FailureRank.of(failure) == FailureRank.CERTIFICATE) {
            return false;
        }
        return failure.needsLogin() || (failure.isTransient() && (isLoginPending() || knownMembers.isEmpty()));
    }

    private List<ObservedMember> describe(
            Round round,
            Set<Endpoint> ofOtherCluster,
            ExecutorService executor,
            FanOut.Poll<Response, Response> withIndexes)
            throws InterruptedException {
        List<Location> silent = round.locations().stream()
                .filter(location -> location.response().isEmpty())
                .toList();
        List<ObservedMember> responding = FanOut.poll(
                executor,
                round.locations().stream().filter(not(silent::contains)).toList(),
                location -> responding(location, withIndexes));
        List<ObservedMember> members =
                new ArrayList<>(client.hasStatusCall() ? deniedMembers.describe(responding, executor) : responding);
        members.addAll(
                silentMembers.describe(silent, new ObservedCluster(members, Optional.empty()), round, ofOtherCluster));
        return members;
    }

    private Optional<EtcdException> list() throws InterruptedException {
        Optional<EtcdException> listFailure = Optional.empty();
        try {
            Reply<List<Member>> list = client.members();
            knownMembers = list.value();
            clusterId = list.clusterId();
        } catch (EtcdException failure) {
            listFailure = Optional.of(failure);
            if (failure.needsLogin() || isMostlyAboutCertificates(failure)) {
                // The state of the members is unknown, so clear the list instead of showing them as down.
                knownMembers = List.of();
            }
        }
        return listFailure;
    }

    /** If most members have failed for another reason, the certificate is not why the cluster is unavailable. */
    private static boolean isMostlyAboutCertificates(EtcdException failure) {
        if (FailureRank.of(failure) != FailureRank.CERTIFICATE) {
            return false;
        }
        if (!(failure instanceof UnavailableException unavailable)) {
            return true;
        }
        long count = unavailable.attempts().stream()
                .filter(attempt -> FailureRank.of(attempt) == FailureRank.CERTIFICATE)
                .count();
        return 2 * count > unavailable.attempts().size();
    }

    private Optional<Response> probe(MemberPoller poller, Endpoint address) throws InterruptedException {
        Optional<Response> stillCutOff = cutOff.remove(address) ? probeCutOff(address) : Optional.empty();
        if (stillCutOff.isPresent()) {
            return stillCutOff;
        }
        try {
            Response response = poller.request(address);
            Optional<String> reported = response.stats().clusterId();
            if (reported.isEmpty() || clusterId.isEmpty() || reported.equals(clusterId)) {
                return Optional.of(response);
            }
            foreign.add(address);
        } catch (EtcdException failure) {
            if (failure.is(FailureCause.CLUSTER_ID_MISMATCH)) {
                foreign.add(address);
            } else if (mayWaitForToken(failure)) {
                return probeCutOff(address);
            }
        }
        return Optional.empty();
    }

    /** A token contains a Raft index, and a member that is cut off waits for that index instead of responding. */
    private boolean mayWaitForToken(EtcdException failure) {
        if (!(failure instanceof UnavailableException unavailable)
                || client.guest().filter(GuestRequests::hasToken).isEmpty()) {
            return false;
        }
        return unavailable.attempts().stream().noneMatch(attempt -> attempt.kind() == Attempt.Kind.NOT_CONNECTED);
    }

    private Optional<Response> probeCutOff(Endpoint address) throws InterruptedException {
        if (guests.isEmpty()) {
            return Optional.empty();
        }
        Optional<Response> response = guests.get().probeLeaderless(address);
        response.ifPresent(_ -> cutOff.add(address));
        return response;
    }

    /**
     * Maps each endpoint to the state of the member that it reaches. Covers the addresses that the user entered and the
     * discovered addresses of current members.
     */
    private Map<Endpoint, ObservedState> observedStates(ObservedCluster view, Round round) {
        Map<Endpoint, ObservedState> observedStates = new LinkedHashMap<>();
        Stream.concat(enteredAddresses.endpoints().stream(), discovered.stream())
                .distinct()
                .limit(MAX_ENDPOINTS)
                .forEach(address -> observedStates.put(
                        address,
                        round.at(address)
                                .map(response -> observedState(address, response, view))
                                .orElse(ObservedState.DOWN)));
        // One request through a proxy says nothing about the next.
        view.voters().stream()
                .filter(member ->
                        member.observedState().isConnected() && member.route().kind() == MemberRoute.Kind.PROXIED)
                .forEach(member -> observedStates.replace(member.address(), member.observedState()));
        // A load balancer may select a member that is stale, hangs or is a learner. Avoid it if there is another way.
        boolean hasUnfitMember = view.members().stream()
                .anyMatch(
                        member -> member.isLearner() || !member.observedState().isConnected());
        boolean hasOtherWay = view.voters().stream()
                .anyMatch(member ->
                        member.observedState().isConnected() && !round.shared().contains(member.address()));
        if (hasUnfitMember && hasOtherWay) {
            round.shared().forEach(address -> observedStates.replace(address, ObservedState.UNREACHABLE));
        }
        // A learner rejects most requests, so it is of use only for its own data, when there is no quorum.
        if (view.voters().stream().anyMatch(voter -> voter.observedState().isConnected())) {
            observedStates.keySet().removeIf(address -> view.isLearnerAt(address));
        }
        return observedStates;
    }

    /**
     * Returns the state of the member that responded at an address. The member is looked up by address and then by ID,
     * because several addresses may reach one member. If the member is not in the member list, its state is derived
     * from the response.
     */
    private static ObservedState observedState(Endpoint address, Response response, ObservedCluster view) {
        return view.at(address)
                .or(() -> view.members().stream()
                        .filter(member -> member.id().equals(response.memberId()))
                        .findFirst())
                .map(ObservedMember::observedState)
                .orElseGet(() -> observedState(response));
    }

    private static ObservedMember responding(Location location, FanOut.Poll<Response, Response> withIndexes)
            throws InterruptedException {
        Response status = location.response().orElseThrow();
        // Through a proxy, a second request may reach another member.
        Response response = location.route() == MemberRoute.Kind.PROXIED ? status : withIndexes.of(status);
        Member member = location.member();
        Endpoint address = location.address().orElseThrow();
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

    static String name(Member member) {
        return member.isUnstarted() ? member.id() : member.name();
    }

    private static ObservedState observedState(Response response) {
        MemberStats stats = response.stats().value();
        return switch (stats.role()) {
            case LEADER -> response.isLeader() ? ObservedState.LEADER : ObservedState.LEADERLESS;
            case FOLLOWER -> stats.leaderId().isPresent() ? ObservedState.FOLLOWER : ObservedState.LEADERLESS;
            case CANDIDATE -> ObservedState.LEADERLESS;
            case UNKNOWN -> ObservedState.ROLE_UNKNOWN;
        };
    }

    /**
     * Returns the endpoints of the members that are connected to the leader, or all endpoints if no member is
     * connected.
     */
    public static List<Endpoint> preferred(Map<Endpoint, ObservedState> observedStates) {
        List<Endpoint> connected = observedStates.entrySet().stream()
                .filter(entry -> entry.getValue().isConnected())
                .map(Map.Entry::getKey)
                .toList();
        return connected.isEmpty() ? List.copyOf(observedStates.keySet()) : connected;
    }
}
