package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.local.StartProgress.State;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StartProgressTest {

    @Test
    void tracksEachMember() {
        Endpoint endpoint = Endpoint.parse("127.0.0.1:22379");
        StartProgress progress = StartProgress.of(Stream.of("etcd1", "etcd2", "etcd3")
                        .map(name -> FakeControl.member(Path.of("cluster"), name, endpoint))
                        .toList())
                .after(new ClusterEvent.Listening("etcd1", endpoint))
                .after(new ClusterEvent.Ready("etcd2", endpoint))
                .after(new ClusterEvent.Died("etcd3", OptionalInt.of(1), List.of()));

        assertThat(states(progress)).containsExactly(State.IN_PROGRESS, State.DONE, State.FAILED);
    }

    private static List<State> states(StartProgress progress) {
        return progress.steps().stream().map(StartProgress.Step::state).toList();
    }
}
