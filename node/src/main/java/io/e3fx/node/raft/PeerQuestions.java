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
import io.e3fx.node.raft.peer.PeerMessages.Introduction;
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

/**
 * The questions of a member before it takes part. Each goes to all peers at once, and blocks until the time is over at most.
 * Each throws an {@link UncheckedIOException} when so many peers speak another protocol that the rest are no majority.
 */
public final class PeerQuestions {
    private final PeerNetwork network;

    /**
     * Creates it, with the TLS of the other members.
     *
     * @param tls empty when they speak no TLS
     */
    public PeerQuestions(Optional<PeerTls> tls) {
        this.network = new PeerNetwork(Optional.empty(), tls, Optional.empty(), PeerCalls.MOST_ANSWER_BYTES);
    }

    /** A peer URL, and this member's introduction, if it makes one there. */
    private record Call(MemberUrl url, Optional<Introduction> introduction) {
        byte[] request() {
            return introduction.map(Introduction::toBytes).orElse(new byte[0]);
        }
    }

    /**
     * Asks the peers what they know of the cluster.
     *
     * @param peers where members may be
     * @param most how long to wait for peers that do not answer
     * @return the answers; none from peers that are silent or speak other messages
     */
    public List<ClusterInfo> tell(Collection<MemberUrl> peers, Duration most) {
        List<Call> calls =
                peers.stream().map(url -> new Call(url, Optional.empty())).toList();
        return ask(calls, PeerCalls.TELL, most, ClusterInfoCodec::decode);
    }

    /**
     * Asks the members that this one knew when it last ran whether it was removed since.
     *
     * @param self this member
     * @param cluster its cluster
     * @param peers the file of what it knows of the others
     * @param most how long to wait for members that do not answer
     * @return whether a leader says that this member was removed and has no vote any more
     * @throws IOException when the file cannot be read
     */
    public boolean isRemoved(RaftSettings.Self self, RaftSettings.Cluster cluster, Path peers, Duration most)
            throws IOException {
        Membership known = new KnownMembers(cluster.founders(), peers, membership -> {}).membership();
        List<Call> calls = new ArrayList<>();
        for (ClusterMember member : known.members()) {
            Introduction introduction = new Introduction(known.clusterId(), self.member(), self.data(), member.id());
            if (!member.id().equals(self.member())) {
                member.peerUrls().forEach(url -> calls.add(new Call(url, Optional.of(introduction))));
            }
        }
        return ask(calls, PeerCalls.INTRODUCE, most, View::of).stream()
                .anyMatch(view ->
                        view.verdict() == Verdict.REMOVED && view.votes().isWithout(self.member(), 0));
    }

    private <T> List<T> ask(List<Call> calls, int kind, Duration most, Function<byte[], T> decode) {
        List<PeerLink> links =
                calls.stream().map(call -> network.link(call.url())).toList();
        try {
            List<CompletableFuture<Optional<T>>> answers = new ArrayList<>();
            for (int i = 0; i < calls.size(); i++) {
                answers.add(links.get(i)
                        .call(kind, calls.get(i).request(), most)
                        .thenApply(bytes -> decoded(decode, bytes))
                        .exceptionally(_ -> Optional.empty()));
            }
            List<T> responses =
                    answers.stream().flatMap(answer -> answer.join().stream()).toList();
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
            return Optional.empty(); // Another program, or another version of this one.
        }
    }
}
