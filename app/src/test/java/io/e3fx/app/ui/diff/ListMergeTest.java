package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.JsonMerge;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ListMergeTest {

    private record Item(int name, int value) {}

    enum Form {
        FLAGS("{\"v\":%d,\"l\":[%s],\"z\":%d}", "\"--f%d\",\"%d\"", ","),
        NUMBERS("{\"v\":%d,\"l\":[%s],\"z\":%d}", "%d,%d", ","),
        TUPLES("{\"v\":%d,\"l\":[%s],\"z\":%d}", "[%d,%d]", ","),
        YAML("v: %d\nl:\n%s\n\nz: %d\n", "  - id: n%d\n    timeout: 5\n    retries: %d", "\n"),
        YAML_FLAGS("v: %d\r\n参数:\r\n%s\r\n\r\nz: %d", "- --f%d\r\n- %d", "\r\n");

        private final String document;
        private final String item;
        private final String separator;

        Form(String document, String item, String separator) {
            this.document = document;
            this.item = item;
            this.separator = separator;
        }

        String text(int first, List<Item> items, int last) {
            String list = items.stream()
                    .map(at -> item.formatted(at.name(), at.value()))
                    .collect(Collectors.joining(separator));
            return document.formatted(first, list, last);
        }
    }

    private static final List<Item> BASE = List.of(new Item(10, 3), new Item(11, 3), new Item(12, 3), new Item(13, 3));

    @ParameterizedTest
    @EnumSource(names = {"FLAGS", "NUMBERS", "TUPLES"})
    void resultHasTheListOfOneSideInItsOrder(Form form) {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Item> myItems = changed(random, 100);
            List<Item> theirItems = changed(random, 200);
            String base = form.text(1, BASE, 1);
            String mine = form.text(1, myItems, 2);
            String theirs = form.text(2, theirItems, 1);
            assertThat(merged(base, mine, theirs, Resolution.MINE))
                    .as("seed %d", seed)
                    .isEqualTo(form.text(2, myItems.equals(BASE) ? theirItems : myItems, 2));
            assertThat(merged(base, mine, theirs, Resolution.THEIRS))
                    .as("seed %d", seed)
                    .isEqualTo(form.text(2, theirItems.equals(BASE) ? myItems : theirItems, 2));
        }
    }

    @ParameterizedTest
    @EnumSource
    void bothKeepsEachInsertionTogether(Form form) {
        Item my = new Item(100, 3);
        Item their = new Item(200, 3);
        for (int i = 0; i <= BASE.size(); i++) {
            for (int j = i; j <= BASE.size(); j++) {
                assertThat(merged(
                                form.text(1, BASE, 1),
                                form.text(1, with(BASE, i, my), 1),
                                form.text(2, with(BASE, j, their), 1),
                                Resolution.BOTH))
                        .isEqualTo(form.text(2, with(with(BASE, j, their), i, my), 1));
            }
        }
    }

    @Test
    void conflictInOneYamlItemKeepsEditsOfTheOthers() {
        String list = "l:;- id: a;  t: %d;- id: b;  t: %d;- id: c;  t: %d;";

        assertThat(merged(
                        list.formatted(5, 5, 5), list.formatted(5, 5, 50), list.formatted(60, 5, 90), Resolution.MINE))
                .isEqualTo(lines(list.formatted(60, 5, 50)));
    }

    /** A semicolon stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [2,5]            | [5,10]                | [2,20]
        [{"id":"a"}]     | [{"id":"m"},{"id":"a"}] | [{"id":"t"},{"id":"a"}]
        """)
    void eachChoiceGivesThatSide(String base, String mine, String theirs) {
        assertThat(merged(base, mine, theirs, Resolution.MINE)).isEqualTo(lines(mine));
        assertThat(merged(base, mine, theirs, Resolution.THEIRS)).isEqualTo(lines(theirs));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a:;- 1;b:;- 1;  | a:;- 2;b:;- 1;  | a:;- 1;b:;- 3;  | a:;- 2;b:;- 3;
        - a             | - a;- m         | - a;- t         | - a;- m;- t
        [{"id":"a"}] | [{"id":"m"},{"id":"n"},{"id":"a"}] | [{"id":"t"},{"id":"a","x":1}] | [{"id":"m"},{"id":"n"},{"id":"t"},{"id":"a","x":1}]
        """)
    void bothHasAllChanges(String base, String mine, String theirs, String expected) {
        assertThat(merged(base, mine, theirs, Resolution.BOTH)).isEqualTo(lines(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        l:;- a;- b;- c; | l:;- A;- b;- c; | l:;- a;- B;- c; | l:;- A;- B;- c;
        - a;- b;- c     | - A;- b;- C     | - a;- B;- c     | - A;- B;- C
        - a;- b;- c;    | - b;- c;        | - a;- B;- c;    | - B;- c;
        - a;- b;        | - a;- n;- b;    | - a;- B;        | - a;- n;- B;
        - a;- b         | - a;- B         | - a;- b;- n     | - a;- B;- n
        - a;- b         | - a             | - A;- b         | - A
        a: 1;b: 1;      | a: 2;b: 1;      | a: 1;b: 2       | a: 2;b: 2
        """)
    void bothAppliesChangesToAdjacentLines(String base, String one, String other, String expected) {
        for (String end : List.of(";", "\r;")) {
            String original = base.replace(";", end);
            String first = one.replace(";", end);
            String second = other.replace(";", end);

            assertThat(List.of(
                            merged(original, first, second, Resolution.BOTH),
                            merged(original, second, first, Resolution.BOTH)))
                    .containsOnly(lines(expected.replace(";", end)));
        }
    }

    /** The other side appends a mapping with the same lines. Version 3 conflicts with its version 2. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | pay:; t: 5; r: 0; u: 1;
        3 | pay:; t: 5; r: 0; u: 1;
        1 | pay:; t: 5; r: 3; u: 1; added: 1;
        3 | pay:; t: 5; r: 3; u: 1; added: 1;
        1 | pay:; t: 5; r: 3;
        3 | pay:; t: 5; r: 3;
        """)
    void editDoesNotMoveToSimilarMapping(int version, String pay) {
        String fields = ":; t: 5; r: 3; u: 1;";
        String base = "v: 1;orders" + fields + "pay" + fields;
        String edited = "v: " + version + ";orders" + fields + pay;
        String appended = base.replace("v: 1", "v: 2") + "search" + fields;

        assertThat(List.of(
                        merged(base, edited, appended, Resolution.MINE),
                        merged(base, appended, edited, Resolution.THEIRS)))
                .map(result -> result.substring(result.indexOf("pay")))
                .isSubsetOf(lines(pay), lines(pay + "search" + fields));
    }

    @Test
    void addedKeyStaysInItsMappingWhileOthersAreAddedOrRemoved() {
        String fields = ":; t: 5; r: 3;";
        String base = "v: 1;a" + fields + "b" + fields + "c" + fields;
        for (String edited : List.of("a", "b", "c")) {
            for (String names :
                    List.of("ab", "ac", "bc", "a", "b", "c", "nabc", "anbc", "abnc", "abcn", "cab", "bca")) {
                String mapping = edited + fields + " added: 1;";
                String theirs = "v: 2;" + names.replaceAll(".", "$0" + fields);

                assertThat(merged(base, base.replace(edited + fields, mapping), theirs, Resolution.MINE))
                        .as("%s among %s", edited, names)
                        .contains(lines(mapping));
            }
        }
    }

    @Test
    void conflictLeavesEditsOfOtherMappingsMerged() {
        String base = "v: 1;a:; x: 1; y: 1;b:; z: 1;c:; w: 1;";
        String mine = "v: 2;a:; x: 1;b:; z: 1;c:; w: 2;";
        String theirs = "v: 3;a:; x: 1; y: 1;b:; z: 1; n: 1;c:; w: 1;";

        assertThat(merged(base, mine, theirs, Resolution.MINE))
                .isEqualTo(lines("v: 2;a:; x: 1;b:; z: 1; n: 1;c:; w: 2;"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ["s","/"]                 | ["s","--log","d","/"]           | ["s","--port","9","/"]
        [{"id":"a"},{"id":"b"}]   | [{"id":"a","x":1},{"id":"b"}]   | [{"id":"a"},{"id":"b","x":1}]
        - a;- b;- c               | - A;- b;- c                     | - a;- b;- C
        a;b;c                     | A;b;c                           | a;b;C
        """)
    void listThatBothEditedIsNotMergedWithoutReview(String base, String mine, String theirs) {
        assertThat(Merge.ofDisjointFields(lines(base), lines(mine), lines(theirs)))
                .isEmpty();
    }

    /** Release 1.5.0 had a conflict on a whole YAML list, and 1.4.0 on only a part of a JSON array. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        - a;- b;- c; | - m;- b;- c; | - t;- b;- C; | - m;- b;- c; | 0-12-MINE | false
        - a;- b;- c; | - m;- b;- c; | - t;- b;- C; | - a;- b;- c; | 0-12     | false
        - a;- b;- c; | - m;- b;- c; | - m;- b;- C; | - a;- b;- c; | 0-12     | false
        [;1;]        | [;1,;2;]     | [;1,;3;]     | [;1,;2;]     | 3-6-MINE | true
        """)
    void earlierProgressOpensWhole(
            String base, String mine, String theirs, String saved, String ranges, boolean isByField) {
        MergeText back = MergeText.of(Merge.of(lines(base), lines(mine), lines(theirs)))
                .resumed(MergeProgress.parse(lines(saved), ranges, isByField));
        assertThat(back.text()).isEqualTo(lines(saved));
        assertThat(back.resolve(0, Resolution.THEIRS).text()).isEqualTo(lines(theirs));
    }

    private static List<Item> with(List<Item> items, int index, Item item) {
        List<Item> all = new ArrayList<>(items);
        all.add(index, item);
        return all;
    }

    private static List<Item> changed(Random random, int fresh) {
        List<Item> items = new ArrayList<>(BASE);
        for (int step = random.nextInt(3); step >= 0; step--) {
            int at = random.nextInt(items.size());
            switch (random.nextInt(4)) {
                case 0 -> items.add(random.nextInt(items.size() + 1), new Item(fresh + step, 3));
                case 1 -> items.remove(at);
                case 2 -> items.add(random.nextInt(items.size()), items.remove(at));
                default -> items.set(at, new Item(items.get(at).name(), fresh));
            }
        }
        return items;
    }

    private static String lines(String text) {
        return text.replace(';', '\n');
    }

    private static String merged(String base, String mine, String theirs, Resolution resolution) {
        Merge merge = Merge.of(lines(base), lines(mine), lines(theirs));
        String text = MergeText.of(merge).resolveRemaining(resolution).text();
        return merge.isByField() ? JsonMerge.stored(text, base, mine, theirs) : text;
    }
}
