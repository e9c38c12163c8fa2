package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Recursive v3 listings. */
interface SubtreeContract extends ContractPart {

    @Test
    default void listsEachReadableKeyAndDirectoryOnce() throws Exception {
        try (V3Client root = connect()) {
            Collected none = new Collected();
            root.listAll(Key.ROOT, none);
            assertThat(none.nodes).isEmpty();
            for (String key : List.of("/app/mine/a", "/app/b", "/app/b-c", "/app/b/c/d", "/app2", "bare")) {
                set(root, key, key.length());
            }
            root.write(new Write.Set(Key.of("/app/timed"), Bytes.of("7"), Ttl.of(Duration.ofSeconds(500))));
            Collected all = new Collected();
            root.listAll(Key.ROOT, all);
            assertThat(all.names())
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
                    .allMatch(node -> node.isDirectory() || node.value().isPresent())
                    .filteredOn(node -> node.ttl().isPresent())
                    .extracting(KeyNode::key)
                    .containsExactly(Key.of("/app/timed"));
            Collected below = new Collected();
            root.listAll(Key.of("/app/b"), below);
            assertThat(below.names()).containsExactly("/app/b/c/", "/app/b/c/d");

            servers().enableAuth();
            try (V3Client user = connect(options().withCredentials(Servers.ANNA))) {
                Collected mine = new Collected();
                user.listAll(Key.ROOT, mine);
                assertThat(mine.names()).containsExactly("/app/", "/app/mine/", "/app/mine/a");
                assertThat(user.unreadable())
                        .extracting(Object::toString)
                        .containsExactly("[\"\", /app/mine/)", "[/app/mine0, \u2026)");
                user.listAtOneRevision(List.of(Key.of("/app")), mine);
                assertThat(mine.names()).containsExactly("/app/mine/a");
                assertThat(user.readAll(List.of(Key.of("/app/b"), Key.of("/app/mine/a"), Key.of("/app/mine/none"))))
                        .extracting(KeyNode::key)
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
                public void child(KeyNode child) {
                    if (nodes.isEmpty()) {
                        compact(client);
                    }
                    super.child(child);
                }
            };
            client.listAll(Key.of("/many"), listed);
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

    class Collected implements Listing {
        final List<KeyNode> nodes = new ArrayList<>();

        @Override
        public void begin() {
            nodes.clear();
        }

        @Override
        public void child(KeyNode child) {
            nodes.add(child);
        }

        @Override
        public void received(long bytes) {}

        List<String> names() {
            return nodes.stream()
                    .map(node -> node.isDirectory()
                            ? node.key() + "/"
                            : node.key() + (node.key().isOwn() ? " own" : ""))
                    .toList();
        }
    }

    private static long set(V3Client client, String key, int value) throws Exception {
        return client.write(new Write.Set(Key.of(key), Bytes.of(String.valueOf(value)), Ttl.NONE))
                .value()
                .node()
                .modRevision();
    }
}
