package io.e3fx.client.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.FakeMember;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.testkit.Untimed;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WatchTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    @Test
    void pollStartsAtItsIndexAndReturnsOneEvent() throws Exception {
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, event(9));
                    FakeMember.chunk(out, "");
                });
                V2Client client = client(member)) {
            Reply<Optional<Event>> reply =
                    client.poll(Watch.subtree(TreePath.of("/a b")).from(9), LONG);

            assertThat(reply.value()).map(e -> e.node().modRevision()).contains(9L);
            assertThat(reply.etcdIndex()).hasValue(27);
            assertThat(member.lines()).containsExactly("GET /v2/keys/a%20b?recursive=true&wait=true&waitIndex=9");
        }
    }

    @Test
    void timedOutPollReturnsIndexAtWhichWatchStarted() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    await(never);
                });
                V2Client client = client(member)) {
            Reply<Optional<Event>> reply = client.poll(Watch.key(TreePath.of("/a")), Duration.ofMillis(20));

            assertThat(reply.value()).isEmpty();
            assertThat(reply.etcdIndex()).hasValue(27);
            never.countDown();
        }
    }

    @Test
    void pollThrowsUnavailableIfMemberClosesWatchWithoutEvent() throws Exception {
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, "");
                });
                V2Client client = client(member)) {
            assertThatThrownBy(() -> client.poll(Watch.key(TreePath.of("/a")), LONG))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("closed the watch");
        }
    }

    @Test
    void awaitResumesAfterDisconnectWithoutMissingEvents() throws Exception {
        AtomicInteger request = new AtomicInteger();
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    if (request.incrementAndGet() == 1) {
                        untilTheClientReads(out);
                        FakeMember.Script.cut();
                    }
                    FakeMember.chunk(out, event(28));
                    FakeMember.chunk(out, "");
                });
                V2Client client = client(member)) {
            Reply<V2Response> reply = client.await(Watch.key(TreePath.of("/a")));

            assertThat(reply.value().node().modRevision()).isEqualTo(28);
            assertThat(member.lines())
                    .containsExactly("GET /v2/keys/a?wait=true", "GET /v2/keys/a?wait=true&waitIndex=28");
        }
    }

    @Test
    void awaitFailsIfMemberClosesEveryWatchImmediately() throws Exception {
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, "");
                });
                V2Client client = client(member)) {
            assertThatThrownBy(() -> client.await(Watch.key(TreePath.of("/a"))))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("closed the watch");
            assertThat(member.lines()).hasSize(5);
        }
    }

    @Test
    void awaitingCanBeInterrupted() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    started.countDown();
                    await(never);
                });
                V2Client client = client(member)) {
            FutureTask<Reply<V2Response>> waiting = new FutureTask<>(() -> client.await(Watch.key(TreePath.of("/a"))));
            Thread thread = Thread.ofVirtual().start(waiting);
            started.await();
            thread.interrupt();

            assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
            never.countDown();
        }
    }

    @Test
    void reportsClearedHistoryAsError401() throws Exception {
        try (FakeMember member = FakeMember.json(
                        400,
                        "{\"errorCode\":401,\"message\":\"The event in requested index is outdated and cleared\","
                                + "\"cause\":\"the requested history has been cleared [9/1]\",\"index\":1009}\n");
                V2Client client = client(member)) {
            assertThatThrownBy(() -> client.poll(Watch.key(TreePath.of("/a")).from(1), LONG))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            e -> assertThat(ErrorCode.of(e.error())).isEqualTo(ErrorCode.EVENT_INDEX_CLEARED));
        }
    }

    @Test
    void streamDeliversEventsRegardlessOfChunking() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, event(28) + event(29).substring(0, 20));
                    FakeMember.chunk(out, event(29).substring(20) + "\n\n");
                    FakeMember.chunk(out, event(30));
                    await(never);
                });
                V2Client client = client(member);
                WatchStream stream = client.stream(Watch.subtree(TreePath.ROOT))) {
            assertThat(stream.start().etcdIndex()).hasValue(27);
            assertThat(List.of(next(stream), next(stream), next(stream))).containsExactly(28L, 29L, 30L);
            assertThat(member.lines()).containsExactly("GET /v2/keys/?recursive=true&stream=true&wait=true");
            never.countDown();
        }
    }

    @Test
    void closingStreamUnblocksReader() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, event(28));
                    await(never);
                });
                V2Client client = client(member)) {
            WatchStream stream = client.stream(Watch.key(TreePath.of("/a")));
            assertThat(next(stream)).isEqualTo(28);
            FutureTask<Optional<Event>> waiting = new FutureTask<>(stream::next);
            Thread.ofVirtual().start(waiting);

            stream.close();

            assertThat(waiting.get()).isEmpty();
            assertThat(stream.next()).isEmpty();
            never.countDown();
        }
    }

    @Test
    void closingClientClosesItsStreams() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
            FakeMember.begin(out, FakeMember.INDEXES);
            await(never);
        })) {
            V2Client client = client(member);
            WatchStream stream = client.stream(Watch.key(TreePath.of("/a")));
            FutureTask<Optional<Event>> waiting = new FutureTask<>(stream::next);
            Thread.ofVirtual().start(waiting);

            client.close();

            assertThatThrownBy(waiting::get).hasCauseInstanceOf(UnavailableException.class);
            never.countDown();
        }
    }

    @Test
    void interruptingAWaitingReaderClosesTheStream() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    await(never);
                });
                V2Client client = client(member)) {
            WatchStream stream = client.stream(Watch.key(TreePath.of("/a")));
            FutureTask<Optional<Event>> waiting = new FutureTask<>(stream::next);
            Thread thread = Thread.ofVirtual().start(waiting);

            thread.interrupt();

            assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
            assertThat(stream.next()).isEmpty();
            never.countDown();
        }
    }

    @Test
    void distinguishesEndOfStreamFromBrokenConnection() throws Exception {
        // Keep the member from disconnecting until the client has opened both streams. After an earlier disconnect, the
        // JDK's HTTP client might fail without delivering the headers.
        CountDownLatch bothOpen = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((request, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    if (request.line().contains("broken")) {
                        await(bothOpen);
                        FakeMember.Script.cut();
                    }
                    FakeMember.chunk(out, "");
                });
                V2Client client = client(member);
                WatchStream ended = client.stream(Watch.key(TreePath.of("/ended")));
                WatchStream broken = client.stream(Watch.key(TreePath.of("/broken")))) {
            bothOpen.countDown();
            assertThat(ended.next()).isEmpty();
            assertThatThrownBy(broken::next).isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void oversizedEventTerminatesStream() throws Exception {
        ClientLimits limits =
                new ClientLimits(LONG, LONG, LONG, LONG, 1 << 20, event(28).length() - 1, 4000);
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember member = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, event(28));
                    FakeMember.chunk(out, event(123456));
                    await(never);
                });
                V2Client client = new V2Client(
                        List.of(member.endpoint()), ClientOptions.defaults().withLimits(limits));
                WatchStream stream = client.stream(Watch.key(TreePath.of("/a")))) {
            assertThat(next(stream)).isEqualTo(28);
            assertThatThrownBy(stream::next)
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("limit");
            never.countDown();
        }
    }

    private static V2Client client(FakeMember member) {
        return new V2Client(List.of(member.endpoint()), Untimed.options());
    }

    private static long next(WatchStream stream) throws Exception {
        return stream.next().orElseThrow().node().modRevision();
    }

    private static String event(long index) {
        return "{\"action\":\"set\",\"node\":{\"key\":\"/a\",\"value\":\"v\",\"modifiedIndex\":"
                + index
                + ",\"createdIndex\":"
                + index
                + "}}\n";
    }

    /**
     * Blocks until the client reads the response body. It does so by writing more blank lines than the socket buffers
     * can hold.
     */
    private static void untilTheClientReads(OutputStream out) throws IOException {
        String blank = (" ".repeat(1023) + "\n").repeat(1024);
        for (int written = 0; written < 32; written++) {
            FakeMember.chunk(out, blank);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
