package io.e3fx.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedPeersTest {

    @ParameterizedTest
    @CsvSource({"1, 2, 0", "3, 4, 2", "2, 3, 2", "3, 1, 2", "2, 1, 3"})
    void registersNewUrlsEvenIfTheyOverlapTheOldOnes(int portOfA, int portOfB, int updates) {
        InitialMembers initial =
                new InitialMembers("t", new TreeMap<>(Map.of("a", List.of(url(1)), "b", List.of(url(2)))));
        MovedPeers moved =
                MovedPeers.of(Map.of("a", url(portOfA), initial.id("b").text(), url(portOfB)), initial);

        Membership registered = initial.membership();
        for (int i = 0; i < updates; i++) {
            ClusterMember update = moved.nextUpdate(registered).orElseThrow();
            registered = ((Membership.Change.Done) registered.updatePeerUrls(update.id(), update.peerUrls())).next();
        }

        assertThat(moved.nextUpdate(registered)).isEmpty();
        assertThat(registered.member(initial.id("a")).orElseThrow().peerUrls()).containsExactly(url(portOfA));
        assertThat(registered.member(initial.id("b")).orElseThrow().peerUrls()).containsExactly(url(portOfB));
    }

    private static MemberUrl url(int port) {
        return new MemberUrl("http://127.0.0.1:" + port);
    }
}
