package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SubtreeTest {

    private static final ReadBounds FIVE = new ReadBounds(5, 1000);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @Test
    void readsEachDirectoryBeforeItsContents() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/b/c", "1");
        keys.put("/a/d", "22");
        Subtree subtree = read("/a", FIVE);
        assertThat(DirectoryTree.of(subtree, TreePath.of("/a")))
                .extracting(KeyNode::path)
                .containsExactly(TreePath.of("/a"), TreePath.of("/a/b"), TreePath.of("/a/d"), TreePath.of("/a/b/c"));
        assertThat(subtree.keys()).hasSize(2);
        assertThat(DirectoryTree.storedDirectories(subtree)).hasSize(2);
        assertThat(subtree.valueBytes()).isEqualTo(3);
        assertThat(keys.takeReads()).containsExactly("/a", "/a/b");
    }

    @ParameterizedTest
    @EnumSource
    void readsSingleKey(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/k", "v");
        assertThat(read("/k", FIVE))
                .isEqualTo(Subtree.of(List.of((KeyRow) keys.node("/k").orElseThrow())));
    }

    @Test
    void stopsAtNodeLimit() throws Exception {
        keys.use(ApiVersion.V2);
        keys.putMany(4, i -> "/a/" + i, "");
        assertThat(read("/a", FIVE).size(TreePath.of("/a"))).isEqualTo(5);
        keys.put("/a/4", "");
        assertThatThrownBy(() -> read("/a", FIVE)).isEqualTo(new TooLargeException(6));
    }

    @Test
    void stopsAtByteLimit() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/k", "\u00e9");
        assertThat(read("/a", new ReadBounds(5, 2)).valueBytes()).isEqualTo(2);
        keys.put("/a/l", "1");
        assertThatThrownBy(() -> read("/a", new ReadBounds(5, 2))).isEqualTo(new TooLargeException(2));
    }

    @ParameterizedTest
    @EnumSource
    void stopsAtNodeLimitInMiddleOfLargeDirectory(ApiVersion api) throws Exception {
        keys.use(api);
        keys.putMany(100, i -> "/a/%02d".formatted(i), "");
        assertThatThrownBy(() -> read("/a", FIVE)).isEqualTo(new TooLargeException(6));
    }

    @ParameterizedTest
    @EnumSource
    void reportsMissingPath(ApiVersion api) throws Exception {
        keys.use(api);
        assertThatThrownBy(() -> read("/none", FIVE))
                .hasFieldOrPropertyWithValue("reason", EtcdException.Reason.NOT_FOUND);
    }

    @Test
    void stopsWhenCancelled() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/b/c", "1");
        List<Integer> seen = new ArrayList<>();
        assertThatThrownBy(() -> keys.subtree(TreePath.of("/a"), FIVE, count -> {
                    seen.add(count);
                    Thread.currentThread().interrupt();
                }))
                .isInstanceOf(InterruptedException.class);
        assertThat(seen).containsExactly(2);
    }

    @Test
    void omitsDirectoryDeletedDuringRead() throws Exception {
        keys.use(ApiVersion.V2);
        keys.put("/a/b/c", "1");
        Subtree subtree = keys.subtree(
                TreePath.of("/a"), FIVE, _ -> keys.write(TreePath.of("/a/b").deleteAll()));
        assertThat(DirectoryTree.of(subtree, TreePath.of("/a")))
                .extracting(KeyNode::path)
                .containsExactly(TreePath.of("/a"));
    }

    @Test
    void v3SubtreeStoresOnlyKeysAndDerivesDirectories() throws Exception {
        keys.put("/a", "1");
        keys.put("/a/b/c", "2");
        TreePath top = TreePath.of("/a");
        Subtree subtree = read("/a", FIVE);
        assertThat(DirectoryTree.storedDirectories(subtree)).isEmpty();
        assertThat(subtree.keys()).extracting(KeyNode::path).containsExactly(TreePath.of("/a/b/c"), top.asOwnKey());
        assertThat(DirectoryTree.of(subtree, top))
                .extracting(KeyNode::path)
                .containsExactly(top, TreePath.of("/a/b"), TreePath.of("/a/b/c"), top.asOwnKey());
    }

    private Subtree read(String path, ReadBounds bounds) throws Exception {
        return keys.subtree(TreePath.of(path), bounds, _ -> {});
    }
}
