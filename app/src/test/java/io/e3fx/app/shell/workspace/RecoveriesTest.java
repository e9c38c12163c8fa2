package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Attempt;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestKit;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RecoveriesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    @Test
    void retriesReadThatFailsAfterRecoveryOnlyOnce() {
        List<Runnable> inFlight = new ArrayList<>();
        List<EtcdException> errors = new ArrayList<>();
        Recoveries recoveries = new Recoveries(() -> true);
        Background background = new Background(inFlight::add, new FxMailbox(kit.clock(), Runnable::run))
                .observingReads(recoveries::readStarted);
        Runnable read = () -> {
            var _ = background.request(RecoveriesTest::fail, _ -> {}, errors::add);
        };
        recoveries.add(() -> {
            if (!errors.isEmpty()) {
                read.run();
            }
        });

        read.run();
        recoveries.announce();
        inFlight.removeFirst().run();
        assertThat(inFlight).hasSize(1);

        inFlight.removeFirst().run();
        assertThat(errors).hasSize(2);
        assertThat(inFlight).isEmpty();
    }

    private static String fail() throws EtcdException {
        ConnectException down = new ConnectException();
        throw new UnavailableException(List.of(Attempt.of(Endpoint.parse("a:1"), down)), down);
    }
}
