package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SortedEntriesTest {

    private static final long SEED = 20261129;

    @Test
    void matchesSortedMapUnderRandomChanges() {
        Random random = new Random(SEED);
        TreeMap<String, TreeEntry> expected = new TreeMap<>();
        SortedEntries entries = SortedEntries.none();
        for (int step = 0; step < 20_000; step++) {
            String key = "/k" + random.nextInt(5000);
            if (random.nextInt(4) == 0) {
                expected.remove(key);
                entries = entries.minus(TreePath.of(key));
            } else {
                TreeEntry entry = TreeEntry.of(KeyNodes.key(key, "v" + step, step + 1));
                expected.put(key, entry);
                entries = entries.plus(entry);
            }
        }
        assertThat(list(entries)).isEqualTo(List.copyOf(expected.values()));
        int place = 0;
        for (String key : expected.keySet()) {
            assertThat(entries.indexOf(TreePath.of(key))).isEqualTo(place);
            assertThat(entries.get(place)).isEqualTo(expected.get(key));
            place++;
        }
        assertThat(entries.size()).isEqualTo(place);
    }

    @Test
    void returnsInsertionPointForMissingKey() {
        SortedEntries entries = SortedEntries.of(
                List.of(TreeEntry.of(KeyNodes.key("/c", "", 1)), TreeEntry.of(KeyNodes.key("/a", "", 2))));
        assertThat(entries.indexOf(TreePath.of("/0"))).isEqualTo(-1);
        assertThat(entries.indexOf(TreePath.of("/b"))).isEqualTo(-2);
        assertThat(entries.indexOf(TreePath.of("/d"))).isEqualTo(-3);
        assertThat(SortedEntries.none().indexOf(TreePath.of("/a"))).isEqualTo(-1);
    }

    @Test
    void updateLeavesPreviousVersionUnchanged() {
        SortedEntries before = SortedEntries.of(List.of(TreeEntry.of(KeyNodes.key("/a", "1", 1))));
        SortedEntries after = before.plus(TreeEntry.of(KeyNodes.key("/a", "2", 2)));
        assertThat(before.get(0).valuePreview()).isEqualTo("1");
        assertThat(after.get(0).valuePreview()).isEqualTo("2");
        assertThat(after.minus(TreePath.of("/a")).size()).isZero();
    }

    @Test
    void previewIsOneLineTruncatedAtHundredCharacters() {
        assertThat(TreeEntry.of(KeyNodes.key("/a", " \n one \t\n two ", 1)).valuePreview())
                .isEqualTo("one two");
        assertThat(TreeEntry.of(KeyNodes.key("/a", "x".repeat(100) + "\n", 1)).valuePreview())
                .isEqualTo("x".repeat(100));
        assertThat(TreeEntry.of(KeyNodes.key("/a", "x".repeat(101), 1)).valuePreview())
                .isEqualTo("x".repeat(100) + "\u2026");
        assertThat(TreeEntry.of(KeyNodes.key("/a", "x".repeat(99) + "\uD83D\uDE00", 1))
                        .valuePreview())
                .isEqualTo("x".repeat(99) + "\u2026");
    }

    private static List<TreeEntry> list(SortedEntries entries) {
        List<TreeEntry> list = new ArrayList<>();
        entries.forEach(list::add);
        return list;
    }
}
