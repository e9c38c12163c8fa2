package io.e3fx.app.cluster.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.usage.StorageViewModel.State;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.launcher.usage.UsageNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class StorageViewModelTest {
    private final Queue<Runnable> pulses = new ArrayDeque<>();
    private int scans;
    private final StorageViewModel model = new StorageViewModel(
            progress -> {
                progress.scanned(1, 2);
                UsageNode root = new UsageNode(UsageNode.Kind.PREFIX, Bytes.EMPTY, 0, 0, 0, 0, List.of());
                scans++;
                return new Usage(scans, root, List.of(), List.of(), Optional.empty(), false, Optional.empty());
            },
            new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, pulses::add)));

    @Test
    void scansOnRequestAndKeepsLastResultOnCancel() {
        assertThat(scans).isZero();
        model.start();
        pulses.remove().run();

        model.start();
        assertThat(model.stateProperty().get()).isInstanceOf(State.Scanning.class);
        model.cancel();
        pulses.remove().run();

        assertThat(model.stateProperty().get()).isEqualTo(new State.Idle());
        assertThat(model.usageProperty().get().map(Usage::revision)).hasValue(1L);
    }
}
