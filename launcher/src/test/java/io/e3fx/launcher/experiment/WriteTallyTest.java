package io.e3fx.launcher.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WriteTallyTest {

    @Test
    void measuresOutageFromFirstFailureToNextSuccess() {
        WriteTally failing =
                WriteTally.EMPTY.withWrite(0, 5, true).withWrite(10, 30, false).withWrite(40, 60, false);
        WriteTally recovered = failing.withWrite(70, 75, true).withWrite(80, 90, true);

        assertThat(failing.isAvailable()).isFalse();
        assertThat(failing.writes()).isEqualTo(new Observation.Writes(1, 2, Duration.ofNanos(50)));
        assertThat(recovered.isAvailable()).isTrue();
        assertThat(recovered.writes()).isEqualTo(new Observation.Writes(3, 2, Duration.ofNanos(65)));
    }
}
