package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.messages.TxnRequest;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Large mutations over a slow link. With 128 writes per transaction, keys 128 to 639 are the second round. */
class MutationRoundsTest {

    private static final Duration ROUND_TRIP = Duration.ofMillis(150);
    private static final int TXN_KEYS = 128;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @AutoClose
    private final V3Client client = new V3Client(
            cluster.endpoints(),
            kit.options()
                    .withCluster(
                            new ClusterIdentity("/", kit.clock(), Optional.empty(), new PasswordGuard.Sightings())));

    private final List<Mutation.Step> steps = new ArrayList<>();

    @Test
    void takesFewerRoundTripsThanTransactions() {
        long roundTrips = apply(writes(21 * TXN_KEYS, i -> create(i, Ttl.NONE)));

        assertAllApplied(21 * TXN_KEYS);
        assertThat(roundTrips).isLessThanOrEqualTo(8);
    }

    @Test
    void resolvesEachLostMessageOfARoundSeparately() {
        long before = cluster.revision();
        cluster.traffic().dropNextResponse(startsWith(128));
        cluster.traffic().dropNextRequest(startsWith(256));
        cluster.traffic().dropNextResponse(startsWith(512), () -> cluster.put(name(512), "theirs"));

        apply(writes(6 * TXN_KEYS, i -> create(i, Ttl.NONE)));

        assertAllApplied(6 * TXN_KEYS);
        assertThat(cluster.revision()).as("each transaction once").isEqualTo(before + 6 + 1);
        assertThat(cluster.value(name(512))).contains("theirs");
    }

    @Test
    void writesARepeatedKeyOnlyAfterItsEarlierWriteHasBeenRetried() {
        cluster.put(name(130), "theirs");
        List<Write> writes = writes(4 * TXN_KEYS, i -> create(i, Ttl.NONE));
        writes.add(new Write.Put(Key.of(name(129)), Bytes.of("second"), Ttl.NONE, Guard.PRESENT));

        apply(writes);

        assertThat(notApplied()).containsExactly(130);
        assertThat(cluster.value(name(129))).contains("second");
        assertThat(cluster.value(name(130))).contains("theirs");
    }

    @Test
    void stopLetsTheRoundFinishAndReportsAllOfIt() {
        apply(
                writes(10 * TXN_KEYS, i -> create(i, Ttl.NONE)),
                () -> cluster.entry(name(128)).isPresent());

        assertAllApplied(5 * TXN_KEYS);
    }

    @Test
    void leaseThatIsGoneInTwoTransactionsOfARoundDoesNotImplicateALiveOne() {
        long live = cluster.grantLease(Duration.ofHours(1));
        long gone = cluster.grantLease(Duration.ofHours(1));
        cluster.expireLease(gone);

        apply(writes(3 * TXN_KEYS, i -> create(i, new Ttl.OnLease(i == 130 || i == 260 ? gone : live))));

        assertThat(notApplied()).containsExactly(130, 260);
        assertThat(cluster.entries()).hasSize(3 * TXN_KEYS - 2);
    }

    @Test
    void largeTransactionsAreSentOneAtATime() {
        Bytes large = Bytes.of("x".repeat(800_000));
        List<Long> sentNanos = new ArrayList<>();
        cluster.traffic().beforeEach(SentRequest::isWrite, _ -> {
            synchronized (sentNanos) {
                sentNanos.add(kit.clock().nanoTime());
            }
        });

        apply(writes(4, i -> Write.create(Key.of(name(i)), large, Ttl.NONE)));

        assertAllApplied(4);
        assertThat(sentNanos).doesNotHaveDuplicates();
    }

    @Test
    void transactionsThatReplaceLargeValuesAreSentOneAtATime() {
        IntStream.range(0, 3).forEach(i -> cluster.put(name(i * TXN_KEYS), "x".repeat(800_000)));

        apply(
                writes(3 * TXN_KEYS, i -> Write.put(Key.of(name(i)), Bytes.of("v"), Ttl.NONE)),
                () -> steps.size() > TXN_KEYS);

        assertThat(steps).hasSize(2 * TXN_KEYS);
    }

    @Test
    void grantsAndRevokesLeasesConcurrently() throws Exception {
        IntStream.range(0, 100).forEach(i -> cluster.put(name(i), "theirs"));

        long roundTrips = apply(writes(200, i -> create(i, new Ttl.Seconds(3600))));

        assertThat(notApplied()).hasSize(100);
        assertThat(client.leases().ids())
                .containsExactlyInAnyOrderElementsOf(cluster.entries().stream()
                        .map(KeyValue::lease)
                        .filter(lease -> lease != 0)
                        .toList())
                .hasSize(100);
        assertThat(roundTrips).isLessThanOrEqualTo(16);
    }

    private void assertAllApplied(int count) {
        assertThat(notApplied()).isEmpty();
        assertThat(steps.stream().map(Mutation.Step::groupIndex)).hasSize(count).doesNotHaveDuplicates();
        assertThat(cluster.entries()).hasSize(count);
    }

    private List<Integer> notApplied() {
        return steps.stream()
                .filter(step -> !(step.outcome() instanceof WriteOutcome.Applied))
                .map(Mutation.Step::groupIndex)
                .toList();
    }

    private long apply(List<Write> writes) {
        return apply(writes, () -> false);
    }

    /** Returns the number of sequential round trips. */
    private long apply(List<Write> writes, BooleanSupplier isStopped) {
        cluster.traffic().setRoundTrip(ROUND_TRIP);
        Mutation mutation = new Mutation(writes.stream().map(Mutation.Group::of).toList());
        return kit.clock().call(() -> {
            long startNanos = kit.clock().nanoTime();
            client.keys().withRetries(() -> false).apply(mutation, 1, isStopped, steps::addAll);
            return kit.clock().since(startNanos).dividedBy(ROUND_TRIP);
        });
    }

    private static Predicate<SentRequest> startsWith(int index) {
        return request -> request.message().orElse(null) instanceof TxnRequest txn
                && txn.getCompareCount() > 0
                && txn.getCompare(0).getKey().toStringUtf8().equals(name(index));
    }

    private static List<Write> writes(int count, IntFunction<Write> write) {
        return new ArrayList<>(IntStream.range(0, count).mapToObj(write).toList());
    }

    private static Write create(int index, Ttl ttl) {
        return Write.create(Key.of(name(index)), Bytes.of("v"), ttl);
    }

    private static String name(int index) {
        return String.format(Locale.ROOT, "/k/%04d", index);
    }
}
