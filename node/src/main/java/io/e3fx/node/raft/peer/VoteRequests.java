package io.e3fx.node.raft.peer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Sends vote requests once this member is allowed to campaign. A call may block until Ratis interrupts the calling
 * thread. Thread-safe.
 */
public final class VoteRequests {

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Sender sender;
    private final Candidacy candidacy;
    private final FirstElection first;
    private final Sync logSync;
    private final Sync voteSync;

    /** Sends a vote request to its recipient. */
    @FunctionalInterface
    interface Sender {
        /** Does not block. The returned supplier waits for the response. */
        CheckedSupplier<RequestVoteReplyProto, IOException> send(RequestVoteRequestProto request) throws IOException;
    }

    /** Blocks until a part of this member's state is durable. */
    @FunctionalInterface
    interface Sync {
        void await(RequestVoteRequestProto request) throws IOException;
    }

    /** Whether this member may ask for votes. Thread-safe. */
    @FunctionalInterface
    public interface Candidacy {
        Eligibility eligibility();
    }

    /** Whether a member may ask for votes. */
    public enum Eligibility {
        /**
         * The member must not request votes, because it is not a voter or its peers have not recorded its data
         * directory ID.
         */
        DENIED,
        /** The member must wait before it requests votes; see {@link FirstElection}. */
        DEFERRED,
        /**
         * The member may request votes, but the cluster is still bootstrapping, so its peers might not be ready to
         * vote.
         */
        BOOTSTRAPPING,
        ALLOWED
    }

    /**
     * Creates an instance.
     *
     * @param logSync must succeed before a request is sent
     * @param voteSync must succeed before a response counts
     */
    VoteRequests(Sender sender, Candidacy candidacy, FirstElection first, Sync logSync, Sync voteSync) {
        this.sender = sender;
        this.candidacy = candidacy;
        this.first = first;
        this.logSync = logSync;
        this.voteSync = voteSync;
    }

    /** Requests one member's vote. */
    RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        first.onCampaign();
        awaitEligibility();
        logSync.await(request);
        // During bootstrap, retry a failed request, because the peer may soon be allowed to vote. Giving up would delay
        // the election by an election timeout.
        long end = System.nanoTime() + first.electionTimeout().toNanos();
        while (true) {
            try {
                // The voter syncs meanwhile. On a slow disk, one sync after the other would outlast every election.
                CheckedSupplier<RequestVoteReplyProto, IOException> response = sender.send(request);
                voteSync.await(request);
                return response.get();
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                boolean isLate = System.nanoTime() - end >= 0;
                if (isLate || candidacy.eligibility() != Eligibility.BOOTSTRAPPING) {
                    throw e;
                }
            }
            pause();
        }
    }

    /** Waits until this member may request votes, or until Ratis interrupts at the end of the election round. */
    private void awaitEligibility() throws IOException {
        Eligibility eligibility = candidacy.eligibility();
        while (eligibility == Eligibility.DEFERRED) {
            pause();
            eligibility = candidacy.eligibility();
        }
        if (eligibility == Eligibility.DENIED) {
            throw new IOException("this member is not allowed to campaign");
        }
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("not sent: this member is stopping");
        }
    }
}
