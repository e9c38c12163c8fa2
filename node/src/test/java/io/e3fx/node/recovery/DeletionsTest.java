package io.e3fx.node.recovery;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import io.e3fx.snapshot.recovery.RecoveryListing.Cause;
import io.e3fx.snapshot.recovery.RecoveryListing.Deletion;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeletionsTest {
    private final Deletions deletions = new Deletions(copyFromUtf8("/r/"));
    private V3Store store = V3Store.EMPTY;

    @Test
    void findsTheFirstDeleteOfANamespaceAmongUnrelatedOnes() {
        put("/r/secrets/shop/token");
        putAll("/r/configmaps/shop/", 300);
        putAll("/r/events/shop/", 300);
        long first = delete("/r/secrets/shop/token", "");
        for (int i = 0; i < 300; i++) {
            put("/r/configmaps/other/" + i);
            delete("/r/configmaps/other/" + i, "");
            put("/r/events/shop/new" + i);
            apply(deletion("/r/events/shop/" + i), Cause.REVOKE, "");
            delete("/r/configmaps/shop/" + i, "");
        }

        Deletion largest = deletions.largestFirst().getFirst();
        assertThat(largest.revision()).isEqualTo(first);
        assertThat(largest.count()).isEqualTo(301);
        assertThat(largest.firstKey()).isEqualTo(copyFromUtf8("/r/configmaps/shop/0"));
        assertThat(largest.lastKey()).isEqualTo(copyFromUtf8("/r/secrets/shop/token"));
        assertThat(deletions.largestFirst()).hasSize(20).elements(1, 19).allMatch(other -> other.count() == 1);
    }

    @Test
    void seriesStartsAfterTheLastKeyThatWasReplaced() {
        putAll("/r/pods/", 10);
        delete("/r/pods/0", "");
        put("/r/pods/replacement");
        long first = delete("/r/pods/1", "");
        delete("/r/pods/2", "");
        put("/r/pods/1");
        put("/r/pods/3");
        delete("/r/pods/3", "");

        assertThat(counts()).containsExactly(3L, 1L);
        assertThat(deletions.largestFirst().getFirst().revision()).isEqualTo(first);
    }

    @Test
    void seriesEndsAfterAHundredRevisionsWithoutADelete() {
        putAll("/r/a/", 3);
        delete("/r/a/0", "");
        putAll("/other/", 99);
        delete("/r/a/1", "");
        putAll("/other/", 100);
        delete("/r/a/2", "");

        assertThat(counts()).containsExactly(2L, 1L);
    }

    @Test
    void joinsOnlyDeletesOfOneUserAndSize() {
        putAll("/r/a/", 8);
        putAll("/other/a/", 1);
        delete("/r/a/0", "ann");
        delete("/other/a/0", "ann");
        delete("/r/a/1", "bob");
        for (int i = 2; i < 8; i += 2) {
            var batch = new KeyRange(ByteString.of("/r/a/" + i), ByteString.of("/r/a/" + (i + 2)));
            apply(new V3Request.DeleteRange(batch, Set.of()), Cause.DELETE, "bob");
        }

        assertThat(counts()).containsExactly(6L, 1L, 1L);
    }

    @Test
    void countsARevisionOnceIfTwoStartingPointsReachIt() {
        putAll("/r/a/", 2);
        long first = delete("/r/a/0", "ann");
        long last = delete("/r/a/1", "ann");
        deletions.add(store.keyspace(), first, Cause.UNKNOWN, "");
        deletions.add(store.keyspace(), last, Cause.UNKNOWN, "");

        assertThat(deletions.largestFirst())
                .containsExactly(new Deletion(
                        first, last, Cause.DELETE, copyFromUtf8("/r/a/0"), copyFromUtf8("/r/a/1"), 2, "ann"));
    }

    private List<Long> counts() {
        return deletions.largestFirst().stream().map(Deletion::count).toList();
    }

    private void putAll(String directory, int count) {
        IntStream.range(0, count).forEach(i -> put(directory + i));
    }

    private void put(String key) {
        apply(new V3Request.Put(ByteString.of(key), ByteString.EMPTY, V3Lease.NONE, Set.of()), Cause.DELETE, "");
    }

    private long delete(String key, String user) {
        apply(deletion(key), Cause.DELETE, user);
        return store.revision();
    }

    private static V3Request<?> deletion(String key) {
        return new V3Request.DeleteRange(new KeyRange(ByteString.of(key), ByteString.EMPTY), Set.of());
    }

    private void apply(V3Request<?> request, Cause cause, String user) {
        store = store.apply(request).next();
        deletions.add(store.keyspace(), store.revision(), cause, user);
    }
}
