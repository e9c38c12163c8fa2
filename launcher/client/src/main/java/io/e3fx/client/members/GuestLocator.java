package io.e3fx.client.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.GuestRequests;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.members.MemberLocator.Round;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds out which members respond while no login is possible, as without a quorum. What it finds is only displayed:
 * without a login, no {@link TwinCheck} can admit an address for other requests. Used by one thread.
 */
public final class GuestLocator {

    private final GuestRequests guest;
    private final Scheduler scheduler;
    private final MemberLocator locator;
    private final Set<Endpoint> foreign = ConcurrentHashMap.newKeySet();
    private volatile KnownMembers known;

    /**
     * Creates a locator.
     *
     * @param guest must accept responses from any cluster
     */
    public GuestLocator(GuestRequests guest, KnownMembers remembered, EnteredAddresses entered, Scheduler scheduler) {
        this.guest = guest;
        this.scheduler = scheduler;
        known = remembered;
        locator = new MemberLocator(
                entered, scheduler, this::probe, (_, _) -> TwinCheck.Verdict.SILENT, _ -> Optional.empty());
    }

    /** Remembers the result of a poll that has had a login. */
    void remember(Optional<String> clusterId, Round round) {
        Map<String, Endpoint> addresses = new HashMap<>();
        for (Location location : round.locations()) {
            String id = location.member().id();
            location.address()
                    .filter(_ -> !location.route().isShared())
                    .or(() -> Optional.ofNullable(known.addresses().get(id)))
                    .ifPresent(address -> addresses.put(id, address));
        }
        known = new KnownMembers(
                clusterId, round.locations().stream().map(Location::member).toList(), addresses);
    }

    /** The addresses at which another cluster has responded during the last round. */
    Set<Endpoint> foreign() {
        return foreign;
    }

    /** Returns empty if no members are known, or if an entered address leads to another cluster. Blocks. */
    Optional<Round> locate(EnteredAddresses entered) throws InterruptedException {
        if (known.members().isEmpty()) {
            list(entered.endpoints());
        }
        if (known.members().isEmpty()) {
            return Optional.empty();
        }
        foreign.clear();
        locator.useAddresses(entered);
        Round round = locateCurrent(entered);
        if (entered.endpoints().stream().anyMatch(foreign::contains)) {
            return Optional.empty();
        }
        List<Location> locations =
                FanOut.poll(scheduler, round.locations(), found -> orRemembered(found, round, entered));
        Map<Endpoint, Optional<Response>> responses = new HashMap<>(round.responses());
        locations.forEach(
                found -> found.address().ifPresent(address -> responses.putIfAbsent(address, found.response())));
        return Optional.of(new Round(locations, responses, round.shared()));
    }

    /** The known list may be outdated, so a responding member's own list replaces it. A silent one would delay the poll. */
    private Round locateCurrent(EnteredAddresses entered) throws InterruptedException {
        Set<Member> before = Set.copyOf(known.members());
        Round round = locator.locate(known.members());
        list(entered.endpoints().stream()
                .filter(address -> round.at(address).isPresent())
                .limit(1)
                .toList());
        return before.equals(Set.copyOf(known.members())) ? round : locator.locate(known.members());
    }

    private void list(List<Endpoint> addresses) throws InterruptedException {
        FanOut.poll(scheduler, addresses, this::listAt).stream()
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(list -> known = new KnownMembers(list.clusterId(), list.value(), known.addresses()));
    }

    private Optional<Reply<List<Member>>> listAt(Endpoint address) throws InterruptedException {
        try {
            return Optional.of(guest.members(address)).filter(this::isOwn);
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    private Location orRemembered(Location found, Round round, EnteredAddresses entered) throws InterruptedException {
        Member member = found.member();
        Endpoint address = known.addresses().get(member.id());
        if (address == null || found.address().isPresent() || !entered.allows(address)) {
            return found;
        }
        Optional<Response> response = round.responses().containsKey(address) ? round.at(address) : probe(address);
        boolean isOwn =
                response.filter(from -> from.memberId().equals(member.id())).isPresent();
        boolean isAdvertised =
                MemberLocator.advertised(member).stream().anyMatch(url -> MemberLocator.isDirect(url, address));
        boolean isOnlyEntered = !isAdvertised && entered.endpoints().contains(address);
        return new Location(
                member,
                Optional.of(address),
                response.filter(_ -> isOwn),
                isOnlyEntered ? MemberRoute.Kind.ENTERED : MemberRoute.Kind.ADVERTISED);
    }

    /** Returns the response of a member of this cluster at the address, if it has no leader. Thread-safe. */
    Optional<Response> probeLeaderless(Endpoint address) throws InterruptedException {
        return probe(address).filter(response -> response.stats().value().role() == MemberStats.Role.CANDIDATE);
    }

    private Optional<Response> probe(Endpoint address) throws InterruptedException {
        long startNanos = scheduler.nanoTime();
        try {
            Reply<MemberStats> stats = guest.stats(address);
            if (isOwn(stats)) {
                return Optional.of(new Response(stats, scheduler.since(startNanos)));
            }
            foreign.add(address);
            return Optional.empty();
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    private boolean isOwn(Reply<?> reply) {
        return reply.clusterId().isEmpty()
                || known.clusterId().isEmpty()
                || reply.clusterId().equals(known.clusterId());
    }
}
