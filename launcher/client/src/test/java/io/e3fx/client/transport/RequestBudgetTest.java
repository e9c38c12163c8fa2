package io.e3fx.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.RequestBudget.Permit;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {

    private static final Endpoint MEMBER = Endpoint.parse("http://127.0.0.1:287");
    private static final Duration LINK = Duration.ofMillis(400);

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    private final RequestBudget budget = new RequestBudget(clock);

    private Future<Permit> request(Priority priority, long bytes) {
        return clock.submit(() -> budget.acquire(MEMBER, priority, bytes));
    }

    private List<Future<Permit>> tasks(int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> request(Priority.TASK, 0))
                .toList();
    }

    /** Sends the admitted requests, which take this long, and returns their number. */
    private int respondAfter(Duration time, List<Future<Permit>> requests) {
        List<Permit> sent =
                requests.stream().filter(Future::isDone).map(Future::resultNow).toList();
        requests.forEach(request -> request.cancel(true));
        sent.forEach(Permit::sending);
        clock.advance(time);
        sent.forEach(Permit::responded);
        sent.forEach(Permit::close);
        clock.settle();
        return sent.size();
    }

    @Test
    void admitsWhatIsVisibleFirstAndNeverDelaysAnAction() {
        List<Future<Permit>> running = tasks(RequestBudget.FIRST_WINDOW);
        Future<Permit> task = request(Priority.TASK, 0);
        Future<Permit> visible = request(Priority.VISIBLE, 0);
        assertThat(request(Priority.IMMEDIATE, 0)).isDone();
        assertThat(visible).isNotDone();

        running.getFirst().resultNow().close();
        clock.settle();

        assertThat(visible).isDone();
        assertThat(task).isNotDone();
    }

    @Test
    void boundsExpectedBytesButAdmitsOneRequestOfAnySize() {
        Future<Permit> half = request(Priority.TASK, RequestBudget.MAX_BYTES / 2);
        Future<Permit> otherHalf = request(Priority.TASK, RequestBudget.MAX_BYTES / 2);
        Future<Permit> huge = request(Priority.TASK, RequestBudget.MAX_BYTES * 2);

        half.resultNow().close();
        clock.settle();
        assertThat(huge).isNotDone();

        otherHalf.resultNow().close();
        clock.settle();
        assertThat(huge).isDone();
        assertThat(request(Priority.TASK, 1)).isNotDone();
    }

    @Test
    void backsOffOnABusyServerButNotOnASlowLink() {
        Duration busy = LINK.plusSeconds(1);
        List<Integer> inFlight = new ArrayList<>();

        for (Duration time : List.of(LINK, LINK, busy, busy, LINK, LINK)) {
            inFlight.add(respondAfter(time, tasks(RequestBudget.MAX_REQUESTS + 1)));
        }

        assertThat(inFlight).containsExactly(64, 128, 128, 64, 32, 64);
    }

    @Test
    void backgroundWorkRestsForThreeTimesTheServersTime() {
        respondAfter(LINK, List.of(request(Priority.IMMEDIATE, 0)));
        respondAfter(LINK.plusMillis(100), List.of(request(Priority.BACKGROUND, 0)));

        Future<Permit> next = request(Priority.BACKGROUND, 0);
        clock.advance(Duration.ofMillis(299));
        assertThat(next).isNotDone();
        assertThat(request(Priority.TASK, 0)).isDone();

        clock.advance(Duration.ofMillis(1));
        assertThat(next).isDone();
        assertThat(request(Priority.BACKGROUND, 0)).as("one at a time").isNotDone();
    }

    @Test
    void aBackgroundRequestWithoutAResponseIsChargedToo() {
        try (Permit lost = request(Priority.BACKGROUND, 0).resultNow()) {
            lost.sending();
            clock.advance(Duration.ofSeconds(1));
        }

        Future<Permit> cancelled = request(Priority.BACKGROUND, 0);
        assertThat(cancelled.cancel(true)).isTrue();
        Future<Permit> next = request(Priority.BACKGROUND, 0);
        clock.advance(Duration.ofSeconds(3));
        assertThat(next).isDone();
    }
}
