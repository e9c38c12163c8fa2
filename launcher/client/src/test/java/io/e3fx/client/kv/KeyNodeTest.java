package io.e3fx.client.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyNodeTest {

    /**
     * The inputs are the TTLs that the v2 API reports around a key's expiry. The TTL is omitted (null) when it is 0.
     * After that, it is negative until a leader deletes the key.
     */
    @ParameterizedTest
    @NullSource
    @ValueSource(longs = {1, 0, -2})
    void reportsOneSecondTtlJustBeforeExpiry(@Nullable Long ttlSeconds) {
        KeyRow node = new KeyRow(
                TreePath.of("/a"),
                Optional.of(Bytes.of("v")),
                Optional.of(Instant.EPOCH),
                Optional.ofNullable(ttlSeconds).map(Duration::ofSeconds),
                1,
                1);
        assertThat(node.sameTtl()).isEqualTo(new Ttl.Seconds(1));
    }

    @Test
    void keepsPathAsEnteredEvenIfV2NormalizedTheKey() {
        KeyEntry entry =
                new KeyEntry(Key.of("/b"), Optional.of(Bytes.of("v")), Optional.empty(), Optional.empty(), 2, 1);
        TreePath typed = TreePath.of("/a/.././b");

        assertThat(KeyNode.of(typed, entry)).isEqualTo(new KeyRow(typed, entry.withKey(typed.key())));
    }
}
