package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

/** Decides which data formats the cluster can use. Thread-safe, but only the membership thread calls {@link #raise}. */
final class FormatUpgrade {

    private final Consensus consensus;
    private final KnownMembers known;
    private final Handshakes handshakes;
    private final InstantSource clock;
    private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

    FormatUpgrade(Consensus consensus, KnownMembers known, Handshakes handshakes, InstantSource clock) {
        this.consensus = consensus;
        this.known = known;
        this.handshakes = handshakes;
        this.clock = clock;
    }

    /**
     * Proposes data format 2, which the v3 API needs, once all members support it. The cluster upgrades to a later
     * format only when a command needs that format.
     */
    void raise() {
        if (proposal.isDone() && consensus.applied().state().format() == DataFormat.ONE && supports(DataFormat.TWO)) {
            proposal = consensus.propose(new Command.RaiseFormat(DataFormat.TWO, clock.instant()));
        }
    }

    /**
     * Whether the cluster uses this data format or all members support it. A member that has published its attributes
     * must be reachable. The others have never served a client and are assumed to support the format, except for an
     * initial member that has reported an older one.
     */
    boolean supports(DataFormat format) {
        State state = consensus.applied().state();
        if (state.format().compareTo(format) >= 0) {
            return true;
        }
        // While the log is replayed, only the stored membership shows who has published.
        return allSupport(state.membership(), format) && allSupport(known.membership(), format);
    }

    private boolean allSupport(Membership membership, DataFormat format) {
        return membership.members().stream().allMatch(member -> handshakes.supports(member, format));
    }
}
