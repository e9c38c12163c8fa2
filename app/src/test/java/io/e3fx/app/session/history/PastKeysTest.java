package io.e3fx.app.session.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PastKeysTest {

    private final List<Event> history = new ArrayList<>();
    private Optional<KeyNode> now = Optional.empty();

    @Test
    void omitsRecreatedKeysFromDeletions() throws Exception {
        deleted("/d/a", 2);
        deleted("/d/b", 3);
        history.add(Event.create(node("/d/a", "new", 4)));
        deleted("/d/c", 5);
        assertThat(keys(deletions("/d"))).containsExactly("/d/c", "/d/b");
    }

    @Test
    void keepsNewestDeletionsIfThereAreTooMany() throws Exception {
        for (int i = 0; i < PastKeys.MAX_DELETED_KEYS; i++) {
            deleted("/d/" + i, i + 2);
        }
        assertThat(deletions("/").isTruncated()).isFalse();
        deleted("/d/last", PastKeys.MAX_DELETED_KEYS + 2);
        PastKeys.Deletions result = deletions("/");
        assertThat(keys(result))
                .hasSize(PastKeys.MAX_DELETED_KEYS)
                .startsWith("/d/last")
                .endsWith("/d/1");
        assertThat(result.isTruncated()).isTrue();
    }

    @Test
    void readingChangeLogFailsIfThereAreTooManyChanges() throws Exception {
        deleted("/a", 2);
        deleted("/b", 3);

        assertThat(pastKeys(0).log(TreePath.ROOT, 100, 2).changes()).hasSize(2);
        assertThatThrownBy(() -> pastKeys(0).log(TreePath.ROOT, 100, 1)).isInstanceOf(TooLargeException.class);
    }

    @Test
    void reportsProgressOncePerThousandChanges() throws Exception {
        IntStream.range(0, 2_500).forEach(i -> deleted("/" + i, 2));
        List<Long> counts = new ArrayList<>();

        assertThat(keys(pastKeys(0).withProgress(counts::add).deleted(TreePath.ROOT, 100)))
                .hasSize(2_500);
        assertThat(counts).containsExactly(1_000L, 2_000L);
    }

    @Test
    void includesVersionThatWasCurrentAtCompactedRevision() throws Exception {
        history.add(Event.put(node("/k", "2", 9), Optional.of(node("/k", "1", 4))));
        assertThat(values(pastKeys(5).versions(TreePath.of("/k"), 100))).containsExactly("2", "1");
    }

    @Test
    void unchangedKeyHasOneVersion() throws Exception {
        now = Optional.of(node("/k", "only", 4));
        assertThat(values(pastKeys(5).versions(TreePath.of("/k"), 100))).containsExactly("only");
    }

    private PastKeys pastKeys(long compacted) {
        KeyHistory stubHistory = (_, _, _, sink) -> {
            history.stream().map(Event::toWriteEvent).forEach(sink);
            return new KeyHistory.Coverage(compacted + 1, 10, compacted > 0, true);
        };
        return new PastKeys(new OneKey(), stubHistory);
    }

    private void deleted(String key, long index) {
        KeyRow gone = new KeyRow(TreePath.of(key), Optional.empty(), Optional.empty(), Optional.empty(), index, 0);
        history.add(new Event(EventType.DELETE, "delete", gone, Optional.of(node(key, "v", index - 1))));
    }

    private static KeyRow node(String key, String value, long index) {
        return new KeyRow(
                TreePath.of(key), Optional.of(Bytes.of(value)), Optional.empty(), Optional.empty(), index, index);
    }

    private PastKeys.Deletions deletions(String path) throws Exception {
        return pastKeys(0).deleted(TreePath.of(path), 100);
    }

    private static List<String> keys(PastKeys.Deletions result) {
        return result.deletions().stream()
                .flatMap(deletion -> deletion.keys().stream())
                .map(deleted -> deleted.key().toString())
                .toList();
    }

    private static List<String> values(PastKeys.Changes result) {
        return result.changes().stream()
                .map(event -> event.node().value().orElseThrow())
                .map(Bytes::text)
                .toList();
    }

    /** A keyspace with at most one key. */
    private final class OneKey extends UnsupportedKeys {
        @Override
        public Optional<KeyNode> getAt(TreePath key) {
            return now;
        }

        @Override
        public TreePath locate(Key key) {
            return TreePath.of(key.bytes(), TreePath.SLASH);
        }
    }
}
