package io.e3fx.app.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the tree does with leased keys that arrive without a TTL. */
class UnknownTtlsTest {

    private final FakeKeys keys = new FakeKeys();
    private final KeyTreeViewModel model =
            new KeyTreeViewModel(keys, new Background(Runnable::run, new FxMailbox(Runnable::run)), Object::toString);
    private long revision = 1000;

    @Test
    void onlyKeysOfLoadedDirectoriesAreReadAndAtAFixedRate() {
        model.open(Key.ROOT);
        keys.takeReads();
        for (int i = 1; i <= 100; i++) {
            put("/closed/" + i, i, Optional.empty());
            put("/" + i, i, Optional.empty());
        }
        assertThat(keys.takeReads()).isEmpty();
        assertThat(entry("/1").hasUnknownTtl()).isTrue();
        model.tick(Instant.EPOCH);
        assertThat(keys.takeReads()).hasSize(UnknownTtls.MAX_READS_PER_TICK).noneMatch(key -> key.contains("closed"));
    }

    @Test
    void aKnownTtlIsKeptOnlyWhileTheKeyStaysOnItsLease() {
        Optional<Instant> end = Optional.of(Instant.EPOCH.plusSeconds(60));
        model.open(Key.ROOT);
        keys.takeReads();
        put("/a", 7, end);
        put("/a", 7, Optional.empty());
        model.tick(Instant.EPOCH);
        assertThat(entry("/a").expiration()).isEqualTo(end);
        assertThat(keys.takeReads()).isEmpty();
        put("/a", 8, Optional.empty());
        assertThat(entry("/a").hasUnknownTtl()).isTrue();
    }

    private void put(String key, long lease, Optional<Instant> end) {
        KeyNode node = new KeyNode(
                Key.of(key),
                Optional.of(Bytes.of("v")),
                false,
                end,
                Optional.empty(),
                List.of(),
                ++revision,
                1,
                lease,
                1);
        model.accept(List.of(new WatchUpdate.Changed(KeyNodes.set(node))));
    }

    private TreeEntry entry(String key) {
        return model.treeProperty().get().entry(Key.of(key)).orElseThrow();
    }
}
