package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.State;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedCallTest {
    private static final State STATE =
            State.initial(Membership.initial(Map.of("a", List.of(new MemberUrl("http://h:1"))), "t"));
    private static final Applied APPLIED = new Applied(STATE, 1, 1);

    private final Deque<CompletableFuture<Applied>> started = new ArrayDeque<>();
    private final SharedCall<Applied> barriers = new SharedCall<>(this::begin);

    @Test
    void callReturnsResponseOfItsRequest() {
        CompletableFuture<Applied> read = barriers.call();
        assertThat(read).isNotDone();
        started.remove().complete(APPLIED);
        assertThat(read).isCompletedWithValue(APPLIED);
    }

    @Test
    void callsDuringRequestShareNextRequest() {
        CompletableFuture<Applied> first = barriers.call();
        CompletableFuture<Applied> running = started.remove();
        CompletableFuture<Applied> second = barriers.call();
        CompletableFuture<Applied> third = barriers.call();
        assertThat(started).isEmpty();

        running.complete(APPLIED);

        assertThat(first).isCompletedWithValue(APPLIED);
        assertThat(second).isNotDone();
        assertThat(third).isNotDone();
        Applied later = new Applied(STATE, 2, 1);
        started.remove().complete(later);
        assertThat(second).isCompletedWithValue(later);
        assertThat(third).isCompletedWithValue(later);
        assertThat(started).isEmpty();
    }

    @Test
    void failedRequestFailsOnlyTheCallsThatShareIt() {
        CompletableFuture<Applied> first = barriers.call();
        CompletableFuture<Applied> second = barriers.call();

        started.remove().completeExceptionally(new IOException("no quorum"));
        assertThat(first).isCompletedExceptionally();

        started.remove().complete(APPLIED);
        assertThat(second).isCompletedWithValue(APPLIED);
        assertThat(barriers.call()).isNotDone();
        assertThat(started).hasSize(1);
    }

    @Test
    void callFailsIfRequestCannotStart() {
        AtomicInteger tries = new AtomicInteger();
        SharedCall<Applied> broken = new SharedCall<>(() -> {
            if (tries.incrementAndGet() == 1) {
                throw new IllegalStateException("the group is gone");
            }
            return CompletableFuture.completedFuture(APPLIED);
        });

        assertThat(broken.call()).isCompletedExceptionally();
        assertThat(broken.call()).isCompletedWithValue(APPLIED);
    }

    /** A request can throw an {@link Error}, for example if a library runs out of off-heap memory. */
    @Test
    void javaErrorInRequestFailsOnlyCallsThatShareTheRequest() {
        CompletableFuture<Applied> gate = new CompletableFuture<>();
        AtomicInteger requested = new AtomicInteger();
        SharedCall<Applied> broken = new SharedCall<>(() -> {
            return switch (requested.incrementAndGet()) {
                case 1, 3 -> throw new AssertionError("no memory");
                case 2 -> gate;
                default -> CompletableFuture.completedFuture(APPLIED);
            };
        });

        assertThat(broken.call()).isCompletedExceptionally();
        CompletableFuture<Applied> second = broken.call();
        CompletableFuture<Applied> third = broken.call();
        gate.complete(APPLIED);

        assertThat(second).isCompletedWithValue(APPLIED);
        assertThat(third).isCompletedExceptionally();
        assertThat(broken.call()).isCompletedWithValue(APPLIED);
    }

    /**
     * Each completed call starts the next one on the same thread, so a recursive implementation would overflow the
     * stack.
     */
    @Test
    void synchronousResponsesDoNotOverflowStack() {
        AtomicInteger done = new AtomicInteger();
        CompletableFuture<Applied> gate = new CompletableFuture<>();
        AtomicInteger requested = new AtomicInteger();
        SharedCall<Applied> chained = new SharedCall<>(
                () -> requested.incrementAndGet() == 1 ? gate : CompletableFuture.completedFuture(APPLIED));
        var _ = chained.call();
        follow(chained, done, 100_000);

        gate.complete(APPLIED);

        assertThat(done).hasValue(100_000);
    }

    private static void follow(SharedCall<Applied> chained, AtomicInteger done, int max) {
        var _ = chained.call().thenRun(() -> {
            if (done.incrementAndGet() < max) {
                follow(chained, done, max);
            }
        });
    }

    private CompletableFuture<Applied> begin() {
        CompletableFuture<Applied> barrier = new CompletableFuture<>();
        started.add(barrier);
        return barrier;
    }
}
