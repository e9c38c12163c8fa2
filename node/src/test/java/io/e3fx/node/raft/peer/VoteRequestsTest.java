package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.raft.peer.VoteRequests.Standing;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.junit.jupiter.api.Test;

class VoteRequestsTest {
    private static final VoteRequests.Preparation NOTHING = _ -> {};

    private final List<String> sent = new ArrayList<>();
    private int failures;

    /** Ratis may campaign before its elections are paused, and shuts down if a peer responds that it is not a voter. */
    @Test
    void whoMayNotStandForElectionAsksForNoVote() throws IOException {
        Queue<Standing> standings = new ArrayDeque<>(List.of(Standing.REFUSED, Standing.FREE));
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        VoteRequests votes = new VoteRequests(this::send, standings::element, first(), NOTHING);

        assertThatThrownBy(() -> votes.ask(request))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not allowed to campaign");
        assertThat(sent).isEmpty();

        standings.remove();
        votes.ask(request);
        assertThat(sent).containsExactly("requestVote");
    }

    @Test
    void aFounderThatIsHeldBackAsksAsSoonAsItMayAndAgainWhileOthersAreHeldBack() throws IOException {
        Queue<Standing> standings = new ArrayDeque<>(
                List.of(Standing.HELD_BACK, Standing.HELD_BACK, Standing.AMONG_FOUNDERS, Standing.AMONG_FOUNDERS));
        failures = 1;
        VoteRequests votes = new VoteRequests(this::send, standings::remove, first(), NOTHING);
        votes.ask(RequestVoteRequestProto.getDefaultInstance());
        assertThat(standings).isEmpty();
        assertThat(sent).containsExactly("requestVote", "requestVote");
    }

    @Test
    void oneThatIsHeldBackGivesUpWhenItsRoundOfTheElectionIsOver() {
        VoteRequests votes = new VoteRequests(this::send, () -> Standing.HELD_BACK, first(), NOTHING);
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> votes.ask(request)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void whoseVoteIsNotOnTheDiskAsksForNone() {
        VoteRequests votes = new VoteRequests(this::send, () -> Standing.FREE, first(), _ -> {
            throw new IOException("no disk");
        });
        RequestVoteRequestProto request = RequestVoteRequestProto.getDefaultInstance();
        assertThatThrownBy(() -> votes.ask(request)).hasMessage("no disk");
        assertThat(sent).isEmpty();
    }

    private static FirstElection first() {
        return new FirstElection(new RaftProperties());
    }

    private RequestVoteReplyProto send(RequestVoteRequestProto request) throws IOException {
        sent.add("requestVote");
        if (failures-- > 0) {
            throw new IOException("not reached");
        }
        return RequestVoteReplyProto.getDefaultInstance();
    }
}
