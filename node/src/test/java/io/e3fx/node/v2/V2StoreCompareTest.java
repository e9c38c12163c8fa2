package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.V2ErrorCode.COMPARE_FAILED;
import static io.e3fx.node.v2.V2ErrorCode.KEY_NOT_FOUND;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_DIRECTORY;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_FILE;
import static io.e3fx.node.v2.V2Event.Action.COMPARE_AND_DELETE;
import static io.e3fx.node.v2.V2Event.Action.COMPARE_AND_SWAP;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.error;
import static io.e3fx.node.v2.V2StoreRun.event;
import static io.e3fx.node.v2.V2StoreRun.expiring;
import static io.e3fx.node.v2.V2StoreRun.file;
import static io.e3fx.node.v2.V2StoreRun.in;
import static io.e3fx.node.v2.V2StoreRun.key;
import static io.e3fx.node.v2.V2StoreRun.removedFile;
import static io.e3fx.node.v2.V2StoreRun.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests compare-and-swap and compare-and-delete. */
class V2StoreCompareTest {
    private final V2StoreRun keys = new V2StoreRun();

    @BeforeEach
    void fileAtIndexTwo() {
        keys.set("/other", "0");
        keys.set("/a", "1");
    }

    @Test
    void swapsIfValueMatches() {
        assertThat(keys.applies(store -> swap(store, "/a", hasValue("1"))))
                .isEqualTo(event(COMPARE_AND_SWAP, file("/a", "new", 3, 2), file("/a", "1", 2, 2)));
        assertThat(keys.image("/a")).isEqualTo(file("/a", "new", 3, 2));
    }

    @Test
    void swapsIfIndexMatches() {
        assertThat(keys.applies(store -> swap(store, "/a", hasIndex(2))).node()).isEqualTo(file("/a", "new", 3, 2));
    }

    @Test
    void swapsIfValueAndIndexMatch() {
        V2Condition both = new V2Condition(Optional.of(Bytes.of("1")), 2);

        assertThat(keys.applies(store -> swap(store, "/a", both)).node()).isEqualTo(file("/a", "new", 3, 2));
    }

    @Test
    void indexZeroMeansNoIndexCondition() {
        assertThat(keys.applies(store -> swap(store, "/a", hasIndex(0))).node()).isEqualTo(file("/a", "new", 3, 2));
    }

    @Test
    void swapPreservesCreatedIndex() {
        keys.applies(store -> swap(store, "/a", hasValue("1")));
        keys.applies(store -> swap(store, "/a", hasIndex(3)));

        assertThat(keys.image("/a")).isEqualTo(file("/a", "new", 4, 2));
    }

    @Test
    void swapSetsAndClearsTtl() {
        V2Event given = keys.applies(store -> store.compareAndSwap(key("/a"), hasIndex(2), value("1"), in(20), NOW));
        V2Event taken = keys.applies(store -> swap(store, "/a", hasIndex(3)));

        assertThat(given.node()).isEqualTo(expiring(file("/a", "1", 3, 2), 20));
        assertThat(taken)
                .isEqualTo(event(COMPARE_AND_SWAP, file("/a", "new", 4, 2), expiring(file("/a", "1", 3, 2), 20)));
        assertThat(keys.store().expiringKeys()).isEmpty();
    }

    @Test
    void reportsOnlyFailedComparisons() {
        assertThat(failureOf(hasValue("x"))).isEqualTo("[x != 1]");
        assertThat(failureOf(hasIndex(9))).isEqualTo("[9 != 2]");
        assertThat(failureOf(new V2Condition(Optional.of(Bytes.of("x")), 9))).isEqualTo("[x != 1] [9 != 2]");
        assertThat(failureOf(new V2Condition(Optional.of(Bytes.of("1")), 9))).isEqualTo("[9 != 2]");
        assertThat(failureOf(new V2Condition(Optional.of(Bytes.of("x")), 2))).isEqualTo("[x != 1]");
        assertThat(failureOf(hasValue("1 != 1] ["))).isEqualTo("[1 != 1] [ != 1]");
    }

    @Test
    void emptyPrevValueDoesNotMatchNonEmptyValue() {
        assertThat(failureOf(hasValue(""))).isEqualTo("[ != 1]");
    }

