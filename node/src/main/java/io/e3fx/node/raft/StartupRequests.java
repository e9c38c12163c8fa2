package io.e3fx.node.raft;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.peer.PeerLink;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.members.KnownMembers;
import io.e3fx.node.raft.peer.PeerCalls;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Verdict;
import io.e3fx.node.raft.peer.PeerMessages.View;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.tls.PeerTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests that a member makes before it starts Raft. Each request is sent to all peers in parallel and blocks for
 * at most its timeout. It throws an {@link UncheckedIOException} if so many peers use an incompatible protocol that a
 * quorum is impossible.
 */
public final class StartupRequests {
    private static final Logger LOG = LoggerFactory.getLogger(StartupRequests.class);

    private final PeerNetwork network;

    public StartupRequests(Optional<PeerTls> tls) {
        this.network = new PeerNetwork(Optional.empty(), tls, Optional.empty(), PeerCalls.MAX_RESPONSE_BYTES);
    }

    /** A peer URL and the handshake to send there, if any. */
    private record Call(MemberUrl url, Optional<Handshake> handshake) {
        byte[] request() {
            return handshake.map(Handshake::toBytes).orElse(new byte[0]);
        }
    }

    /** Fetches the cluster info from each peer. Unresponsive and incompatible peers are omitted from the result. */
    public List<ClusterInfo> fetchClusterInfo(Collection<MemberUrl> peers, Duration timeout) {
        List<Call> calls =
                peers.stream().map(url -> new Call(url, Optional.empty())).toList();
        return callAll(calls, PeerCalls.CLUSTER_INFO, timeout, ClusterInfoCodec::decode);
    }

    /**
     * Repeats {@link #fetchClusterInfo} while the peers are too slow to respond. The result is empty without a retry if
     * a handshake is rejected or all peers are down.
     *
     * @param deadline the time after which no further attempt starts
     */
    public List<ClusterInfo> awaitClusterInfo(Collection<MemberUrl> peers, Duration timeout, Duration deadline) {
        long endNanos = System.nanoTime() + deadline.toNanos();
        do {
            long startNanos = System.nanoTime();
            List<ClusterInfo> infos = fetchClusterInfo(peers, timeout);
            boolean hasTimedOut = infos.isEmpty() && PeerNetwork.mayHaveTimedOut(startNanos);
            if (!hasTimedOut || peers.stream().anyMatch(network::wasRejected)) {
                return infos;
            }
            LOG.warn("no peer responded in time: peers={}", peers);
        } while (System.nanoTime() - endNanos < 0 && !Thread.currentThread().isInterrupted());
        return List.of();
    }

    /**
     * Asks the last known peers whether this member has been removed.
     *
     * @param peers the file with the last known membership
     * @return whether a leader reports that this member was removed and is no longer a voter
     * @throws IOException if the file cannot be read
     */
    public boolean isRemoved(RaftSettings.Self self, RaftSettings.Cluster cluster, Path peers, Duration timeout)
            throws IOException {
        KnownMembers stored = new KnownMembers(cluster.initialMembers(), peers, membership -> {});
        if (stored.needsDataId(self.member())) {
            // No majority has accepted this member yet. These handshakes have no digest of its initial state, so the
            // peers would record a data directory that it may have to replace. It learns of a removal once it runs.
            return false;
        }
        Membership known = stored.membership();
        List<Call> calls = new ArrayList<>();
        for (ClusterMember member : cluster.movedPeers().applyTo(known).members()) {
            Handshake handshake =
                    new Handshake(cluster.initialMembers().peerClusterId(), self.member(), self.dataId(), member.id());
            if (!member.id().equals(self.member())) {
                member.peerUrls().forEach(url -> calls.add(new Call(url, Optional.of(handshake))));
            }
        }
        return callAll(calls, PeerCalls.HANDSHAKE, timeout, View::of).stream()
                .anyMatch(view ->
                        view.verdict() == Verdict.REMOVED && view.votes().confirmsRemoval(self.member(), 0));
    }

    private <T> List<T> callAll(List<Call> calls, int kind, Duration timeout, Function<byte[], T> decode) {
        List<PeerLink> links =
                calls.stream().map(call -> network.link(call.url())).toList();
        try {
            List<CompletableFuture<Optional<T>>> futures = new ArrayList<>();
            for (int i = 0; i < calls.size(); i++) {
                futures.add(links.get(i)
                        .call(kind, calls.get(i).request(), timeout)
                        .thenApply(bytes -> decoded(decode, bytes))
                        .exceptionally(_ -> Optional.empty()));
            }
            List<T> responses =
                    futures.stream().flatMap(future -> future.join().stream()).toList();
            requireCompatible(calls);
            return responses;
        } finally {
            links.forEach(PeerLink::close);
        }
    }

    private void requireCompatible(List<Call> calls) {
        List<String> incompatible = calls.stream()
                .map(Call::url)
                .filter(network::isIncompatible)
                .map(MemberUrl::text)
                .toList();
        if (incompatible.size() > calls.size() / 2) {
            throw new UncheckedIOException(
                    new IOException("cannot form a quorum: an incompatible release of e3fx, or another"
                            + " program, listens at " + String.join(" and ", incompatible)
                            + "; stop all members, then start them with the same release"));
        }
    }

    private static <T> Optional<T> decoded(Function<byte[], T> decode, byte[] bytes) {
        try {
            return Optional.of(decode.apply(bytes));
        } catch (CorruptDataException e) {
            return Optional.empty(); // The peer is not e3fx, or runs an incompatible version.
        }
    }
}
