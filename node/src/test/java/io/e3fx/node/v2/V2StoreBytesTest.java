package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.in;
import static io.e3fx.node.v2.V2StoreRun.key;
import static io.e3fx.node.v2.V2StoreRun.value;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests incremental size accounting; {@link V2StoreModelTest} compares it with a full recount. */
class V2StoreBytesTest {
    private static final long NODE = 168;
    private static final long DUE = 168;
    private static final long NAME = 40;

    private final V2StoreRun keys = new V2StoreRun();
    private final long empty = bytes();

    @Test
    void keySizeIncludesNameValueAndOverhead() {
        keys.set("/abc", "12345");

        assertThat(bytes() - empty).isEqualTo(NODE + 3 + 5);
    }

    @Test
    void countsImplicitlyCreatedParentDirectories() {
        keys.set("/a/bb/c", "1");

        assertThat(bytes() - empty).isEqualTo(3 * NODE + 1 + 2 + 1 + 1);
    }

    @Test
    void overwrittenValueNoLongerCounts() {
        keys.set("/a", "12345");
        keys.set("/a", "1");

        assertThat(bytes() - empty).isEqualTo(NODE + 1 + 1);
    }

    @Test
    void ttlAddsKeyPathAndOverheadToSize() {
        keys.set("/a/b", "1", in(5));

        assertThat(bytes() - empty).isEqualTo(2 * NODE + 3 + DUE + 2 * NAME + 4);
    }

    @Test
    void removingTtlFreesSpace() {
        keys.set("/a", "1", in(5));
        keys.applies(store -> store.update(key("/a"), value("1"), NEVER, NOW));

        assertThat(bytes() - empty).isEqualTo(NODE + 2);
    }

    @Test
    void deletingDirectoryFreesSubtree() {
        keys.set("/a/b", "1", in(5));
        keys.set("/a/c/d", "1");
        keys.delete("/a");

        assertThat(bytes()).isEqualTo(empty);
    }

    @Test
    void expiringDirectoryFreesSubtree() {
        keys.makeDirectory("/a", in(1));
        keys.set("/a/b", "1", in(5));
        keys.expire(NOW.plusSeconds(1));

        assertThat(bytes()).isEqualTo(empty);
    }

    @Test
    void rejectedWritesAndEtcdIndexIncrementsDoNotChangeSize() {
        keys.rejects(store -> store.update(key("/a/b"), value("1"), NEVER, NOW));

        assertThat(keys.store().withIndexConsumed().bytes()).isEqualTo(empty);
    }

    @Test
    void restoredKeyspaceHasSameSize() {
        keys.set("/a/b", "1", in(5));
        keys.set("/a/c/d", "12345");

        V2Store restored = V2Store.restored(keys.store().root(), keys.store().history());

        assertThat(restored.bytes()).isEqualTo(bytes());
    }

    private long bytes() {
        return keys.store().bytes();
    }
}
