package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.bytes;
import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.kv;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static io.e3fx.node.v3.V3StoreRun.txn;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.Compare.Result;
import io.e3fx.node.v3.Compare.Target;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests transactions, following the recorded cases in 04-txn.json. */
class V3StoreTxnTest {
    private static final Compare NEVER = equal("none", new Compare.Version(1));

    private final V3StoreRun run = new V3StoreRun();

    @Test
    void emptyTransactionSucceedsWithoutNewRevision() {
        assertThat(run.done(txn())).isEqualTo(new V3Response.Txn(1, true, List.of()));
    }

    @Test
    void executesExactlyOneBranch() {
        run.done(put("a", "1"));
        Compare is1 = equal("a", new Compare.Value(bytes("1")));
        V3Request.Txn txn = txn(List.of(is1), List.of(put("a", "2")), List.of(put("a", "else")));

        assertThat(run.done(txn).succeeded()).isTrue();
        assertThat(run.done(txn).succeeded()).isFalse();
        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "else", 2, 4, 3));
    }

    @Test
    void allChangesShareOneRevision() {
        run.done(put("a", "1"));
        run.done(txn(put("c", "1"), delete(key("a")), put("b", "1")));

        assertThat(run.kvs(KeyRange.ALL)).containsExactly(kv("b", "1", 3, 3, 1), kv("c", "1", 3, 3, 1));
        assertThat(run.store().keyspace().events(3, _ -> true))
                .containsExactly(
                        new V3Event(kv("c", "1", 3, 3, 1), Optional.empty()),
                        new V3Event(kv("a", "", 0, 3, 0), Optional.of(kv("a", "1", 2, 2, 1))),
                        new V3Event(kv("b", "1", 3, 3, 1), Optional.empty()));
    }

    /** Covers the recorded case txn-put-then-range. */
    @Test
    void rangeAfterPutSeesNewValueAndRevision() {
        run.done(put("a", "0"));

        V3Response.Txn txn =
                run.done(txn(range(key("a")), put("a", "1"), range(key("a")), range(key("a"), 2, 0, Sort.NONE)));

        assertThat(txn.responses())
                .containsExactly(
                        new V3Response.Range(2, List.of(kv("a", "0", 2, 2, 1)), false, 1),
                        new V3Response.Put(3, Optional.empty()),
                        new V3Response.Range(3, List.of(kv("a", "1", 2, 3, 2)), false, 1),
                        new V3Response.Range(3, List.of(kv("a", "0", 2, 2, 1)), false, 1));
    }

    @Test
    void noOpTransactionDoesNotChangeRevision() {
        run.done(put("a", "1"));

        assertThat(run.done(txn(range(key("a")), delete(key("x")))).revision()).isEqualTo(2);
        assertThat(run.store().revision()).isEqualTo(2);
    }

    @Test
    void nestedComparisonsSeeTheStoreBeforeTheWholeTransaction() {
        run.done(put("a", "1"));
        Compare is2 = equal("a", new Compare.Value(bytes("2")));
        V3Request.Txn nested = txn(List.of(is2), List.of(put("b", "new")), List.of(put("b", "old")));

        V3Response.Txn txn = run.done(txn(put("a", "2"), nested));

        assertThat(txn.responses().getLast())
                .isEqualTo(new V3Response.Txn(3, false, List.of(new V3Response.Put(3, Optional.empty()))));
        assertThat(run.kvs(key("b"))).containsExactly(kv("b", "old", 3, 3, 1));
    }

    @Test
    void rejectedOperationAbortsTransaction() {
        run.done(put("a", "1"));

        assertThat(run.rejected(txn(put("b", "1"), put("c", "", Option.IGNORE_VALUE))))
                .isEqualTo(V3Rejection.KEY_NOT_FOUND);
        assertThat(run.rejected(txn(put("b", "1"), put("c", "1", 5)))).isEqualTo(V3Rejection.LEASE_NOT_FOUND);
        assertThat(run.rejected(txn(put("b", "1"), txn(range(key("a"), 9, 0, Sort.NONE)))))
                .isEqualTo(V3Rejection.FUTURE_REVISION);
    }

    /** Covers the recorded case txn-range-own-revision. */
    @Test
    void transactionCannotReadAtRevisionItIsCreating() {
        assertThat(run.rejected(txn(put("a", "1"), range(key("a"), 2, 0, Sort.NONE))))
                .isEqualTo(V3Rejection.FUTURE_REVISION);
    }

    @Test
    void doesNotValidateSkippedBranch() {
        V3Request.Txn txn = txn(List.of(NEVER), List.of(put("a", "1", 5)), List.of(put("a", "1")));

        assertThat(run.done(txn).succeeded()).isFalse();
    }

    @Test
    void storeRejectsTwoPutsOfSameKeyEvenWithoutRequestCheck() {
        assertThat(run.rejected(txn(put("a", "1"), put("a", "2")))).isEqualTo(V3Rejection.DUPLICATE_KEY);
    }

    @Test
    void deletionsMayOverlap() {
        run.done(put("a", "1"));

        V3Response.Txn txn = run.done(txn(delete(key("a")), delete(KeyRange.ALL)));

        assertThat(txn.responses())
                .containsExactly(
                        new V3Response.DeleteRange(3, 1, List.of()), new V3Response.DeleteRange(3, 0, List.of()));
    }

    @Test
    void comparesVersionRevisionsLeaseAndValue() {
        run.done(new V3Request.LeaseGrant(7, 60));
        run.done(put("b", "x"));
        run.done(put("a", "m"));
        run.done(put("a", "n", 7));

        assertCompares(new Compare.Version(1), new Compare.Version(2), new Compare.Version(3));
        assertCompares(new Compare.Create(2), new Compare.Create(3), new Compare.Create(4));
        assertCompares(new Compare.Mod(3), new Compare.Mod(4), new Compare.Mod(5));
        assertCompares(new Compare.Lease(0), new Compare.Lease(7), new Compare.Lease(8));
        assertCompares(value("mm"), value("n"), value("nn"));
    }

    private void assertCompares(Target lower, Target same, Target higher) {
        assertThat(holds("a", Result.EQUAL, same)).isTrue();
        assertThat(holds("a", Result.EQUAL, lower)).isFalse();
        assertThat(holds("a", Result.NOT_EQUAL, lower)).isTrue();
        assertThat(holds("a", Result.NOT_EQUAL, same)).isFalse();
        assertThat(holds("a", Result.GREATER, lower)).isTrue();
        assertThat(holds("a", Result.GREATER, same)).isFalse();
        assertThat(holds("a", Result.LESS, higher)).isTrue();
        assertThat(holds("a", Result.LESS, same)).isFalse();
    }

    @Test
    void missingKeyComparesAsZeroInNumericComparisons() {
        assertThat(holds("a", Result.EQUAL, new Compare.Version(0))).isTrue();
        assertThat(holds("a", Result.EQUAL, new Compare.Create(0))).isTrue();
        assertThat(holds("a", Result.LESS, new Compare.Mod(1))).isTrue();
        assertThat(holds("a", Result.EQUAL, new Compare.Lease(0))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void valueComparisonsFailForMissingKey(Result result) {
        assertThat(holds("a", result, value("x"))).isFalse();
        assertThat(holds("a", result, value(""))).isFalse();
    }

    @Test
    void comparisonOfARangeMustHoldForEveryKey() {
        run.done(put("a", "1"));
        run.done(put("b", "1"));
        run.done(put("c", "2"));

        assertThat(holds(range("a", "c"), Result.EQUAL, value("1"))).isTrue();
        assertThat(holds(range("a", "\0"), Result.EQUAL, value("1"))).isFalse();
        assertThat(holds(range("x", "\0"), Result.EQUAL, new Compare.Version(0)))
                .isTrue();
    }

    /** Covers the recorded case txn-compare-unknown. */
    @Test
    void unknownCompareTargetCountsAsEqualAndUnknownOperatorAsTrue() {
        run.done(put("a", "1"));

        assertThat(holds("a", Result.EQUAL, new Compare.Unknown())).isTrue();
        assertThat(holds("a", Result.GREATER, new Compare.Unknown())).isFalse();
        assertThat(holds("a", Result.UNKNOWN, new Compare.Version(9))).isTrue();
    }

    private boolean holds(String key, Result result, Target target) {
        return holds(key(key), result, target);
    }

    private boolean holds(KeyRange keys, Result result, Target target) {
        Compare compare = new Compare(keys, result, target);
        return run.done(txn(List.of(compare), List.of(), List.of())).succeeded();
    }

    private static Compare equal(String key, Target target) {
        return new Compare(key(key), Result.EQUAL, target);
    }

    private static Compare.Value value(String value) {
        return new Compare.Value(bytes(value));
    }
}
