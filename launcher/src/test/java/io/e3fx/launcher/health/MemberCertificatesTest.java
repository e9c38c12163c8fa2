package io.e3fx.launcher.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberCertificatesTest {

    @ParameterizedTest
    @CsvSource({
        "https://a:2379, https://a:2379, https://a:2380, true",
        "https://a:2379, https://0.0.0.0:2379, https://a:2380, true",
        "http://127.0.0.1:2379, http://localhost:2379, https://localhost:2380, true",
        "https://a:2379, https://a:2379, http://a:2380, false",
        "https://a:2379, https://a:2379, https://localhost:2380, false",
        "https://a:2379, https://a:2379, https://b:2380, false",
        "https://localhost:12379, https://localhost:2379, https://localhost:2380, false"
    })
    void probesOnlyAPeerPortOnTheMembersOwnUnmappedHost(URI located, URI advertised, URI peer, boolean isProbed) {
        assertThat(MemberCertificates.peerAddress(member(Optional.of(located), advertised, peer), Set.of())
                        .isPresent())
                .isEqualTo(isProbed);
    }

    @ParameterizedTest
    @CsvSource({
        "https://a:2380, https://b:2379, https://b:2380, true",
        "https://127.0.0.1:2380, https://localhost:22379, https://localhost:22380, true",
        "https://a:2380, https://localhost:22379, https://localhost:22380, false",
        "https://a:2380, https://b:2379, https://c:2380, false"
    })
    void probesAMemberThatHasNeverRespondedOnlyIfAnotherIsReachedDirectly(
            URI direct, URI advertised, URI peer, boolean isProbed) {
        ObservedMember member = member(Optional.empty(), advertised, peer);

        assertThat(MemberCertificates.peerAddress(member, Set.of(new Endpoint(direct)))
                        .isPresent())
                .isEqualTo(isProbed);
        assertThat(MemberCertificates.peerAddress(member, Set.of())).isEmpty();
    }

    private static ObservedMember member(Optional<URI> located, URI advertised, URI peer) {
        OptionalLong none = OptionalLong.empty();
        var route = new MemberRoute(
                MemberRoute.Kind.ADVERTISED, List.of(advertised), List.of(peer), MemberRoute.Report.NONE);
        return new ObservedMember(
                "1",
                "m",
                located,
                ObservedMember.ObservedState.LEADER,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                route);
    }

    @ParameterizedTest
    @CsvSource({"CN=peer, 300, PT6H", "CN=peer, 20, PT15M", "O=etcd, -1, PT6H"})
    void probesRarelyUnlessTheCertificateIsReported(String name, int daysLeft, Duration interval) {
        Instant now = Instant.EPOCH;
        var validity = new Validity(now.minus(Duration.ofDays(365)), now.plus(Duration.ofDays(daysLeft)));
        var chain = new CertificateChain(new CertificateChain.Link(name, name, validity), List.of());
        var known = new MemberCertificates(Optional.empty(), Optional.of(chain), now);

        assertThat(known.isPeerDue(now.plus(interval).minusSeconds(1))).isFalse();
        assertThat(known.isPeerDue(now.plus(interval))).isTrue();
    }
}
