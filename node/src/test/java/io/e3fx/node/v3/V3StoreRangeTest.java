package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.kv;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.Sort.Order;
import io.e3fx.node.v3.Sort.Target;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests range reads, following the recorded cases in 01-range.json. */
class V3StoreRangeTest {
    private static final KeyValue A = kv("a", "5", 2, 7, 2);
    private static final KeyValue B = kv("b", "9", 3, 6, 3);
    private static final KeyValue C = kv("c", "1", 4, 4, 1);

    private final V3StoreRun run = new V3StoreRun();

    @BeforeEach
    void threeKeys() {
        run.done(put("a", "0"));
        run.done(put("b", "0"));
        run.done(put("c", "1"));
        run.done(put("b", "10"));
        run.done(put("b", "9"));
        run.done(put("a", "5"));
    }

    @Test
    void returnsSortedKeyValuesAndCount() {
        assertThat(run.done(range(range("a", "c")))).isEqualTo(new V3Response.Range(7, List.of(A, B), false, 2));
    }

    @Test
    void missingKeyReturnsEmptyResult() {
        assertThat(run.done(range(key("x")))).isEqualTo(new V3Response.Range(7, List.of(), false, 0));
    }

    @ParameterizedTest
    @CsvSource({"b,a", "b,b"})
    void invertedRangeReturnsEmptyResult(String key, String rangeEnd) {
        assertThat(run.done(range(range(key, rangeEnd))).count()).isZero();
    }

    @Test
    void limitTruncatesResultsButNotCount() {
        assertThat(run.done(limited(2))).isEqualTo(new V3Response.Range(7, List.of(A, B), true, 3));
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 4, 0, -1, Long.MAX_VALUE})
    void largeOrAbsentLimitReturnsEverything(long limit) {
        assertThat(run.done(limited(limit))).isEqualTo(new V3Response.Range(7, List.of(A, B, C), false, 3));
    }

    @ParameterizedTest
    @CsvSource({"KEY,abc", "VERSION,cab", "CREATE,abc", "MOD,cba", "VALUE,cab"})
    void sortsByEveryTargetInBothDirections(Target target, String expected) {
        assertThat(keys(sorted(target, Order.ASCEND, 0))).isEqualTo(expected);
        assertThat(keys(sorted(target, Order.DESCEND, 0)))
                .isEqualTo(new StringBuilder(expected).reverse().toString());
    }

    @Test
    void sortsBeforeApplyingLimit() {
        assertThat(keys(sorted(Target.VALUE, Order.ASCEND, 1))).isEqualTo("c");
        assertThat(keys(sorted(Target.KEY, Order.DESCEND, 2))).isEqualTo("cb");
    }

    /**
     * Checks etcd's behaviour for a request with a sort target but no sort order (recorded cases
     * range-sort-target-alone and range-sort-target-alone-limit).
     */
    @Test
    void sortTargetWithoutOrderSortsOnlyFirstLimitPlusOneKeys() {
        assertThat(keys(sorted(Target.VALUE, Order.NONE, 0))).isEqualTo("cab");
        assertThat(keys(sorted(Target.VALUE, Order.NONE, 1))).isEqualTo("a");
        assertThat(keys(sorted(Target.VALUE, Order.NONE, 2))).isEqualTo("ca");
        assertThat(run.done(sorted(Target.VALUE, Order.NONE, 1)).more()).isTrue();
    }

    @Test
    void valuesAreSortedAsBytesAndNotAsNumbers() {
        run.done(put("a", "10"));
        run.done(put("c", "100"));

        assertThat(keys(sorted(Target.VALUE, Order.ASCEND, 0))).isEqualTo("acb");
    }

    @Test
    void filtersAreInclusiveAndDoNotAffectCount() {
        assertThat(run.done(filtered(new RevisionFilter(6, 0, 0, 0), 0)))
                .isEqualTo(new V3Response.Range(7, List.of(A, B), false, 3));
        assertThat(keys(filtered(new RevisionFilter(0, 6, 0, 0), 0))).isEqualTo("bc");
        assertThat(keys(filtered(new RevisionFilter(0, 0, 3, 0), 0))).isEqualTo("bc");
        assertThat(keys(filtered(new RevisionFilter(0, 0, 0, 3), 0))).isEqualTo("ab");
        assertThat(keys(filtered(new RevisionFilter(5, 6, 3, 3), 0))).isEqualTo("b");
    }

    @Test
    void appliesLimitAfterFilters() {
        assertThat(run.done(filtered(new RevisionFilter(0, 6, 0, 0), 1)))
                .isEqualTo(new V3Response.Range(7, List.of(B), true, 3));
        assertThat(run.done(filtered(new RevisionFilter(0, 6, 0, 0), 2)).more()).isFalse();
    }

    @Test
    void keysOnlyOmitsValues() {
        assertThat(run.done(range(key("a"), Option.KEYS_ONLY)).kvs()).containsExactly(kv("a", "", 2, 7, 2));
    }

    @Test
    void countOnlyReturnsOnlyCount() {
        V3Request.Range limited = range(KeyRange.ALL, 0, 1, Sort.NONE, Option.COUNT_ONLY);

        assertThat(run.done(limited)).isEqualTo(new V3Response.Range(7, List.of(), false, 3));
    }

    @Test
    void historicalReadReportsCurrentRevision() {
        assertThat(run.done(at(3)))
                .isEqualTo(new V3Response.Range(7, List.of(kv("a", "0", 2, 2, 1), kv("b", "0", 3, 3, 1)), false, 2));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, 7})
    void nonPositiveRevisionReadsLatest(long revision) {
        assertThat(run.done(at(revision)).kvs()).containsExactly(A, B, C);
    }

    @Test
    void rejectsFutureRevision() {
        assertThat(run.rejected(at(8))).isEqualTo(V3Rejection.FUTURE_REVISION);
        assertThat(run.store().range(at(8))).isEqualTo(new V3Outcome.Rejected<>(V3Rejection.FUTURE_REVISION));
    }

    private String keys(V3Request.Range request) {
        return String.join(
                "",
                run.done(request).kvs().stream()
                        .map(pair -> pair.key().toString())
                        .toList());
    }

    private static V3Request.Range at(long revision) {
        return range(KeyRange.ALL, revision, 0, Sort.NONE);
    }

    private static V3Request.Range limited(long limit) {
        return range(KeyRange.ALL, 0, limit, Sort.NONE);
    }

    private static V3Request.Range sorted(Target target, Order order, long limit) {
        return range(KeyRange.ALL, 0, limit, new Sort(target, order));
    }

    private static V3Request.Range filtered(RevisionFilter filter, long limit) {
        return new V3Request.Range(KeyRange.ALL, 0, limit, Sort.NONE, filter, Set.of());
    }
}
