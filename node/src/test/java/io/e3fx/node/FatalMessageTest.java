package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FatalMessageTest {
    @Test
    void aFullDiskIsOneLineWithoutATrace() {
        assertThat(FatalMessage.of(
                        "the log cannot be written (in /data/member/wal)",
                        new IllegalStateException("task failed", new IOException("No space left on device"))))
                .isEqualTo(new FatalMessage(
                        "No space left on device: free disk space, then start this member again; the log cannot be written (in /data/member/wal)",
                        Optional.empty()));
    }

    @Test
    void aMistakeOfOurOwnKeepsItsTrace() {
        IllegalStateException mistake = new IllegalStateException("what is due does not exist");
        assertThat(FatalMessage.of("entry 7 of the log cannot be applied", mistake))
                .isEqualTo(new FatalMessage(
                        "this member ends: entry 7 of the log cannot be applied", Optional.of(mistake)));
    }
}
