package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class UnreachablePeerLogTest {
    private static final ClusterMember PEER =
            ClusterMember.unstarted(new MemberId(7), "two", List.of(new MemberUrl("http://two:2380")));
    private static final long GRACE_NANOS = UnreachablePeerLog.GRACE_PERIOD.toNanos();
    private static final long REPEAT_NANOS = UnreachablePeerLog.REPEAT_INTERVAL.toNanos();

    private final Throwable refused = new CompletionException(new IOException("Connection refused"));
    private final List<String> lines = new ArrayList<>();
    private final UnreachablePeerLog log = new UnreachablePeerLog(lines::add, lines::add);

    @Test
    void logsOnceThenRarelyAndOnReturn() {
        log.failed(PEER, refused, 0);
        log.failed(PEER, refused, GRACE_NANOS);
        log.failed(PEER, refused, GRACE_NANOS + REPEAT_NANOS - 1);
        log.failed(PEER, new TimeoutException(), GRACE_NANOS + REPEAT_NANOS);
        log.responded(PEER);
        log.responded(PEER);

        String peer = "name=two member=" + PEER.id() + " urls=[http://two:2380]";
        assertThat(lines)
                .containsExactly(
                        "peer is unreachable " + peer + ": Connection refused",
                        "peer is unreachable " + peer + ": the handshake timed out",
                        "peer is reachable " + peer);
    }

    @Test
    void logsNewReasonOnceItPersists() {
        Throwable rejected = new IOException("this is member 8");
        List<Throwable> failures = List.of(refused, refused, new TimeoutException(), rejected, rejected, rejected);
        for (int i = 0; i < failures.size(); i++) {
            log.failed(PEER, failures.get(i), i * GRACE_NANOS);
        }

        assertThat(lines).hasSize(2);
        assertThat(lines.getLast()).endsWith(": this is member 8");
    }

    @Test
    void ignoresBriefOutages() {
        log.failed(PEER, refused, 0);
        log.failed(PEER, refused, GRACE_NANOS - 1);
        log.responded(PEER);
        log.failed(PEER, refused, 2 * GRACE_NANOS);

        assertThat(lines).isEmpty();
    }
}
