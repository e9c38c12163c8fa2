package io.e3fx.app.cluster.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.FakeLeases;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.Scheduler;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeasesViewModelTest {

    private static final Instant START = Instant.EPOCH;

    private final FakeLeases cluster = new FakeLeases();
    private final Deque<Runnable> work = new ArrayDeque<>();
    private final List<String> ended = new ArrayList<>();
    private Instant now = START;
    private final LeasesViewModel model = new LeasesViewModel(
            cluster.leases(), new Background(work::add, new FxMailbox(Scheduler.SYSTEM, Runnable::run)), () -> now);

    @BeforeEach
    void listen() {
        model.onKeepAliveStopped((id, reason) -> ended.add(id + " " + reason.isPresent()));
    }

    @Test
    void pollsPeriodicallyAndBeforeLeaseExpires() {
        cluster.put(7, START.plusSeconds(60), "/a");
        tickAt(0);
        assertThat(listed()).containsExactly(7L);
        cluster.put(8, START.plusSeconds(9));
        tickAt(4);
        assertThat(listed()).containsExactly(7L);
        tickAt(5);
        assertThat(listed()).containsExactly(7L, 8L);
        cluster.put(9, START.plusSeconds(60));
        tickAt(6);
        assertThat(listed()).containsExactly(7L, 8L);
        tickAt(7);
        assertThat(listed()).containsExactly(7L, 8L, 9L);
    }

    @Test
    void keepsLastListWhenClusterIsUnreachable() {
        cluster.put(7, START.plusSeconds(60));
        tickAt(0);
        cluster.loseResponses(1);
        tickAt(5);
        assertThat(model.problemProperty().get()).isPresent();
        assertThat(listed()).containsExactly(7L);
        tickAt(10);
        assertThat(model.problemProperty().get()).isEmpty();
    }

    @Test
    void reportsOnlyUnexpectedKeepAliveStops() {
        cluster.put(7, START.plusSeconds(60));
        cluster.put(8, START.plusSeconds(60));
        model.keepAlive(7);
        model.keepAlive(8);
        assertThat(model.keptAliveProperty().get()).containsExactlyInAnyOrder(7L, 8L);
        model.release(7);
        assertThat(model.keptAliveProperty().get()).containsExactly(8L);
        cluster.remove(8);
        work();
        assertThat(ended).containsExactly("8 false");
        assertThat(model.keptAliveProperty().get()).isEmpty();
    }

    @Test
    void doesNotRevokeLeaseWhoseKeysChanged() {
        cluster.put(7, START.plusSeconds(60), "/a");
        tickAt(0);
        Lease shown = model.listedProperty().get().orElseThrow().leases().getFirst();
        cluster.put(7, START.plusSeconds(60), "/a", "/b");
        List<Optional<Lease>> results = new ArrayList<>();
        model.revoke(shown, results::add, failure -> {
            throw new AssertionError(failure);
        });
        work();
        assertThat(results.getFirst().orElseThrow().keys()).containsExactly(Key.of("/a"), Key.of("/b"));
        assertThat(listed()).containsExactly(7L);
        model.revoke(results.removeFirst().orElseThrow(), results::add, failure -> {
            throw new AssertionError(failure);
        });
        work();
        assertThat(results).containsExactly(Optional.empty());
        assertThat(listed()).isEmpty();
    }

    private List<Long> listed() {
        return model.listedProperty().get().map(ClusterLeases.Listed::leases).orElse(List.of()).stream()
                .map(Lease::id)
                .toList();
    }

    private void tickAt(int second) {
        now = START.plusSeconds(second);
        model.tick();
        work();
    }

    private void work() {
        while (!work.isEmpty()) {
            work.remove().run();
            // A task that is cancelled by its own callback interrupts this thread. Clear the flag, as an executor
            // would.
            var _ = Thread.interrupted();
        }
    }
}
