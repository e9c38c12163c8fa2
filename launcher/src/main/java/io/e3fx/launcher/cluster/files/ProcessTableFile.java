package io.e3fx.launcher.cluster.files;

import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cluster.files.ProcessTable.Exit;
import io.e3fx.launcher.cluster.files.ProcessTable.Run;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.io.IOException;
import java.util.Optional;

/** Keeps {@code processes.json} up to date. Thread-safe. */
public final class ProcessTableFile {

    private final ClusterFiles files;
    private ProcessTable runs;
    private boolean isClosed;
    private boolean isSaved = true;

    public ProcessTableFile(ClusterFiles files) {
        this.files = files;
        this.runs = files.processTable();
    }

    /** Records the start, readiness or stop of a process, and ignores other events. */
    public void onEvent(ClusterEvent event) {
        switch (event) {
            case ClusterEvent.ProcessStarted(var member, var pid) -> started(member, pid, true);
            case ClusterEvent.ProcessFound(var member, var pid) -> started(member, pid, false);
            case ClusterEvent.Stopped(var member) -> setExit(member, Optional.of(Exit.STOPPED));
            case ClusterEvent.Ready(var member, var _) -> ready(member);
            case ClusterEvent.PortShifted _,
                    ClusterEvent.PortsOwnedByOtherCluster _,
                    ClusterEvent.PortsAssigned _,
                    ClusterEvent.Listening _,
                    ClusterEvent.StillStarting _,
                    ClusterEvent.Died _,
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

    private synchronized void started(String member, long pid, boolean isStarting) {
        ProcessHandle.of(pid)
                .map(ProcessIdentity::of)
                .ifPresent(process -> save(runs.with(member, new Run(process, Optional.empty(), isStarting))));
    }

    private synchronized void ready(String member) {
        runs.run(member).ifPresent(run -> setExit(member, run.exit()));
    }

    /** Records how the member's process has exited, or is about to. Empty withdraws an announced exit. */
    public synchronized void setExit(String member, Optional<Exit> exit) {
        runs.run(member).ifPresent(run -> save(runs.with(member, new Run(run.process(), exit))));
    }

    /** Records a failure, also of a member that never had a process. */
    public synchronized void failed(String member, ProcessState.Failed failed) {
        ProcessIdentity process = runs.run(member).map(Run::process).orElse(ProcessIdentity.NONE);
        Exit exit = new Exit(false, failed.exitCode(), failed.failureMessage(), failed.blocker());
        save(runs.with(member, new Run(process, Optional.of(exit))));
    }

    /** Records all processes whose exit no owner observed as stopped, so that they do not appear to have crashed. */
    public synchronized void markStopped() {
        runs.runs().forEach((member, run) -> {
            if (run.exit().isEmpty()) {
                setExit(member, Optional.of(Exit.STOPPED));
            }
        });
    }

    private void save(ProcessTable next) {
        if (isClosed || (isSaved && next.equals(runs))) {
            return;
        }
        runs = next;
        isSaved = false;
        try {
            files.saveProcessTable(next);
            isSaved = true;
        } catch (AtomicFile.BlockedException e) {
            System.getLogger(ProcessTableFile.class.getName())
                    .log(System.Logger.Level.WARNING, "member status may be out of date: " + e.getMessage());
        } catch (IOException _) {
            // Ignore the failure: the file is only informational, and the members themselves report a full disk.
        }
    }
}
