package io.e3fx.client.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class InFlightTest {

    @Test
    void errorInARequestReachesTheCaller() {
        List<Integer> sent = new CopyOnWriteArrayList<>();

        assertThatThrownBy(() -> InFlight.each(Scheduler.SYSTEM, List.of(1, 2), 1, () -> false, item -> {
                    sent.add(item);
                    throw new NoClassDefFoundError();
                }))
                .hasCauseInstanceOf(NoClassDefFoundError.class);
        assertThat(sent).containsExactly(1);
    }
}
