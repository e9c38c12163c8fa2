package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SubtreeReaderTest {

    private static final SubtreeReader.Bounds FIVE = new SubtreeReader.Bounds(5, 1000);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @Test
    void readsEachDirectoryBeforeItsContents() {
        keys.use(ApiVersion.V2);
        keys.put("/a/b/c", "1");
        keys.put("/a/d", "22");
        SubtreeReader.Result result = read("/a", FIVE);
        assertThat(result).isInstanceOfSatisfying(SubtreeReader.Result.Read.class, read -> {
            assertThat(read.subtree().nodes())
                    .extracting(KeyNode::key)
                    .containsExactly(Key.of("/a"), Key.of("/a/b"), Key.of("/a/d"), Key.of("/a/b/c"));
            assertThat(read.subtree().keyCount()).isEqualTo(2);
            assertThat(read.subtree().directoryCount()).isEqualTo(2);
            assertThat(read.subtree().valueBytes()).isEqualTo(3);
        });
        assertThat(keys.takeReads()).containsExactly("/a", "/a/b");
    }

    @ParameterizedTest
    @EnumSource
    void readsSingleKey(ApiVersion api) {
        keys.use(api);
        keys.put("/k", "v");
        assertThat(read("/k", FIVE))
                .isEqualTo(new SubtreeReader.Result.Read(
                        new Subtree(List.of(keys.node("/k").orElseThrow()))));
    }

    @Test
    void stopsAtNodeLimit() {
        keys.use(ApiVersion.V2);
        keys.putMany(4, i -> "/a/" + i, "");
        assertThat(read("/a", FIVE)).isInstanceOf(SubtreeReader.Result.Read.class);
        keys.put("/a/4", "");
        assertThat(read("/a", FIVE)).isEqualTo(new SubtreeReader.Result.TooLarge(6));
    }

    @Test
    void stopsAtByteLimit() {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "\u00e9");
        assertThat(read("/a", new SubtreeReader.Bounds(5, 2))).isInstanceOf(SubtreeReader.Result.Read.class);
        keys.put("/a/l", "1");
        assertThat(read("/a", new SubtreeReader.Bounds(5, 2))).isEqualTo(new SubtreeReader.Result.TooLarge(2));
    }

    @ParameterizedTest
    @EnumSource
    void stopsWithinLargeDirectory(ApiVersion api) {
        keys.use(api);
        keys.putMany(100, i -> "/a/%02d".formatted(i), "");
        assertThat(read("/a", FIVE)).isEqualTo(new SubtreeReader.Result.TooLarge(6));
    }

    @ParameterizedTest
    @EnumSource
    void reportsMissingPath(ApiVersion api) {
        keys.use(api);
        assertThat(read("/none", FIVE)).isEqualTo(new SubtreeReader.Result.Missing());
    }

    @Test
    void stopsWhenCancelled() {
        keys.use(ApiVersion.V2);
        keys.put("/a/b/c", "1");
        List<Integer> seen = new ArrayList<>();
        SubtreeReader.Result result =
                new SubtreeReader(keys, FIVE).read(Key.of("/a"), () -> !seen.isEmpty(), seen::add);
        assertThat(result).isEqualTo(new SubtreeReader.Result.Cancelled());
        assertThat(seen).containsExactly(2);
    }

    private SubtreeReader.Result read(String path, SubtreeReader.Bounds bounds) {
        return new SubtreeReader(keys, bounds).read(Key.of(path), () -> false, _ -> {});
    }
}
