package io.e3fx.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Effect;
import io.e3fx.node.faults.Fault;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.peer.PeerException.Reason;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests peer calls over real connections. */
@Timeout(value = 1, unit = TimeUnit.MINUTES)
final class PeerLinkTest {
    private static final int MAX_BYTES = 32 << 20;
    private static final int ECHO = 1;
    private static final int NEVER = 2;
    private static final MemberId MEMBER = new MemberId(7);

    private final List<Integer> received = Collections.synchronizedList(new ArrayList<>());
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private MemberUrl url;
    private PeerNetwork network;
    private PeerLink link;

    @BeforeEach
    void connect() {
        url = new MemberUrl("http://127.0.0.1:" + FreePorts.next());
        network = new PeerNetwork(Optional.empty(), Optional.empty(), Optional.empty(), MAX_BYTES);
        network.remember(MEMBER, url);
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        for (Socket socket : accepted) {
            socket.close();
        }
    }

    private PeerServer serve() throws IOException {
        PeerServer server = new PeerServer(
                List.of(new InetSocketAddress(url.host(), url.port())),
                Optional.empty(),
                Optional.empty(),
                MAX_BYTES,
                this::response);
        server.start();
        return server;
    }

    private CompletableFuture<byte[]> response(int kind, byte[] content) throws PeerException {
        received.add(content.length);
        return switch (kind) {
            case ECHO -> CompletableFuture.completedFuture(content);
            case NEVER -> new CompletableFuture<>();
            default -> throw new PeerException(Reason.REJECTED, "no such call: äöü");
        };
    }

    @Test
    void redialsOnlyAfterRejectionAndDelay() throws Exception {
        AtomicLong nanos = new AtomicLong();
        List<Integer> dials = new CopyOnWriteArrayList<>();
        PeerException rejected = new PeerException(Reason.REJECTED, "this is member 8");
        try (PeerServer server = serve();
                PeerLink opened = PeerLink.open(
                        "peer",
                        redials -> {
                            dials.add(redials);
                            return new PeerSockets(Optional.empty(), MAX_BYTES)
                                    .connect(url, server.address(), Optional.empty());
                        },
                        Optional::empty,
                        nanos::get)) {
            link = opened;
            assertEchoes();
            nanos.set(PeerLink.REDIAL_DELAY.toNanos() - 1);
            link.redialIfRejected(rejected);
            nanos.incrementAndGet();
            link.redialIfRejected(new PeerException(Reason.NOT_DONE, "not the leader"));
            assertEchoes();
            assertThat(dials).containsExactly(0);

            link.redialIfRejected(rejected);
            link.redialIfRejected(rejected);
            awaitEchoes();
            assertThat(dials).containsExactly(0, 1);
        }
    }

    @Test
    void respondsToCallsOfAnySizeInOrder() throws Exception {
        try (PeerServer _ = serve()) {
            link = network.link(MEMBER);
            List<Integer> sizes = List.of(0, 1, 70_000, 5, 20_000_000, 3, 64 << 10, 2);
            List<CompletableFuture<byte[]>> responses = new ArrayList<>();
            for (int size : sizes) {
                byte[] content = new byte[size];
                Arrays.fill(content, (byte) size);
                responses.add(link.call(ECHO, content));
            }
            for (int i = 0; i < sizes.size(); i++) {
                byte[] response = responses.get(i).get(30, TimeUnit.SECONDS);
                byte[] sent = new byte[sizes.get(i)];
                Arrays.fill(sent, sizes.get(i).byteValue());
                assertThat(Arrays.equals(response, sent)).isTrue();
            }
            assertThat(received).isEqualTo(sizes);
        }
    }