    @Test
    void indexIsAnUnsignedNumber() {
        assertThat(failureOf(hasIndex(-1))).isEqualTo("[18446744073709551615 != 2]");
    }

    @Test
    void errorCausePreservesInvalidUtf8() {
        Bytes actual = bytes(0xe2, 0x82);
        keys.applies(store -> store.set(key("/a"), new Content.Value(actual), NEVER, NOW));
        Bytes given = bytes(0xf0, 0x9f, 0x98);

        StoreError error = keys.rejects(store -> swap(store, "/a", new V2Condition(Optional.of(given), 0)));

        assertThat(error)
                .isEqualTo(new StoreError(
                        COMPARE_FAILED, bytes('[', 0xf0, 0x9f, 0x98, ' ', '!', '=', ' ', 0xe2, 0x82, ']'), 3));
    }

    @Test
    void deletesIfConditionHolds() {
        assertThat(keys.applies(store -> store.compareAndDelete(key("/a"), hasValue("1"), NOW)))
                .isEqualTo(event(COMPARE_AND_DELETE, removedFile("/a", 3, 2), file("/a", "1", 2, 2)));
        assertThat(keys.keys()).containsExactly("/other");
    }

    @Test
    void rejectsDeleteWithError101IfConditionFails() {
        V2Condition both = new V2Condition(Optional.of(Bytes.of("x")), 9);

        assertThat(keys.rejects(store -> store.compareAndDelete(key("/a"), both, NOW)))
                .isEqualTo(error(COMPARE_FAILED, "[x != 1] [9 != 2]", 2));
    }

    @Test
    void deleteRemovesTtl() {
        keys.set("/a", "1", in(5));

        keys.applies(store -> store.compareAndDelete(key("/a"), hasIndex(3), NOW));

        assertThat(keys.store().expiringKeys()).isEmpty();
    }

    @Test
    void rejectsMissingKeyWithError100() {
        StoreError missing = error(KEY_NOT_FOUND, "/x", 2);

        assertThat(keys.rejects(store -> swap(store, "/x/y", hasIndex(2)))).isEqualTo(missing);
        assertThat(keys.rejects(store -> store.compareAndDelete(key("/x/y"), hasIndex(2), NOW)))
                .isEqualTo(missing);
    }

    @Test
    void rejectsKeyBelowFileWithError104() {
        StoreError blocking = error(NOT_A_DIRECTORY, "/a", 2);

        assertThat(keys.rejects(store -> swap(store, "/a/b", hasIndex(2)))).isEqualTo(blocking);
        assertThat(keys.rejects(store -> store.compareAndDelete(key("/a/b"), hasIndex(2), NOW)))
                .isEqualTo(blocking);
    }

    @Test
    void rejectsDirectoryWithError102EvenIfIndexMatches() {
        keys.makeDirectory("/d");
        StoreError directory = error(NOT_A_FILE, "/d", 3);

        assertThat(keys.rejects(store -> swap(store, "/d", hasIndex(3)))).isEqualTo(directory);
        assertThat(keys.rejects(store -> store.compareAndDelete(key("/d"), hasIndex(3), NOW)))
                .isEqualTo(directory);
    }

    private String failureOf(V2Condition condition) {
        StoreError error = keys.rejects(store -> swap(store, "/a", condition));
        assertThat(error.code()).isEqualTo(COMPARE_FAILED);
        return error.cause().toString();
    }

    private static KeyChange swap(V2Store store, String key, V2Condition condition) {
        return store.compareAndSwap(key(key), condition, value("new"), NEVER, NOW);
    }

    private static V2Condition hasValue(String value) {
        return new V2Condition(Optional.of(Bytes.of(value)), 0);
    }

    private static V2Condition hasIndex(long prevIndex) {
        return new V2Condition(Optional.empty(), prevIndex);
    }

    private static Bytes bytes(int... values) {
        byte[] raw = new byte[values.length];
        for (int i = 0; i < values.length; i++) {
            raw[i] = (byte) values[i];
        }
        return Bytes.copyOf(raw, 0, raw.length);
    }
}
