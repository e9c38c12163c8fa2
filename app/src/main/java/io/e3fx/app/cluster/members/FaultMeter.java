package io.e3fx.app.cluster.members;

import io.e3fx.launcher.cluster.owner.ClusterCommand;

/** Measures how long a command stops writes. Called on the FX thread. */
@FunctionalInterface
public interface FaultMeter {

    FaultMeter NONE = () -> Baseline.NONE;

    /** The write that must precede a fault, so that the outage has a known start. */
    @FunctionalInterface
    interface Baseline {
        Baseline NONE = () -> {};

        /** Blocks until the write is acknowledged, or a short timeout has elapsed. */
        void await() throws InterruptedException;
    }

    /** Starts measuring. The caller awaits the baseline, and then injects the fault. */
    Baseline startMeasuring();

    static boolean canStopWrites(ClusterCommand command) {
        return switch (command) {
            case ClusterCommand.Stop _,
                    ClusterCommand.Kill _,
                    ClusterCommand.Pause _,
                    ClusterCommand.Lead _,
                    ClusterCommand.Isolate _,
                    ClusterCommand.Slow _,
                    ClusterCommand.Inject _,
                    ClusterCommand.Remove _,
                    ClusterCommand.Wipe _ -> true;
            case ClusterCommand.Start _,
                    ClusterCommand.StartAfter _,
                    ClusterCommand.Resume _,
                    ClusterCommand.Heal _,
                    ClusterCommand.Add _,
                    ClusterCommand.Promote _,
                    ClusterCommand.Reset _,
                    ClusterCommand.Down _ -> false;
        };
    }
}