    /**
     * Callers are interrupted in normal operation: once Ratis has a majority, it interrupts the threads that are still
     * requesting votes.
     */
    @Test
    void interruptedCallerDoesNotBreakConnection() throws Exception {
        try (PeerServer _ = serve()) {
            link = network.link(MEMBER);
            assertEchoes();
            CompletableFuture<byte[]> pending = link.call(NEVER, new byte[0]);

            Thread.currentThread().interrupt();
            CompletableFuture<byte[]> echo = link.call(ECHO, new byte[1]);
            assertThat(Thread.interrupted()).isTrue();

            assertThat(echo.get(10, TimeUnit.SECONDS)).hasSize(1);
            assertThat(pending).isNotDone();
        }
    }

    /**
     * A leader sends nothing else while it waits for the response to a snapshot chunk. So a dropped call must fail
     * without further traffic on the link, or the leader would keep waiting.
     */
    @Test
    void callDroppedByInjectedFaultFailsWhenFaultEnds() throws Exception {
        Faults faults = new Faults(System::nanoTime);
        try (PeerServer _ = serve();
                PeerNetwork faulty =
                        new PeerNetwork(Optional.empty(), Optional.empty(), Optional.of(faults), MAX_BYTES)) {
            faulty.remember(MEMBER, url);
            link = faulty.link(MEMBER);
            assertEchoes();
            Fault drop = new Fault(Optional.empty(), EnumSet.allOf(Direction.class), new Effect.Drop());
            assertThat(faults.inject(drop, Duration.ofMinutes(1))).isTrue();
            CompletableFuture<byte[]> dropped = link.call(ECHO, new byte[0]);

            faults.heal();

            assertFails(dropped, Reason.LOST, "lost");
            awaitEchoes();
        }
    }

    @Test
    void closeReportsSentCallAsLostAndLaterCallAsNotSent() throws Exception {
        try (PeerServer _ = serve()) {
            link = network.link(MEMBER);
            CompletableFuture<byte[]> sent = link.call(NEVER, new byte[0]);
            assertEchoes();

            link.close();

            assertFails(sent, Reason.LOST, "lost");
            assertFails(link.call(ECHO, new byte[0]), Reason.NOT_SENT, "stopping");
        }
    }

    @Test
    void rejectionIncludesReason() throws Exception {
        try (PeerServer _ = serve()) {
            link = network.link(MEMBER);
            assertFails(link.call(99, new byte[0]), Reason.REJECTED, "no such call: äöü");
        }
    }

    @Test
    void noCallHangsWhenConnectionBreaksRepeatedly() throws Exception {
        try (PeerServer _ = serve()) {
            link = network.link(MEMBER);
            List<CompletableFuture<byte[]>> calls = new ArrayList<>();
            Thread breaking = Thread.ofPlatform().start(this::breakConnections);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            while (calls.isEmpty() || System.nanoTime() - end < 0) {
                CompletableFuture<byte[]> call = link.call(NEVER, new byte[0]);
                if (!call.isDone()) {
                    calls.add(call);
                }
            }
            breaking.interrupt();
            breaking.join();
            link.close();
            assertAllFail(calls);
        }
    }

    private void breakConnections() {
        while (!Thread.currentThread().isInterrupted()) {
            link.reconnect();
            link.retryNow();
        }
    }

