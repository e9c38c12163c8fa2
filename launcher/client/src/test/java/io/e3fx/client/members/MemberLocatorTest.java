package io.e3fx.client.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Reply;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.members.MemberRoute.Kind;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.transport.Scheduler;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the locator on a fake network, which maps each address to the ID of the member that responds there. In these
 * tests, a "twin" is a member of a different cluster that has the same ID.
 */
class MemberLocatorTest {

    private final Map<String, String> servers = new ConcurrentHashMap<>();
    private final Set<String> twins = ConcurrentHashMap.newKeySet();
    private final Set<String> probed = ConcurrentHashMap.newKeySet();

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:12379, 0.0.0.0:2379, 127.0.0.1:2379",
        "127.0.0.2:2379, localhost:2379, localhost:2379",
        "remote:2379, 172.17.0.2:2379, 172.17.0.2:2379"
    })
    void probesOnlyEnteredAddressOfMemberAndNotItsAdvertisedUrl(String entered, String advertised, String twin)
            throws Exception {
        servers.put(twin, "a");
        List<Member> members = List.of(member("a", "localhost", advertised));
        MemberLocator locator = locator(entered);

        assertThat(responding(locator, members)).containsExactly("-");
        servers.put(entered, "a");
        assertThat(responding(locator, members)).containsExactly(entered);
        servers.remove(entered);
        assertThat(responding(locator, members)).containsExactly("-");
        assertThat(probed).containsExactly(entered);
        assertThat(locator.locate(members).locations())
                .extracting(Location::route)
                .containsExactly(Kind.ENTERED);
    }

    @ParameterizedTest
    @CsvSource({
        // The cluster has members a and b, and the user entered an address of a. Columns: that address, a's advertised
        // URL, b's advertised URL, a's peer host, b's peer host, b's actual address, and whether the locator uses b's
        // actual address.
        "127.0.0.1:1, 127.0.0.1:1, 127.0.0.1:2, 127.0.0.1, 127.0.0.1, 127.0.0.1:2, true",
        "localhost:1, 127.0.0.1:1, 127.0.0.1:2, localhost, 127.0.0.1, 127.0.0.1:2, true",
        "127.0.0.1:1, 0.0.0.0:1, localhost:2, 127.0.0.1, 127.0.0.1, localhost:2, true",
        "far:1, 0.0.0.0:1, [::]:2, 127.0.0.1, 127.0.0.1, far:2, true",
        "127.0.0.1:9, a:1, b:2, a, b, b:2, true",
        "127.0.0.1:9, 127.0.0.1:1, 127.0.0.1:2, 127.0.0.1, 127.0.0.1, 127.0.0.1:2, false",
        "127.0.0.1:9, 0.0.0.0:1, 0.0.0.0:2, 127.0.0.1, 127.0.0.1, 127.0.0.1:2, false",
        "127.0.0.2:1, localhost:1, localhost:2, localhost, localhost, localhost:2, false",
        "far:1, 127.0.0.1:1, 127.0.0.1:2, 127.0.0.1, 127.0.0.1, 127.0.0.1:2, false",
        "far:1, 0.0.0.0:1, [::1]:2, 127.0.0.1, 127.0.0.1, [::1]:2, false",
        "127.0.0.1:1, localhost:1, localhost:2, a, b, localhost:2, false",
        "127.0.0.1:1, 0.0.0.0:1, 0.0.0.0:1, a, b, 127.0.0.1:2, false"
    })
    void usesLoopbackOrWildcardUrlOnlyIfMembersShareHostAndPortsAreNotMapped(
            String entered, String a, String b, String peerA, String peerB, String server, boolean isUsed)
            throws Exception {
        servers.putAll(Map.of(entered, "a", server, "b"));
        List<Member> members = List.of(member("a", peerA, a), member("b", peerB, b));
        MemberLocator locator = locator(entered);

        assertThat(responding(locator, members)).containsExactly(entered, isUsed ? server : "-");
        assertThat(probed.contains(server)).isEqualTo(isUsed);
        Location second = locator.locate(members).locations().getLast();
        assertThat(second.address().isPresent()).isEqualTo(isUsed);
        assertThat(second.route()).isEqualTo(isUsed ? Kind.ADVERTISED : Kind.AMBIGUOUS);
    }

    @Test
    void keepsDiscoveredMembersWhenMemberAtEnteredAddressIsRemoved() throws Exception {
        servers.putAll(Map.of("127.0.0.1:1", "a", "127.0.0.1:2", "b"));
        Member b = member("b", "127.0.0.1", "127.0.0.1:2");
        MemberLocator locator = locator("127.0.0.1:1");
        var _ = locator.locate(List.of(member("a", "127.0.0.1", "127.0.0.1:1"), b));
        servers.remove("127.0.0.1:1");
        servers.put("127.0.0.1:3", "c");

        assertThat(responding(locator, List.of(b, member("c", "127.0.0.1", "127.0.0.1:3"))))
                .containsExactly("127.0.0.1:2", "127.0.0.1:3");
    }

    @Test
    void addressMappingReplacesAdvertisedUrlsButNotEnteredAddress() throws Exception {
        servers.putAll(Map.of("here:1", "a", "here:2", "b", "here:3", "a", "b:1", "b"));
        Map<Endpoint, Endpoint> map = Map.of(
                Endpoint.parse("localhost:1"), Endpoint.parse("here:3"),
                Endpoint.parse("localhost:2"), Endpoint.parse("here:2"));
        MemberLocator locator = new MemberLocator(
                new EnteredAddresses(Endpoint.parseList("here:1"), map),
                Scheduler.SYSTEM,
                this::probe,
                this::check,
                _ -> Optional.of(Routing.ONE_MEMBER));

        assertThat(responding(
                        locator, List.of(member("a", "a", "localhost:1"), member("b", "b", "b:1", "localhost:2"))))
                .containsExactly("here:1", "here:2");
    }

    @Test
    void triesEveryUsableUrlAndRemembersTheOneThatWorks() throws Exception {
        servers.putAll(Map.of("a:1", "a", "b:3", "b", "b:2", "c"));
        List<Member> members = List.of(
                member("a", "a", "a:1"),
                member("b", "b", "unix:///run/etcd", "b:1", "b:2", "b:3"),
                member("c", "c", "unix://localhost:2379"));
        MemberLocator locator = locator("a:1");

        assertThat(responding(locator, members)).containsExactly("a:1", "b:3", "-");
        probed.clear();
        assertThat(locator.locate(members).locations().getLast().route()).isEqualTo(Kind.UNSUPPORTED);
        assertThat(probed).containsExactlyInAnyOrder("a:1", "b:3");
    }

    @Test
    void tlsConnectionNeverFallsBackToPlainText() throws Exception {
        servers.putAll(Map.of("a:1", "a", "b:1", "b"));

        assertThat(responding(
                        locator("https://a:1"), List.of(member("a", "a", "https://a:1"), member("b", "b", "b:1"))))
                .containsExactly("a:1", "-");
        assertThat(probed).containsExactly("a:1");
    }

    @Test
    void doesNotMistakeLoadBalancerForMember() throws Exception {
        servers.putAll(Map.of("balancer:1", "a", "a:1", "a", "b:1", "b"));
        List<Member> members = List.of(member("a", "a", "a:1"), member("b", "b", "b:1"));
        MemberLocator locator = locator("balancer:1");

        assertThat(responding(locator, members)).containsExactly("balancer:1", "b:1");
        servers.put("balancer:1", "b");
        assertThat(responding(locator, members)).containsExactly("a:1", "b:1");
        servers.remove("b:1");
        assertThat(responding(locator, members)).containsExactly("a:1", "balancer:1");
    }

    @Test
    void ignoresAllAdvertisedUrlsIfOneLeadsToAnotherCluster() throws Exception {
        servers.putAll(Map.of("tunnel:1", "a", "b:1", "b", "c:1", "c"));
        twins.add("b:1");
        List<Member> members = List.of(member("a", "a", "a:1"), member("b", "b", "b:1"), member("c", "c", "c:1"));
        MemberLocator locator = locator("tunnel:1");

        assertThat(responding(locator, members)).containsExactly("tunnel:1", "-", "-");
        twins.clear();
        assertThat(locator.locate(members).locations())
                .extracting(Location::route)
                .containsExactly(Kind.ENTERED, Kind.AMBIGUOUS, Kind.AMBIGUOUS);
        assertThat(probed).containsExactly("tunnel:1");
    }

    private TwinCheck.Verdict check(Endpoint entered, Endpoint advertised) {
        assertThat(servers).containsKey(entered.authority());
        if (!servers.containsKey(advertised.authority())) {
            return TwinCheck.Verdict.SILENT;
        }
        return twins.contains(advertised.authority()) ? TwinCheck.Verdict.TWIN : TwinCheck.Verdict.PLAUSIBLE;
    }

    private List<String> responding(MemberLocator locator, List<Member> members) throws InterruptedException {
        return locator.locate(members).locations().stream()
                .map(location -> location.response()
                        .flatMap(_ -> location.address())
                        .map(Endpoint::authority)
                        .orElse("-"))
                .toList();
    }

    private MemberLocator locator(String entered) {
        return new MemberLocator(
                access(entered), Scheduler.SYSTEM, this::probe, this::check, _ -> Optional.of(Routing.ONE_MEMBER));
    }

    private static EnteredAddresses access(String entered) {
        return new EnteredAddresses(Endpoint.parseList(entered), Map.of());
    }

    private Optional<Response> probe(Endpoint address) {
        probed.add(address.authority());
        return Optional.ofNullable(servers.get(address.authority())).map(id -> response(id, id, address));
    }

    static Response response(String id, String leaderId, Endpoint address) {
        MemberStats stats = new MemberStats(id, MemberStats.Role.FOLLOWER, Optional.of(leaderId), Optional.empty());
        OptionalLong none = OptionalLong.empty();
        return new Response(new Reply<>(stats, none, none, none, Optional.empty(), address), Duration.ZERO);
    }

    static Member member(String id, String peerHost, String... clientUrls) {
        return new Member(
                id,
                id,
                List.of(URI.create("http://" + peerHost + ":2380")),
                Stream.of(clientUrls)
                        .map(url -> URI.create(url.contains("://") ? url : "http://" + url))
                        .toList());
    }
}
