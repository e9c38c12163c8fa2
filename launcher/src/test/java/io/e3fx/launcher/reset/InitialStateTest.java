package io.e3fx.launcher.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Node;
import io.e3fx.client.v3.V3Client;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitialStateTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private final V3Client v3 = new V3Client(cluster.endpoints(), kit.options());
    private final V2Client v2 = new V2Client(cluster.endpoints(), kit.options());

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void undoesRandomChangesAlthoughHistoryIsCompacted(int seed) throws Exception {
        Random random = new Random(seed);
        change(random);
        List<String> keys = v3Keys();
        List<Long> leases = leases();
        InitialState initial = record();

        for (int round = 0; round < 3; round++) {
            change(random);
            cluster.compact(cluster.revision());
            cluster.traffic().dropNextResponse(SentRequest::isWrite);

            assertThat(restore(initial)).isTrue();
            assertThat(v3Keys()).isEqualTo(keys);
            assertThat(leases()).isEqualTo(leases);
        }
    }

    @Test
    void writesNothingIfNothingHasChanged() throws Exception {
        cluster.put("/a", "1");
        InitialState initial = record();
        long revision = cluster.revision();

        assertThat(restore(initial)).isTrue();
        assertThat(cluster.revision()).isEqualTo(revision);
    }

    @Test
    void renewsRecordedLeases() throws Exception {
        long lease = cluster.grantLease(HOUR);
        InitialState initial = record();
        kit.clock().advance(Duration.ofMinutes(2));

        assertThat(restore(initial)).isTrue();
        assertThat(kit.clock()
                        .call(() -> v3.leases().times(List.of(lease)))
                        .get(lease)
                        .remaining())
                .isGreaterThan(Duration.ofMinutes(59));
    }

    @Test
    void emptyStateDeletesEverything() throws Exception {
        change(new Random(1));
        cluster.putV2("/dir/a", "1");

        assertThat(restore(InitialState.EMPTY)).isTrue();
        assertThat(v3Keys()).isEmpty();
        assertThat(leases()).isEmpty();
        assertThat(v2Keys()).isEmpty();
    }

    @Test
    void restoresV2KeysAndDirectories() throws Exception {
        List.of("/dir/a", "/dir/b", "/dir/c d", "/key", "/gone/x")
                .forEach(key -> cluster.putV2(key.replace(" ", "%20"), "1"));
        v2.mkdir("/empty", Ttl.NONE);
        List<String> keys = v2Keys();
        InitialState initial = record();
        v2.set("/dir/a", "2");
        v2.set("/dir/b", "1", Ttl.of(HOUR));
        v2.set("/dir/c d", "2");
        v2.delete("/key");
        v2.set("/key/below", "3");
        v2.deleteRecursively("/gone");
        v2.deleteDirectory("/empty");

        assertThat(restore(initial)).isTrue();
        assertThat(v2Keys()).isEqualTo(keys);
    }

    @Test
    void clearsQuotaAlarm() throws Exception {
        cluster.put("/a", "1");
        InitialState initial = record();
        cluster.put("/a", "2");
        cluster.raiseAlarm(cluster.members().getFirst(), Alarm.Kind.NOSPACE);

        assertThat(restore(initial)).isTrue();
        assertThat(v3.listAlarms().alarms()).isEmpty();
        assertThat(cluster.value("/a")).contains("1");
    }

    @Test
    void failsWhileAnotherClientKeepsWriting() throws Exception {
        AtomicInteger writes = new AtomicInteger();
        cluster.traffic().beforeEach(SentRequest::isRead, _ -> cluster.put("/noise", "" + writes.incrementAndGet()));

        assertThat(restore(InitialState.EMPTY)).isFalse();
    }

    private void change(Random random) throws Exception {
        leases().stream().filter(_ -> random.nextBoolean()).forEach(cluster::expireLease);
        long[] leases = {0, 0, cluster.grantLease(HOUR), cluster.grantLease(HOUR)};
        for (int i = 0; i < 400; i++) {
            int name = random.nextInt(300);
            if (random.nextInt(4) == 0) {
                cluster.delete("/k" + name);
            } else {
                Bytes key = name < 20 ? Bytes.of(new byte[] {(byte) (name * 13)}) : Bytes.of("/k" + name);
                cluster.put(key, Bytes.of("x".repeat(random.nextInt(3))), leases[random.nextInt(leases.length)]);
            }
        }
    }

    private InitialState record() throws Exception {
        return kit.clock().call(() -> InitialState.read(v3, v2, folder.resolve("initial")));
    }

    private boolean restore(InitialState initial) throws Exception {
        return kit.clock().call(() -> initial.restore(v3, v2));
    }

    private List<Long> leases() throws Exception {
        return v3.leases().ids();
    }

    private List<String> v3Keys() {
        return cluster.entries().stream()
                .map(entry -> entry.key() + "=" + entry.value() + " " + entry.lease())
                .toList();
    }

    private List<String> v2Keys() throws Exception {
        return below(v2.get("/", ReadOption.RECURSIVE, ReadOption.SORTED).value())
                .toList();
    }

    private static Stream<String> below(V2Node directory) {
        return directory.nodes().stream()
                .flatMap(node ->
                        Stream.concat(Stream.of(node.key() + "=" + node.value() + " " + node.ttl()), below(node)));
    }
}
