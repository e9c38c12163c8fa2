package io.e3fx.launcher.cluster.files;

import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cluster.files.ProcessTable.Exit;
import io.e3fx.launcher.cluster.files.ProcessTable.Run;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/** Keeps {@code processes.json} up to date. Thread-safe. */
public final class ProcessTableFile {

    private final ClusterFiles files;
    private ProcessTable runs;
    private boolean isClosed;

    public ProcessTableFile(ClusterFiles files) {
        this.files = files;
        this.runs = files.processTable();
    }

    /** Records the start or exit of a process, and ignores other events. */
    public void onEvent(ClusterEvent event) {
        switch (event) {
            case ClusterEvent.ProcessStarted(var member, var pid) -> started(member, pid);
            case ClusterEvent.ProcessFound(var member, var pid) -> started(member, pid);
            case ClusterEvent.Stopped(var member) -> exited(member, new Exit(true, OptionalInt.empty()));
            case ClusterEvent.Died(var member, var exitCode, var lastLogLines) ->
                exited(
                        member,
                        new Exit(false, exitCode, new ProcessState.Failed(exitCode, lastLogLines).failureMessage()));
            case ClusterEvent.PortShifted _,
                    ClusterEvent.PortsOwnedByOtherCluster _,
                    ClusterEvent.PortsAssigned _,
                    ClusterEvent.Listening _,
                    ClusterEvent.StillStarting _,
                    ClusterEvent.Ready _,
                    ClusterEvent.LeaderKnown _,
                    ClusterEvent.Paused _,
                    ClusterEvent.Resumed _,
                    ClusterEvent.Isolated _,
                    ClusterEvent.Slowed _,
                    ClusterEvent.Injected _,
                    ClusterEvent.Healed _,
                    ClusterEvent.Added _,
                    ClusterEvent.Removed _,
                    ClusterEvent.Wiped _,
                    ClusterEvent.ChangeUnfinished _,
                    ClusterEvent.WaitingForSpace _ -> {}
        }
    }

    /**
     * Stops updating the file. A detached member may exit after another process has become the cluster's owner, and
     * recording that exit here would overwrite the new owner's file.
     */
    public synchronized void close() {
        isClosed = true;
    }

    public synchronized void forget(String member) {
        save(runs.without(member));
    }

    private synchronized void started(String member, long pid) {
        ProcessHandle.of(pid)
                .map(ProcessIdentity::of)
                .ifPresent(process -> save(runs.with(member, new Run(process, Optional.empty()))));
    }

    private synchronized void exited(String member, Exit end) {
        runs.run(member).ifPresent(run -> save(runs.with(member, new Run(run.process(), Optional.of(end)))));
    }

    private void save(ProcessTable next) {
        if (isClosed) {
            return;
        }
        runs = next;
        try {
            files.saveProcessTable(next);
        } catch (AtomicFile.BlockedException e) {
            System.getLogger(ProcessTableFile.class.getName())
                    .log(System.Logger.Level.WARNING, "member status may be out of date: " + e.getMessage());
        } catch (IOException _) {
            // Ignore the failure: the file is only informational, and the members themselves report a full disk.
        }
    }
}
