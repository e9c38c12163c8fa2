package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.ExitCause;
import io.e3fx.os.SystemError;
import java.nio.file.Path;

/** Determines why a member's process has exited, for its owner and for observers. */
record MemberExit(MemberLayout member) {

    Path file() {
        return member.logFile().resolveSibling(member.name() + ".exit");
    }

    /** Clears the previous cause, and tells the new process where to record its own. */
    ProcessBuilder prepare(ProcessBuilder process) {
        ExitCause.UNKNOWN.write(file());
        process.environment().put(ExitCause.FILE_VARIABLE, file().toString());
        return process;
    }

    /** Adds the cause to the failure of the member's latest process. */
    ProcessState.Failed explain(ProcessState.Failed failed) {
        if (failed.isKilled() || !failed.wasStarted()) {
            return failed;
        }
        return new ProcessState.Failed(failed.exitCode(), failed.lastLogLines(), failed.blocker(), cause(failed));
    }

    private ExitCause cause(ProcessState.Failed failed) {
        ExitCause recorded = ExitCause.read(file());
        if (recorded != ExitCause.UNKNOWN) {
            return recorded;
        }
        // A full copy-on-write file system may have rejected both the cause and the log line.
        boolean isDiskFull = failed.failureMessage()
                .map(line -> SystemError.fullDiskIn(line).isPresent())
                .orElseGet(() -> StorageStatus.isOnFullDisk(member.logFile()));
        return isDiskFull ? ExitCause.DISK_FULL : ExitCause.UNKNOWN;
    }
}