    @Test
    void timedOutCallDoesNotAffectOthers() throws Exception {
        try (PeerServer _ = serve()) {
            link = network.link(MEMBER);
            assertThatThrownBy(() ->
                            link.call(NEVER, new byte[0], Duration.ofMillis(50)).get(10, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(TimeoutException.class);
            assertEchoes();
        }
    }

    @Test
    void callsFailWhilePeerIsDownAndSucceedOnceItIsBack() throws Exception {
        link = network.link(MEMBER);
        assertFails(link.call(ECHO, new byte[0]), Reason.NOT_SENT, "Connection refused");
        assertThat(link.isReachable()).isFalse();
        CompletableFuture<byte[]> open;
        try (PeerServer _ = serve()) {
            awaitEchoes();
            open = link.call(NEVER, new byte[0]);
            assertEchoes();
        }
        assertFails(open, Reason.LOST, "lost");
        try (PeerServer _ = serve()) {
            awaitEchoes();
        }
    }

    @Test
    void callSucceedsImmediatelyAfterReconnectIsRequested() throws Exception {
        AtomicBoolean isFirstDial = new AtomicBoolean(true);
        CompletableFuture<Boolean> called = new CompletableFuture<>();
        try (PeerServer server = serve()) {
            PeerLink.Dialer failingOnce = _ -> {
                if (isFirstDial.getAndSet(false)) {
                    throw new IOException("down");
                }
                called.join();
                return new PeerSockets(Optional.empty(), MAX_BYTES).connect(url, server.address(), Optional.empty());
            };
            try (PeerLink failed = PeerLink.open("peer", failingOnce, Optional::empty, System::nanoTime)) {
                assertFails(failed.call(ECHO, new byte[0]), Reason.NOT_SENT, "down");

                failed.retryNow();
                CompletableFuture<byte[]> echo = failed.call(ECHO, new byte[1]);
                called.complete(true);

                assertThat(echo.get(10, TimeUnit.SECONDS)).hasSize(1);
            }
        }
    }

    /** A frozen process accepts connections but reads nothing. Its callers must not block. */
    @Test
    void doesNotBlockOnFrozenPeer() throws Exception {
        try (ServerSocket silent = new ServerSocket(url.port(), 50, InetAddress.getByName("127.0.0.1"))) {
            greetOnly(silent);
            link = network.link(MEMBER);
            List<CompletableFuture<byte[]>> calls = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                calls.add(link.call(ECHO, new byte[1 << 20]));
            }
            link.close();
            assertAllFail(calls);
        }
    }

    private void greetOnly(ServerSocket port) {
        Thread.ofVirtual().start(() -> {
            try {
                Socket socket = port.accept();
                accepted.add(socket);
                socket.getOutputStream().write(socket.getInputStream().readNBytes(8));
            } catch (IOException e) {
                return; // The test has closed the socket.
            }
        });
    }

    /**
     * Simulates a peer that runs the first e3fx release. That release used gRPC between peers, so it sends an HTTP/2
     * frame instead of the peer protocol's greeting.
     */
    @Test
    void rejectsIncompatibleRelease() throws Exception {
        try (ServerSocket other = new ServerSocket(url.port(), 50, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) {
                        Socket socket = other.accept();
                        accepted.add(socket);
                        socket.getOutputStream().write(new byte[] {0, 0, 6, 4, 0, 0, 0, 0, 0});
                    }
                } catch (IOException e) {
                    return; // The test has closed the socket.
                }
            });
            link = network.link(MEMBER);
            assertFails(link.call(ECHO, new byte[0]), Reason.NOT_SENT, "an incompatible release");
        }
    }

    @Test
    void disconnectsCallerThatUsesUnknownProtocol() throws Exception {
        try (PeerServer _ = serve();
                Socket client = new Socket(url.host(), url.port())) {
            client.getOutputStream().write("GET / HT".getBytes(StandardCharsets.UTF_8));
            assertThat(client.getInputStream().readNBytes(100)).hasSizeLessThan(10);
            assertThat(received).isEmpty();
        }
    }

    /**
     * Retries an echo call until it succeeds. The first calls may fail because of a connection attempt that began while
     * the port was still closed.
     */
    private void awaitEchoes() throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (true) {
            try {
                assertEchoes();
                return;
            } catch (ExecutionException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    private void assertEchoes() throws Exception {
        assertThat(link.call(ECHO, new byte[] {5}).get(10, TimeUnit.SECONDS)).containsExactly(5);
    }

    /** Awaits each call, because the link's thread may still be failing those of a lost connection. */
    private static void assertAllFail(List<CompletableFuture<byte[]>> calls) throws Exception {
        for (CompletableFuture<byte[]> call : calls) {
            assertThat(call.handle((_, failure) -> failure).get(10, TimeUnit.SECONDS))
                    .isInstanceOf(PeerException.class);
        }
    }

    private static void assertFails(CompletableFuture<byte[]> call, Reason reason, String message) {
        assertThatThrownBy(() -> call.get(10, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        PeerException.class, e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessageContaining(message);
    }
}
