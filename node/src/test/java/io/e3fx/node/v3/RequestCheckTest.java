package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static io.e3fx.node.v3.V3StoreRun.txn;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.V3Request.Op;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestCheckTest {
    private static final int MAX_TXN_OPS = 128;

    @Test
    void rejectsEmptyKeyInRangePutDeleteAndTxn() {
        Compare compare = new Compare(range("", "b"), Compare.Result.EQUAL, new Compare.Version(0));

        assertThat(List.of(
                        range(range("", "\0")),
                        put("", "x"),
                        delete(range("", "\0")),
                        txn(put("", "x")),
                        txn(txn(range(key("")))),
                        txn(List.of(compare), List.of(), List.of())))
                .allSatisfy(request -> assertRejected(request, V3Rejection.KEY_NOT_PROVIDED));
    }

    @Test
    void rejectsPutThatBothSetsAndIgnoresValueOrLease() {
        assertRejected(put("a", "1", Option.IGNORE_VALUE), V3Rejection.VALUE_PROVIDED);
        assertRejected(put("a", "1", 5, Option.IGNORE_LEASE), V3Rejection.LEASE_PROVIDED);
        assertAllowed(put("a", "", 5, Option.IGNORE_VALUE));
        assertAllowed(put("a", "1", Option.IGNORE_LEASE));
    }

    @Test
    void operationLimitAppliesSeparatelyToComparesAndToEachBranch() {
        assertAllowed(txn(List.of(), puts("a", 128), puts("b", 128)));
        assertRejected(txn(List.of(), puts("a", 129), List.of()), V3Rejection.TOO_MANY_OPERATIONS);
        assertRejected(txn(List.of(), List.of(), puts("a", 129)), V3Rejection.TOO_MANY_OPERATIONS);
        assertRejected(txn(compares(129), List.of(), List.of()), V3Rejection.TOO_MANY_OPERATIONS);
    }

    @Test
    void operationLimitOfNestedTxnIsReducedByLongestListOfParent() {
        List<Compare> compares = compares(28);
        Op<?> hundred = txn(List.of(), puts("a", 100), List.of());
        Op<?> more = txn(List.of(), puts("a", 101), List.of());

        assertAllowed(txn(compares, List.of(hundred), List.of()));
        assertRejected(txn(compares, List.of(more), List.of()), V3Rejection.TOO_MANY_OPERATIONS);
    }

    /** Covers the recorded cases txn-duplicate-put, txn-put-in-deleted-range and txn-nested-duplicate. */
    @Test
    void rejectsTxnThatPutsAKeyTwiceOrPutsAndDeletesIt() {
        assertThat(List.of(
                        txn(put("a", "1"), put("a", "2")),
                        txn(delete(key("a")), put("a", "2")),
                        txn(put("b", "2"), delete(range("a", "c"))),
                        txn(put("a", "1"), txn(put("a", "2"))),
                        txn(txn(put("a", "1")), txn(put("a", "2"))),
                        txn(txn(put("a", "1")), txn(delete(key("a")))),
                        txn(List.of(), List.of(), List.of(txn(put("a", "1"), put("a", "2"))))))
                .allSatisfy(request -> assertRejected(request, V3Rejection.DUPLICATE_KEY));
    }

    @Test
    void allowsSameKeyInBothBranches() {
        assertAllowed(txn(List.of(), List.of(put("a", "1")), List.of(put("a", "2"))));
        assertAllowed(txn(put("b", "1"), txn(List.of(), List.of(put("a", "1")), List.of(delete(key("a"))))));
    }

    @Test
    void allowsOverlappingDeletesAndPutOutsideDeletedRange() {
        assertAllowed(txn(put("b", "1"), delete(range("a", "b"))));
        assertAllowed(txn(delete(key("a")), delete(KeyRange.of(V3StoreRun.bytes("a")))));
        assertAllowed(txn(put("b", "1"), delete(range("c", "a"))));
    }

    @Test
    void allowsRequestsWhoseValidityDependsOnStoreState() {
        assertAllowed(new V3Request.Compact(-5));
        assertAllowed(new V3Request.LeaseRevoke(0));
        assertAllowed(put("a", "1", 5));
    }

    private static void assertAllowed(V3Request<?> request) {
        assertThat(RequestCheck.rejection(request, MAX_TXN_OPS)).isEmpty();
    }

    private static void assertRejected(V3Request<?> request, V3Rejection rejection) {
        assertThat(RequestCheck.rejection(request, MAX_TXN_OPS)).isEqualTo(Optional.of(rejection));
    }

    private static List<Op<?>> puts(String prefix, int count) {
        return IntStream.range(0, count)
                .<Op<?>>mapToObj(i -> put(prefix + i, ""))
                .toList();
    }

    private static List<Compare> compares(int count) {
        return Collections.nCopies(count, new Compare(key("a"), Compare.Result.EQUAL, new Compare.Version(0)));
    }
}
