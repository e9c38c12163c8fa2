package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.KeyPath.ROOT;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_FILE;
import static io.e3fx.node.v2.V2ErrorCode.ROOT_IS_READ_ONLY;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.error;
import static io.e3fx.node.v2.V2StoreRun.in;
import static io.e3fx.node.v2.V2StoreRun.same;
import static io.e3fx.node.v2.V2StoreRun.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the root can be read and have children, but is itself read-only. */
class V2StoreRootTest {
    private static final V2Condition ANY_VALUE = new V2Condition(Optional.of(Bytes.of("1")), 0);
    private static final StoreError READ_ONLY = error(ROOT_IS_READ_ONLY, "/", 1);

    private final V2StoreRun keys = new V2StoreRun();

    @BeforeEach
    void setUp() {
        keys.set("/a", "1");
    }

    @Test
    void rootExistsAndHasNoIndexes() {
        TreeNode.Directory root = keys.store().root();

        assertThat(keys.store().get(ROOT)).isEqualTo(new Lookup.Found(root));
        assertThat(root.modifiedIndex()).isZero();
        assertThat(root.createdIndex()).isZero();
    }

    @Test
    void rejectsEveryPutOnTheRootWithError107() {
        Content folder = new Content.Folder();

        assertThat(keys.rejects(store -> store.set(ROOT, value("1"), NEVER, NOW)))
                .isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.set(ROOT, folder, NEVER, NOW))).isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.set(ROOT, same(), in(5), NOW))).isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.create(ROOT, value("1"), NEVER, NOW)))
                .isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.create(ROOT, folder, NEVER, NOW)))
                .isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.update(ROOT, value(""), in(5), NOW)))
                .isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.update(ROOT, same(), in(5), NOW)))
                .isEqualTo(READ_ONLY);
        assertThat(keys.rejects(store -> store.compareAndSwap(ROOT, ANY_VALUE, value("2"), NEVER, NOW)))
                .isEqualTo(READ_ONLY);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsDeleteOfTheRootWithError107(Deletion deletion) {
        assertThat(keys.rejects(store -> store.delete(ROOT, deletion, NOW))).isEqualTo(READ_ONLY);
    }

    @Test
    void compareAndDeleteOfRootReturnsError102WithEmptyCause() {
        assertThat(keys.rejects(store -> store.compareAndDelete(ROOT, ANY_VALUE, NOW)))
                .isEqualTo(error(NOT_A_FILE, "", 1));
    }
}
