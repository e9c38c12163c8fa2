package io.e3fx.client.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the addresses that lead to several members, and polls members through them. Used by one thread. */
final class SharedAddresses {
    /** A search opens many connections, so it pauses for as long as its member has been missing, up to this time. */
    private static final Duration MAX_SEARCH_PAUSE = Duration.ofSeconds(30);

    private static final int MAX_PROXY_ROUNDS = 3;

    private record Absence(Instant since, Instant nextSearch) {}

    private final Scheduler scheduler;
    private final FanOut.Poll<Endpoint, Optional<Response>> prober;
    private final MemberLocator.RoutingCheck check;
    private final Map<Endpoint, Routing> routings = new LinkedHashMap<>();
    private final Map<Endpoint, String> lastResponders = new HashMap<>();
    private final Map<Endpoint, Absence> absences = new HashMap<>();

    SharedAddresses(
            Scheduler scheduler, FanOut.Poll<Endpoint, Optional<Response>> prober, MemberLocator.RoutingCheck check) {
        this.scheduler = scheduler;
        this.prober = prober;
        this.check = check;
    }

    boolean contains(Endpoint address) {
        return routings.getOrDefault(address, Routing.ONE_MEMBER) != Routing.ONE_MEMBER;
    }

    Set<Endpoint> all() {
        return routings.keySet().stream().filter(this::contains).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Checks an address when its member changes, and once if it is not a URL that only this member advertises. */
    void learn(Map<Endpoint, Optional<Response>> responses, List<Member> members) throws InterruptedException {
        List<String> ids = members.stream().map(Member::id).toList();
        Map<Endpoint, Boolean> hasChanged = new HashMap<>();
        responses.forEach((address, response) -> response.map(Response::memberId)
                .filter(ids::contains)
                .ifPresent(id -> {
                    String last = Objects.requireNonNullElse(lastResponders.put(address, id), id);
                    boolean isOther = !last.equals(id) && ids.contains(last);
                    boolean isDoubtful = ids.size() > 1
                            && !routings.containsKey(address)
                            && !advertisers(address, members).equals(List.of(id));
                    if (isDoubtful || (isOther && routings.get(address) != Routing.PER_REQUEST)) {
                        hasChanged.put(address, isOther);
                    }
                }));
        FanOut.poll(
                        scheduler,
                        List.copyOf(hasChanged.entrySet()),
                        each -> Map.entry(each.getKey(), routing(each.getKey(), each.getValue())))
                .forEach(each -> routings.put(each.getKey(), each.getValue()));
    }

    private static List<String> advertisers(Endpoint address, List<Member> members) {
        return members.stream()
                .filter(member -> MemberLocator.advertised(member).stream().anyMatch(url -> Hosts.isSame(url, address)))
                .map(Member::id)
                .toList();
    }

    private Routing routing(Endpoint address, boolean hasChanged) throws InterruptedException {
        Routing atLeast = hasChanged ? Routing.PER_CONNECTION : Routing.ONE_MEMBER;
        try {
            Routing found = check.routing(address).orElse(hasChanged ? Routing.PER_REQUEST : atLeast);
            return found == Routing.ONE_MEMBER ? atLeast : found;
        } catch (EtcdException _) {
            return atLeast;
        }
    }

    /** Polls the members that have not responded at an address of their own. Returns their locations by ID. */
    Map<String, Location> locate(List<Member> members, int clusterSize, Map<Endpoint, Optional<Response>> responses)
            throws InterruptedException {
        Map<String, Location> locations = new HashMap<>();
        List<Member> missing = new ArrayList<>(members);
        for (Endpoint address : all()) {
            boolean isProxy = routings.get(address) == Routing.PER_REQUEST;
            List<Endpoint> due = missing.stream()
                    .map(member -> address.toMember(member.id()))
                    .filter(this::isDue)
                    .toList();
            Instant start = scheduler.instant();
            Map<Endpoint, Response> found = isProxy ? sample(address, due, clusterSize) : poll(due);
            due.forEach(member -> postpone(member, start));
            // The address itself has been polled too. Its response counts even during a pause.
            responses
                    .getOrDefault(address, Optional.empty())
                    .ifPresent(response -> found.putIfAbsent(address.toMember(response.memberId()), response));
            for (Member member : List.copyOf(missing)) {
                Endpoint own = address.toMember(member.id());
                Optional<Response> response = Optional.ofNullable(found.get(own));
                locations.put(
                        member.id(),
                        new Location(
                                member,
                                Optional.of(isProxy ? address : own),
                                response,
                                isProxy ? MemberRoute.Kind.PROXIED : MemberRoute.Kind.BALANCED));
                if (response.isPresent()) {
                    missing.remove(member);
                    absences.remove(own);
                }
            }
        }
        return locations;
    }

    /** Sends enough requests for the proxy to select every member. */
    private Map<Endpoint, Response> sample(Endpoint proxy, List<Endpoint> due, int clusterSize)
            throws InterruptedException {
        Map<Endpoint, Response> found = new HashMap<>();
        for (int i = 0; i < MAX_PROXY_ROUNDS && !found.keySet().containsAll(due); i++) {
            found.putAll(poll(Collections.nCopies(clusterSize << i, proxy)));
        }
        return found;
    }

    /** Credits each response to the member in its header. */
    private Map<Endpoint, Response> poll(List<Endpoint> addresses) throws InterruptedException {
        Map<Endpoint, Response> found = new HashMap<>();
        FanOut.poll(scheduler, addresses, prober).stream()
                .flatMap(Optional::stream)
                .forEach(response -> found.put(response.stats().endpoint().toMember(response.memberId()), response));
        return found;
    }

    private boolean isDue(Endpoint member) {
        Absence absence = absences.get(member);
        return absence == null || !scheduler.instant().isBefore(absence.nextSearch());
    }

    private void postpone(Endpoint member, Instant searchStart) {
        Instant now = scheduler.instant();
        Instant since =
                absences.getOrDefault(member, new Absence(searchStart, now)).since();
        Duration pause = Collections.min(List.of(Duration.between(since, now), MAX_SEARCH_PAUSE));
        absences.put(member, new Absence(since, now.plus(pause)));
    }
}
