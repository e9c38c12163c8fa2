package io.e3fx.node.recovery;

import io.e3fx.snapshot.recovery.Doubts;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import java.util.Set;

/** A state, and what a {@link Salvage} or a {@link ValueCheck} has found doubtful about it. */
record Recovered(Replay replay, Doubts doubts, Set<Caveat> caveats) {
    Recovered(Replay replay) {
        this(replay, Doubts.NONE, Set.of());
    }
}
