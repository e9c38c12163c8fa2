package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.client.tree.Walk;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests for recursive v3 listings. */
interface SubtreeContract extends ContractPart {

    @Test
    default void listsEachReadableKeyOnce() throws Exception {
        try (V3Client root = connect()) {
            Collected none = new Collected();
            root.keys().walk(Walk.below(TreePath.ROOT, true), none);
            assertThat(none.nodes).isEmpty();
            for (String key : List.of("/app/mine/a", "/app/b", "/app/b-c", "/app/b/c/d", "/app2", "bare")) {
                set(root, key, key.length());
            }
            Writes.applied(root, Write.put(Key.of("/app/timed"), Bytes.of("7"), Ttl.of(Duration.ofSeconds(500))));
            Collected all = new Collected();
            root.keys().walk(Walk.below(TreePath.ROOT, true), all);
            assertThat(all.nodes).noneMatch(DirectoryNode.class::isInstance);
            assertThat(all.tree(TreePath.ROOT))
                    .containsExactly(
                            "/app/",
                            "/app/b-c",
                            "/app/b/",
                            "/app/b own",
                            "/app/b/c/",
                            "/app/b/c/d",
                            "/app/mine/",
                            "/app/mine/a",
                            "/app/timed",
                            "/app2",
                            "bare");
            assertThat(all.nodes)
                    .allMatch(node -> node.value().isPresent())
                    .filteredOn(node -> node.ttl().isPresent())
                    .extracting(KeyNode::path)
                    .containsExactly(TreePath.of("/app/timed"));
            Collected below = new Collected();
            root.keys().walk(Walk.below(TreePath.of("/app/b"), true), below);
            assertThat(below.tree(TreePath.of("/app/b"))).containsExactly("/app/b/c/", "/app/b/c/d");

            servers().enableAuth();
            try (V3Client user = connect(options().withCredentials(Servers.ANNA))) {
                Collected mine = new Collected();
                Scan.Coverage coverage = user.keys().walk(Walk.below(TreePath.ROOT, true), mine);
                assertThat(mine.tree(TreePath.ROOT)).containsExactly("/app/", "/app/mine/", "/app/mine/a");
                assertThat(user.keys().revisions().orElseThrow().unreadable())
                        .isEqualTo(coverage.unreadable())
                        .extracting(Object::toString)
                        .containsExactly("[\"\", /app/mine/)", "[/app/mine0, \u2026)");
                mine.nodes.clear();
                user.keys().walk(Walk.atOneRevision(List.of(TreePath.of("/app"))), mine);
                assertThat(mine.names()).containsExactly("/app/mine/a");
                assertThat(user.keys()
                                .readAll(List.of(Key.of("/app/b"), Key.of("/app/mine/a"), Key.of("/app/mine/none"))))
                        .extracting(KeyEntry::key)
                        .containsExactly(Key.of("/app/mine/a"));
            }
        }
    }

    @Test
    default void recursiveListingSurvivesACompaction() throws Exception {
        try (V3Client client = connect()) {
            for (int number = 0; number < 150; number++) {
                set(client, "/many/%03d".formatted(number), number);
            }
            Collected listed = new Collected() {
                @Override
                public void entry(KeyRow entry) {
                    if (nodes.isEmpty()) {
                        compact(client);
                    }
                    super.entry(entry);
                }
            };
            client.keys().walk(Walk.below(TreePath.of("/many"), true), listed);
            assertThat(listed.names())
                    .isEqualTo(IntStream.range(0, 150)
                            .mapToObj("/many/%03d"::formatted)
                            .toList());
        }
    }

    private static void compact(V3Client client) {
        try {
            client.maintenance().compact(set(client, "/other", 1));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    class Collected implements TreeSink {
        final List<KeyNode> nodes = new ArrayList<>();

        @Override
        public void entry(KeyRow entry) {
            nodes.add(entry);
        }

        @Override
        public void directory(DirectoryNode directory) {
            nodes.add(directory);
        }

        /** Returns the names of the keys below a directory, including the intermediate directories. */
        List<String> tree(TreePath top) {
            Set<TreePath> seen = new HashSet<>(top.ancestors());
            seen.add(top);
            List<KeyNode> tree = new ArrayList<>();
            for (KeyNode node : nodes) {
                node.path().ancestors().stream()
                        .filter(seen::add)
                        .map(DirectoryNode::new)
                        .forEach(tree::add);
                tree.add(node);
            }
            return names(tree);
        }

        List<String> names() {
            return names(nodes);
        }

        private static List<String> names(List<KeyNode> nodes) {
            return nodes.stream()
                    .map(node -> node instanceof DirectoryNode
                            ? node.path() + "/"
                            : node.path() + (node.path().isOwnKey() ? " own" : ""))
                    .toList();
        }
    }

    private static long set(V3Client client, String key, int value) throws Exception {
        return Writes.applied(client, Write.put(TreePath.of(key).key(), Bytes.of(String.valueOf(value)), Ttl.NONE))
                .node()
                .modRevision();
    }
}
