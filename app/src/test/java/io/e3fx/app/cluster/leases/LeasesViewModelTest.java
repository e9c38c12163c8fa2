package io.e3fx.app.cluster.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.FakeLeases;
import io.e3fx.app.session.Revocation.State;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LeasesViewModelTest {

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    private final Instant start = clock.instant();
    private final FakeLeases cluster = new FakeLeases();
    private final Queue<Runnable> pulses = new ConcurrentLinkedQueue<>();
    private final List<String> ended = new ArrayList<>();
    private final List<RevokeReport> reports = new ArrayList<>();
    private final LeasesViewModel model = new LeasesViewModel(
            cluster.leases(clock),
            new Background(clock.executor("test"), new FxMailbox(clock, pulses::add)),
            Key::toString,
            (id, reason) -> ended.add(id + " " + reason.isPresent()));

    @Test
    void failedRevokeDoesNotResumeKeepAliveOnceViewModelIsClosed() {
        cluster.put(7);
        model.keepAlive(7);
        tickAt(0);
        model.list().poll().activeProperty().set(false);
        cluster.loseResponses(100);

        revoke(List.of(model.list().lease(7).orElseThrow()));
        model.close();
        work();

        assertThat(reports.getFirst().failure()).isPresent();
        assertThat(model.keptAliveProperty().get()).isEmpty();
    }

    @Test
    void explainsWhenMemberCannotListLeases() {
        cluster.simulateOldVersion();
        tickAt(0);
        assertThat(LeasesView.describe(
                        model.list().poll().failureProperty().get().orElseThrow(), Texts.load(), _ -> ""))
                .contains("3.3");
    }

    @Test
    void pollsOnlyWhileActiveAndUntilClosed() {
        tickAt(0);
        model.list().poll().activeProperty().set(false);
        cluster.put(7);
        clock.advance(Duration.ofSeconds(60));
        work();
        assertThat(listed()).isEmpty();
        tickAt(60);
        assertThat(listed()).containsExactly(7L);
        model.close();
        cluster.remove(7);
        model.list().poll().refresh();
        tickAt(120);
        assertThat(listed()).containsExactly(7L);
    }

    @Test
    void pollsPeriodically() {
        cluster.put(7, "/a");
        tickAt(0);
        assertThat(listed()).containsExactly(7L);
        cluster.put(8);
        tickAt(4);
        assertThat(listed()).containsExactly(7L);
        tickAt(5);
        assertThat(listed()).containsExactly(7L, 8L);
    }

    @Test
    void keepsLastListWhenClusterIsUnreachable() {
        cluster.put(7);
        tickAt(0);
        cluster.loseResponses(1);
        tickAt(5);
        assertThat(model.list().poll().failureProperty().get()).isPresent();
        assertThat(listed()).containsExactly(7L);
        tickAt(10);
        assertThat(model.list().poll().failureProperty().get()).isEmpty();
    }

    @Test
    void reportsStoppedKeepAliveOnlyIfUserDidNotStopIt() {
        cluster.put(7);
        cluster.put(8);
        model.keepAlive(7);
        model.keepAlive(8);
        assertThat(model.keptAliveProperty().get()).containsExactlyInAnyOrder(7L, 8L);
        model.release(7);
        assertThat(model.keptAliveProperty().get()).containsExactly(8L);
        cluster.remove(8);
        work();
        tickAt(20);
        assertThat(ended).containsExactly("8 false");
        assertThat(model.keptAliveProperty().get()).isEmpty();
    }

    @Test
    void leaseWhoseKeysChangedIsNotRevokedAndStaysKeptAlive() {
        cluster.put(7, "/a");
        cluster.put(8, "/c");
        model.keepAlive(7);
        model.keepAlive(8);
        tickAt(0);
        cluster.put(7, "/a", "/b");
        revoke(List.of(
                model.list().lease(7).orElseThrow(), model.list().lease(8).orElseThrow()));
        work();
        List<Lease> changed = reports.getFirst().leases(State.CHANGED);
        assertThat(changed.getFirst().keys()).containsExactly(Key.of("/a"), Key.of("/b"));
        assertThat(listed()).containsExactly(7L);
        assertThat(model.keptAliveProperty().get()).containsExactly(7L);
        revoke(changed);
        work();
        assertThat(listed()).isEmpty();
        assertThat(ended).isEmpty();
    }

    private void revoke(List<Lease> shown) {
        model.revoke(shown, Texts.load(), reports::add, failure -> {
            throw new AssertionError(failure);
        });
    }

    private List<Long> listed() {
        return model.list().rowsProperty().get();
    }

    private void tickAt(int second) {
        model.list().setShown(this::listed);
        model.list().poll().activeProperty().set(true);
        clock.advance(Duration.between(clock.instant(), start.plusSeconds(second)));
        work();
    }

    private void work() {
        for (clock.settle(); !pulses.isEmpty(); clock.settle()) {
            pulses.remove().run();
        }
    }
}
