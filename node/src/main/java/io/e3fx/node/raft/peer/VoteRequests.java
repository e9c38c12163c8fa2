package io.e3fx.node.raft.peer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;

/** Asks other members for their votes, when this member may. Thread-safe; blocks, until Ratis interrupts. */
public final class VoteRequests {
    /** How long this member repeats its question to founders that may not vote yet. */
    private static final Duration AMONG_FOUNDERS = Duration.ofMillis(500);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Sender sender;
    private final Candidacy candidacy;
    private final FirstElection first;
    private final Preparation preparation;

    /** Brings a request to the member that it is for. */
    @FunctionalInterface
    interface Sender {
        /** Waits for the answer. */
        RequestVoteReplyProto send(RequestVoteRequestProto request) throws IOException;
    }

    /** The work that must be done before this member asks for a vote. */
    @FunctionalInterface
    interface Preparation {
        /**
         * Does the work.
         *
         * @throws IOException when it failed; then this member asks for no vote
         */
        void prepare(RequestVoteRequestProto request) throws IOException;
    }

    /** Whether this member may ask for votes. Thread-safe. */
    @FunctionalInterface
    public interface Candidacy {
        Standing standing();
    }

    /** Whether a member may ask for votes. */
    public enum Standing {
        /** It must not: it has no vote of its own, or the others do not know its data directory. */
        REFUSED,
        /** It must wait, and asks as soon as it may; see {@link FirstElection}. */
        HELD_BACK,
        /** It may, but other founders may still have to wait. */
        AMONG_FOUNDERS,
        /** It may. */
        FREE
    }

    VoteRequests(Sender sender, Candidacy candidacy, FirstElection first, Preparation preparation) {
        this.sender = sender;
        this.candidacy = candidacy;
        this.first = first;
        this.preparation = preparation;
    }

    /** Asks one member. */
    RequestVoteReplyProto ask(RequestVoteRequestProto request) throws IOException {
        first.isStanding();
        awaitFreedom();
        preparation.prepare(request);
        long end = System.nanoTime() + AMONG_FOUNDERS.toNanos();
        while (true) {
            try {
                return sender.send(request);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                boolean isLate = System.nanoTime() - end >= 0;
                if (isLate || candidacy.standing() != Standing.AMONG_FOUNDERS) {
                    throw e;
                }
            }
            pause();
        }
    }

    /**
     * Waits until this member may ask. Ends with the round of the election at the latest: Ratis interrupts then, and begins
     * the next one.
     */
    private void awaitFreedom() throws IOException {
        Standing standing = candidacy.standing();
        while (standing == Standing.HELD_BACK) {
            pause();
            standing = candidacy.standing();
        }
        if (standing == Standing.REFUSED) {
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
