package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.UnguardedDeletes;
import io.e3fx.messages.RangeRequest;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OlderEtcdTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(1, MemberFlags.ETCD_3_5_0);

    @AutoClose
    private final V3Client client = new V3Client(cluster.endpoints(), kit.options());

    @AfterEach
    void sentNoReadOnlyTxn() {
        assertThat(cluster.traffic().takeRequests()).isNotEmpty().noneMatch(SentRequest::isReadOnlyTxn);
    }

    @Test
    void readsABatchAtOneRevision() {
        assertThat(readBothWhile(() -> {})).containsExactly("old", "old");
    }

    @Test
    void startsABatchOverIfItsRevisionIsCompacted() {
        assertThat(readBothWhile(() -> cluster.compact(cluster.revision()))).containsExactly("new", "new");
    }

    @Test
    void checksTheVersionAgainAfterAFailover() {
        TestMember newer = kit.cluster().members().getFirst();
        List<Key> keys = List.of(Key.of("/a"), Key.of("/b"));
        cluster.put("/a", "1");
        try (V3Client both =
                new V3Client(List.of(newer.endpoint(), cluster.endpoints().getFirst()), kit.options())) {
            assertThat(kit.clock().call(() -> both.keys().readAll(keys))).isEmpty();
            newer.kill();
            assertThat(kit.clock().call(() -> both.keys().readAll(keys))).hasSize(1);
        }
    }

    @Test
    void appliesALargeMutationWithALostResponse() {
        Bytes value = Bytes.of("x".repeat(10_000));
        Mutation puts = new Mutation(IntStream.range(0, 200)
                .mapToObj(i -> Mutation.Group.of(Write.create(Key.of("/k" + i), value, Ttl.NONE)))
                .toList());
        cluster.traffic().dropNextResponse(SentRequest::isWrite);

        kit.clock().call(Executors.callable(() -> client.keys().apply(puts, 1, () -> false, _ -> {})));

        assertThat(cluster.entries()).hasSize(200);
    }

    @Test
    void dropsTheGuardOnlyWithConsent() {
        fill("/a");
        Write delete = new Write.Delete(Key.of("/a"), Guard.modRevision(cluster.revision()));

        assertThat(kit.clock().call(() -> client.keys().write(delete))).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(cluster.entries()).hasSize(1);

        cluster.traffic().dropNextResponse(SentRequest.named("DeleteRange"));
        assertThat(unguarded(delete)).isInstanceOf(WriteOutcome.Applied.class);
        assertThat(cluster.entries()).isEmpty();
    }

    @Test
    void unguardedDeleteKeepsWhatChangedAfterThePreview() {
        fill("/d/a", "/d/a");
        long preview = cluster.revision() - 1;

        assertThat(unguarded(new Write.Delete(Key.of("/d/a"), Guard.modRevision(preview))))
                .isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(unguarded(new Write.DeletePrefix(Key.of("/d"), Bytes.of("/d/"), OptionalLong.of(preview))))
                .isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(cluster.entries()).hasSize(1);
    }

    @Test
    void neverResendsAnUnguardedDelete() {
        fill("/a");
        cluster.traffic().dropNextRequest(SentRequest.named("DeleteRange"));

        assertThat(unguarded(new Write.Delete(Key.of("/a"), Guard.modRevision(cluster.revision()))))
                .isInstanceOf(WriteOutcome.Unknown.class);
        assertThat(cluster.entries()).hasSize(1);
    }

    private List<String> readBothWhile(Runnable afterWrites) {
        cluster.put("/a", "old");
        cluster.put("/b", "old");
        cluster.traffic()
                .beforeNext(
                        request -> request.message().orElse(null) instanceof RangeRequest range
                                && range.getKey().toStringUtf8().equals("/b"),
                        () -> {
                            cluster.put("/a", "new");
                            cluster.put("/b", "new");
                            afterWrites.run();
                        });
        return kit.clock().call(() -> client.keys().readAll(List.of(Key.of("/a"), Key.of("/b")))).stream()
                .map(entry -> entry.value().orElseThrow().toString())
                .toList();
    }

    private void fill(String... keys) {
        List.of(keys).forEach(key -> cluster.put(key, "1"));
        cluster.raiseAlarm(cluster.members().getFirst(), Alarm.Kind.NOSPACE);
    }

    private WriteOutcome unguarded(Write delete) {
        return kit.clock().call(() -> new UnguardedDeletes(client.keys()).write(delete));
    }
}
