package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PathsAndRangesTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @Test
    void findPathNoticesThatDirectoryWithSameNameAsKeyIsGone() throws Exception {
        TreePath path = TreePath.of("/d/a");
        keys.putAll(Map.of("/d/a", "1", "/d/a/b", "2"));
        assertThat(keys.findPath(path.key())).isEqualTo(path.asOwnKey());

        assertThat(keys.findInTree(path.parent())).isPresent();
        keys.delete("/d/a/b");
        assertThat(keys.findPath(path.key())).isEqualTo(path);

        keys.put("/d/a", KeyEntry.MARKER);
        assertThat(keys.findPath(path.key())).isEqualTo(path);
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void scansAndCountsTheRangeOfADirectory(ApiVersion api) throws Exception {
        keys.use(api);
        keys.putAll(Map.of("/d/a", "1", "/d/b/c", "2", "/d-", "3", "/d0", "4"));
        List<Key> found = new ArrayList<>();

        keys.scan(Scan.withValues(Bytes.of("/d/")), entry -> found.add(entry.key()));

        assertThat(found).containsExactly(Key.of("/d/a"), Key.of("/d/b/c"));
        assertThat(keys.count(TreePath.of("/d").ranges()).count().keys()).isEqualTo(2);
        assertThat(keys.count(TreePath.ROOT.ranges()).count().keys()).isEqualTo(4);
    }

    @Test
    void v2RejectsRangeThatIsNotADirectory() {
        keys.use(ApiVersion.V2);

        assertThatThrownBy(() -> keys.count(List.of(new KeyRange(Bytes.of("/d/"), Bytes.of("/e")))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void getFindsNoEntryForADirectory(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/d/a", "1");

        assertThat(keys.get(Key.of("/d"))).isEmpty();
        assertThat(keys.get(Key.of("/d/a")).flatMap(KeyEntry::value)).contains(Bytes.of("1"));
    }

    @Test
    void conflictReportsDirectoryPlaceholderAsAnOrdinaryEntry() throws Exception {
        Key key = Key.of("/d");
        keys.put("/d", KeyEntry.MARKER);

        assertThat(keys.create(key, Bytes.of("1"), Ttl.NONE))
                .isEqualTo(
                        new WriteOutcome.Conflict(key, Optional.of(keys.get(key).orElseThrow())));
    }
}
