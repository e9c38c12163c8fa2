package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.raft.peer.VoteRequests.Eligibility;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedSupplier;
import org.junit.jupiter.api.Test;

class VoteRequestsTest {
    private static final VoteRequests.Sync NOTHING = _ -> {};
    private static final VoteRequests.Sync FAILING = _ -> {
        throw new IOException("no disk");
    };

    private final List<String> sent = new ArrayList<>();
    private int failures;

    /**
     * A member that may not campaign pauses Ratis's elections, but Ratis may already have started one. The vote
     * requests of that election must not be sent, because Ratis shuts down if a peer responds that the candidate is not
     * a voter.
     */
    @Test
    void ineligibleMemberRequestsNoVotes() throws IOException {
        Queue<Eligibility> eligibilities = new ArrayDeque<>(List.of(Eligibility.DENIED, Eligibility.ALLOWED));
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        VoteRequests votes = new VoteRequests(this::send, eligibilities::element, first(), NOTHING, NOTHING);

        assertThatThrownBy(() -> votes.requestVote(request))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not allowed to campaign");
        assertThat(sent).isEmpty();

        eligibilities.remove();
        votes.requestVote(request);
        assertThat(sent).containsExactly("requestVote");
    }

    @Test
    void waitsUntilEligibleThenRetriesFailedVoteRequestDuringBootstrap() throws IOException {
        Queue<Eligibility> eligibilities = new ArrayDeque<>(List.of(
                Eligibility.DEFERRED, Eligibility.DEFERRED, Eligibility.BOOTSTRAPPING, Eligibility.BOOTSTRAPPING));
        failures = 1;
        VoteRequests votes = new VoteRequests(this::send, eligibilities::remove, first(), NOTHING, NOTHING);
        votes.requestVote(RequestVoteRequestProto.getDefaultInstance());
        assertThat(eligibilities).isEmpty();
        assertThat(sent).containsExactly("requestVote", "requestVote");
    }

    @Test
    void stopsWaitingForEligibilityWhenInterrupted() {
        VoteRequests votes = new VoteRequests(this::send, () -> Eligibility.DEFERRED, first(), NOTHING, NOTHING);
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> votes.requestVote(request)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void syncsOwnVoteWhileRequestIsInFlight() throws IOException {
        List<String> steps = new ArrayList<>();
        VoteRequests.Sender sender = _ -> {
            steps.add("request");
            return () -> {
                steps.add("response");
                return RequestVoteReplyProto.getDefaultInstance();
            };
        };
        new VoteRequests(sender, () -> Eligibility.ALLOWED, first(), _ -> steps.add("log"), _ -> steps.add("vote"))
                .requestVote(RequestVoteRequestProto.getDefaultInstance());
        assertThat(steps).containsExactly("log", "request", "vote", "response");
    }

    @Test
    void countsNoVoteUnlessOwnVoteIsSynced() {
        VoteRequests votes = new VoteRequests(this::send, () -> Eligibility.ALLOWED, first(), NOTHING, FAILING);
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        assertThatThrownBy(() -> votes.requestVote(request)).hasMessage("no disk");
    }

    @Test
    void requestsNoVotesUnlessLogIsSynced() {
        VoteRequests votes = new VoteRequests(this::send, () -> Eligibility.ALLOWED, first(), FAILING, NOTHING);
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        assertThatThrownBy(() -> votes.requestVote(request)).hasMessage("no disk");
        assertThat(sent).isEmpty();
    }

    @Test
    void bootstrappingMemberRetriesVoteRequestUntilElectionTimeout() throws IOException {
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        failures = 60;
        new VoteRequests(this::send, () -> Eligibility.BOOTSTRAPPING, first(), NOTHING, NOTHING).requestVote(request);
        assertThat(sent).hasSize(61);

        failures = 60;
        VoteRequests impatient = new VoteRequests(
                this::send, () -> Eligibility.BOOTSTRAPPING, first(TimeDuration.ONE_MILLISECOND), NOTHING, NOTHING);
        assertThatThrownBy(() -> impatient.requestVote(request)).hasMessage("not reached");
    }

    private static FirstElection first() {
        return first(TimeDuration.ONE_MINUTE);
    }

    private static FirstElection first(TimeDuration electionTimeout) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, electionTimeout);
        return new FirstElection(properties);
    }

    private CheckedSupplier<RequestVoteReplyProto, IOException> send(RequestVoteRequestProto request) {
        sent.add("requestVote");
        return this::receive;
    }

    private RequestVoteReplyProto receive() throws IOException {
        if (failures-- > 0) {
            throw new IOException("not reached");
        }
        return RequestVoteReplyProto.getDefaultInstance();
    }
}
