package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

        List<String> keys = new ArrayList<>(expected.keySet());
        Collections.shuffle(keys, random);
        for (String key : keys) {
            assertThat(entries.find(TreePath.of(key))).contains(expected.remove(key));
            entries = entries.minus(TreePath.of(key));
            assertThat(entries.indexOf(TreePath.of(key)))
                    .isEqualTo(-expected.headMap(key).size() - 1);
        }
        assertThat(list(entries)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 31, 32, 33, 1023, 1024, 1025, 40_000})
    void buildsFromEntriesInAnyOrder(int count) {
        List<TreeEntry> sorted = IntStream.range(0, count)
                .mapToObj(i -> TreeEntry.of(KeyNodes.key("/k" + (100_000 + i), "v" + i, i + 1)))
                .toList();
        List<TreeEntry> shuffled = new ArrayList<>(sorted);
        Collections.shuffle(shuffled, new Random(SEED));
        for (List<TreeEntry> order : List.of(sorted, sorted.reversed(), shuffled)) {
            SortedEntries.Builder builder = new SortedEntries.Builder();
            order.subList(0, count / 2).forEach(builder::add);
            SortedEntries half = builder.build();
            order.subList(count / 2, count).forEach(builder::add);
            SortedEntries all = builder.build();

            assertThat(list(half)).hasSize(count / 2);
            assertThat(list(all)).isEqualTo(sorted);
            assertThat(sorted.stream().map(entry -> all.indexOf(entry.key())).toList())
                    .isEqualTo(IntStream.range(0, count).boxed().toList());
        }
    }

    @Test
    void packingKeepsEveryFieldAndTheOrderOfPaths() {
        Bytes binary = Bytes.of(new byte[] {'a', (byte) 0xff, 0});
        List<TreePath> paths = List.of(
                TreePath.of(Bytes.of("a"), '/'),
                TreePath.of(Bytes.of("a"), '/').asOwnKey(),
                TreePath.of(Bytes.of("a"), '|'),
                TreePath.of(binary, ':'),
                TreePath.of(Bytes.of("\u952e".repeat(50_000)), '/'));
        long[] numbers = {0, 1, 127, 128, -1, Long.MAX_VALUE, Long.MIN_VALUE};
        int[] sizes = {TreeEntry.UNKNOWN_SIZE, 0, 127, Integer.MAX_VALUE};
        List<String> previews = List.of("", "text", "\u503c \uD83D\uDE00", "unpaired \uD83D");
        Random random = new Random(SEED);
        for (int round = 0; round < 100; round++) {
            List<TreeEntry> expected = paths.stream()
                    .map(path -> new TreeEntry(
                            path,
                            random.nextBoolean(),
                            previews.get(random.nextInt(previews.size())),
                            sizes[random.nextInt(sizes.length)],
                            Optional.of(Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000)))
                                    .filter(_ -> random.nextBoolean()),
                            numbers[random.nextInt(numbers.length)],
                            numbers[random.nextInt(numbers.length)],
                            numbers[random.nextInt(numbers.length)],
                            Optional.empty()))
                    .toList();
            SortedEntries entries = of(expected.reversed());
            assertThat(list(entries)).isEqualTo(expected);
            assertThat(paths.stream().map(entries::indexOf)).containsExactly(0, 1, 2, 3, 4);
        }
    }

    @Test
    void findsExpiredEntriesAfterUpdates() {
        SortedEntries entries = SortedEntries.none();
        for (int i = 0; i < 3000; i++) {
            Optional<Instant> end = i % 100 == 0 ? Optional.of(Instant.ofEpochMilli(i)) : Optional.empty();
            entries = entries.plus(TreeEntry.of(KeyNodes.key("/k" + i, "", 1)).with("", 0, end));
        }
        entries = entries.minus(TreePath.of("/k0")).plus(TreeEntry.of(KeyNodes.key("/k100", "", 2)));

        List<String> expired = new ArrayList<>();
        entries.forEachExpired(400, entry -> expired.add(entry.key().text()));
        assertThat(expired).containsExactly("/k200", "/k300");
        assertThat(entries.earliestExpirationMillis()).isEqualTo(200);
    }

    @Test
    void returnsInsertionPointForMissingKey() {
        SortedEntries entries =
                of(List.of(TreeEntry.of(KeyNodes.key("/c", "", 1)), TreeEntry.of(KeyNodes.key("/a", "", 2))));
        assertThat(entries.indexOf(TreePath.of("/0"))).isEqualTo(-1);
        assertThat(entries.indexOf(TreePath.of("/b"))).isEqualTo(-2);
        assertThat(entries.indexOf(TreePath.of("/d"))).isEqualTo(-3);
        assertThat(SortedEntries.none().indexOf(TreePath.of("/a"))).isEqualTo(-1);
    }

    @Test
    void updateLeavesPreviousVersionUnchanged() {
        SortedEntries before = of(List.of(TreeEntry.of(KeyNodes.key("/a", "1", 1))));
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

    private static SortedEntries of(List<TreeEntry> entries) {
        SortedEntries.Builder builder = new SortedEntries.Builder();
        entries.forEach(builder::add);
        return builder.build();
    }

    private static List<TreeEntry> list(SortedEntries entries) {
        List<TreeEntry> list = new ArrayList<>();
        entries.forEach(list::add);
        return list;
    }
}
