package io.e3fx.launcher.hostile;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Node;
import io.e3fx.launcher.cluster.MemberProcesses;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.hostile.RawConnection.CloseMode;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member with the default heap must survive arbitrary network input. {@code -Pfuzz} sends 100,000 requests; {@code
 * -De3fx.fuzz.requests} and {@code -De3fx.fuzz.seed} set the count and the seed.
 */
@Timeout(3600)
@EnabledOnOs(value = OS.LINUX, disabledReason = "looks at the process in /proc")
@Tag("extended")
class FuzzIT {
    private static final long REQUESTS = Long.getLong("e3fx.fuzz.requests", 4_000);
    private static final long SEED = Long.getLong("e3fx.fuzz.seed", 1);

    /**
     * The number of warm-up requests. They let the member create its threads and caches before its baseline resource
     * usage is measured.
     */
    private static final long WARM_UP = 1_000;

    /**
     * How much the member's heap may grow during fuzzing. The margin is for the written keys and the event history,
     * where each entry takes up to about 50 kB.
     */
    private static final long MORE_HEAP_KILOBYTES = 96 << 10;

    /** The limit on resident memory: the heap in use, the JVM itself, threads and buffers. */
    private static final long MAX_RESIDENT_KILOBYTES = 768 << 10;

    /** The allowed number of new threads, because the pools of Jetty and the JVM may still grow to their limits. */
    private static final long MORE_THREADS = 12;

    /**
     * How many more file descriptors the member may hold after fuzzing. The margin covers the health check's
     * connections and a new log file after a snapshot.
     */
    private static final long MORE_DESCRIPTORS = 4;

    private static final int HALF_SENT = 2_000;

    @TempDir
    private Path folder;

    private MemberProcesses member;
    private V2Client client;
    private URI base;

    @BeforeEach
    void start() throws Exception {
        member = MemberProcesses.start(folder, 1);
        base = member.clientUrls().getFirst();
        client = new V2Client(List.of(new Endpoint(base)));
    }

    @AfterEach
    void end() {
        client.close();
        member.close();
    }

    @Test
    void memberSurvivesFuzzedRequests() throws Exception {
        System.out.println("fuzz: seed " + SEED + ", " + REQUESTS + " requests");
        FuzzRun run = new FuzzRun(base, SEED);
        long etcdIndex = etcdIndex();
        run.run(Math.min(WARM_UP, REQUESTS));
        MemberResources before = resources();
        long begin = System.nanoTime();
        run.run(REQUESTS - Math.min(WARM_UP, REQUESTS));
        Duration took = Duration.ofNanos(System.nanoTime() - begin);

        assertThat(run.findings()).isEmpty();
        assertHealthy();
        assertThat(etcdIndex()).as("index").isEqualTo(etcdIndex + run.changes() + 1);
        assertNothingForbiddenIsWritten();
        awaitNothingIsLeft(before);
        MemberResources after = resources();
        assertIsBounded(before, after);
        assertThat(run.statuses().keySet()).anyMatch(kind -> kind.endsWith("201"));
        System.out.println("fuzz: " + took.toMillis() + " ms, " + before + " -> " + after);
        run.statuses().forEach((kind, count) -> System.out.println("  " + kind + " " + count));
    }

    @Test
    void incompleteRequestsDoNotBlockOtherClients() throws Exception {
        assertHealthy();
        MemberResources before = resources();
        List<Socket> halfSent = new ArrayList<>();
        try {
            for (int i = 0; i < HALF_SENT; i++) {
                Socket socket = new Socket(base.getHost(), base.getPort());
                halfSent.add(socket);
                String request = "PUT /v2/keys/"
                        + RequestGenerator.FORBIDDEN
                        + " HTTP/1.1\r\nHost: x\r\n"
                        + (i % 2 == 0 ? "X-Slow: " : "Content-Length: 1000\r\n\r\nvalue=");
                socket.getOutputStream().write(request.getBytes(US_ASCII));
            }
            assertHealthy();
            assertIsBounded(before, resources());
        } finally {
            for (Socket socket : halfSent) {
                socket.close();
            }
        }
        awaitNothingIsLeft(before);
        assertNothingForbiddenIsWritten();
    }

    private MemberResources resources() throws IOException {
        return MemberResources.of(member.process(0).pid());
    }

    private static void assertIsBounded(MemberResources before, MemberResources now) {
        assertThat(now.threads()).isLessThanOrEqualTo(before.threads() + MORE_THREADS);
        assertThat(now.heapKilobytes()).isLessThanOrEqualTo(before.heapKilobytes() + MORE_HEAP_KILOBYTES);
        assertThat(now.residentKilobytes()).isLessThanOrEqualTo(MAX_RESIDENT_KILOBYTES);
    }

    private void awaitNothingIsLeft(MemberResources before) throws Exception {
        long descriptors = before.descriptors() + MORE_DESCRIPTORS;
        ClusterFixture.await(
                "all connections are closed, at most " + descriptors + " files are open",
                TIMEOUT,
                () -> MemberResources.descriptors(member.process(0).pid()) <= descriptors);
        ClusterFixture.await("no watcher is left", TIMEOUT, this::hasNoWatcher);
    }

    private boolean hasNoWatcher() throws Exception {
        byte[] request = "GET /v2/stats/store HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII);
        byte[] received = RawConnection.exchange(base, List.of(request), CloseMode.HALF_CLOSED);
        return new String(received, US_ASCII).contains("\"watchers\":0");
    }

    private long etcdIndex() throws Exception {
        return client.get("/", ReadOption.QUORUM).etcdIndex().orElseThrow();
    }

    private void assertHealthy() throws Exception {
        assertThat(member.process(0).isAlive()).isTrue();
        assertThat(client.health().value()).isEqualTo(Health.HEALTHY);
        client.set("/well", "yes");
        Reply<V2Node> read = client.get("/well", ReadOption.QUORUM);
        assertThat(read.value().value()).contains(Bytes.of("yes"));
        assertThat(member.log(0)).doesNotContain("Exception", "\tat ", "ERROR", "WARN");
    }

    private void assertNothingForbiddenIsWritten() {
        assertThatThrownBy(() -> client.get("/" + RequestGenerator.FORBIDDEN))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("not found");
    }
}
