package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.storage.UnusableDataException;
import io.e3fx.os.ExitCause;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FatalMessageTest {
    @Test
    void reportsFullDiskInOneLineWithoutTrace() {
        assertThat(FatalMessage.of(
                        "cannot write the Raft log (in /data/member/wal)",
                        new IllegalStateException("task failed", new IOException("No space left on device"))))
                .isEqualTo(new FatalMessage(
                        "No space left on device: free disk space, then restart this member; cannot write the Raft log (in /data/member/wal)",
                        Optional.empty()));
    }

    @Test
    void includesTraceForBugs() {
        IllegalStateException mistake = new IllegalStateException("what is due does not exist");
        assertThat(FatalMessage.of("cannot apply Raft log entry 7", mistake))
                .isEqualTo(new FatalMessage(
                        "this member is exiting: cannot apply Raft log entry 7", Optional.of(mistake)));
    }

    @Test
    void exitCauseDoesNotDependOnOurMessages() {
        assertThat(FatalMessage.exitCause(new IOException(new UnusableDataException("any"))))
                .isEqualTo(ExitCause.UNUSABLE_DATA);
        assertThat(FatalMessage.exitCause(new IOException("ca.crt is corrupt"))).isEqualTo(ExitCause.UNKNOWN);
        assertThat(FatalMessage.exitCause(new IOException("No space left on device")))
                .isEqualTo(ExitCause.DISK_FULL);
    }
}
