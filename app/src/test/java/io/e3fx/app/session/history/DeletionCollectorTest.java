package io.e3fx.app.session.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeletionCollectorTest {

    private DeletionCollector collector = new DeletionCollector(4, 1000);

    @Test
    void groupsUnorderedEventsByRevisionNewestFirst() {
        delete(7, "/d/b", "/d/a");
        delete(3, "/e");
        delete(7, "/d");
        assertThat(lines()).containsExactly("7 [/d, /d/a, /d/b] +0", "3 [/e] +0");
        assertThat(collector.isTruncated()).isFalse();
    }

    @Test
    void listsLatestDeletionOfKeyUnlessRecreated() {
        delete(2, "/a", "/b", "/c");
        collector.accept(Event.create(node("/a", 3)));
        collector.accept(Event.create(node("/b", 4)));
        delete(5, "/b");
        assertThat(lines()).containsExactly("5 [/b] +0", "2 [/c] +0");
    }

    @Test
    void fullCollectorDropsOldestKeysAndCountsThem() {
        delete(2, "/old");
        delete(3, "/a", "/b", "/c");
        delete(4, "/x", "/y", "/z");
        delete(2, "/older/range");
        assertThat(lines()).containsExactly("4 [/x, /y, /z] +0", "3 [/a] +2");
        assertThat(collector.isTruncated()).isTrue();
    }

    @Test
    void omitsKeysOnceTheirTotalLengthExceedsLimit() {
        collector = new DeletionCollector(100, 4);
        delete(2, "/a", "/b");
        assertThat(collector.isTruncated()).isFalse();
        delete(2, "/c");
        assertThat(lines()).containsExactly("2 [/a, /b] +1");
    }

    @Test
    void commonPrefixEndsAtCharacterBoundary() {
        delete(2, "/d/job-1", "/d/job-2");
        delete(3, "/e/\u00e4", "/e/\u00f6");
        assertThat(collector.deletions())
                .extracting(Deletion::commonPrefix)
                .containsExactly(Bytes.of("/e/"), Bytes.of("/d/job-"));
    }

    @Test
    void keysExcludedByFilterCountAsOmitted() {
        delete(2, "/d/Apple", "/d/pear", "plain");
        Deletion deletion = collector.deletions().getFirst();
        assertThat(deletion.commonPrefix()).isEqualTo(Bytes.EMPTY);
        assertThat(deletion.matching("aPP").map(DeletionCollectorTest::line)).hasValue("2 [/d/Apple] +2");
        assertThat(deletion.matching("plum")).isEmpty();
    }

    private void delete(long revision, String... keys) {
        for (String key : keys) {
            collector.accept(new Event(EventType.DELETE, "delete", node(key, revision), Optional.of(node(key, 1))));
        }
    }

    private static KeyRow node(String key, long revision) {
        return new KeyRow(TreePath.of(key), Optional.empty(), Optional.empty(), Optional.empty(), revision, 1);
    }

    private List<String> lines() {
        return collector.deletions().stream().map(DeletionCollectorTest::line).toList();
    }

    private static String line(Deletion deletion) {
        List<TreePath> keys =
                deletion.keys().stream().map(Deletion.DeletedKey::key).toList();
        return deletion.revision() + " " + keys + " +" + deletion.omittedCount();
    }
}
