package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ElementMergeTest {

    private static final int SIZE = 5;

    /** The identity is not in the JSON. Only my side edits {@code mine}, and only their side edits {@code theirs}. */
    private record Item(int identity, int name, int mine, int theirs) {
        String json(String form) {
            return form.replace('\'', '"')
                    .replace("NAME", "" + name)
                    .replace("GROUP", "" + name % 2)
                    .replace("MINE", "" + mine)
                    .replace("THEIRS", "" + theirs);
        }

        Item edited(boolean isMine, int value) {
            return new Item(identity, name, isMine ? value : mine, isMine ? theirs : value);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'host':'nNAME','m':MINE,'t':THEIRS}",
                "{'service':'nNAME','m':MINE,'t':THEIRS}",
                "{'name':'gGROUP','host':'nNAME','m':MINE,'t':THEIRS}",
                "{'id':INDEX,'host':'nNAME','m':MINE,'t':THEIRS}",
                "{'id':INDEX,'kind':'node','metadata':{'name':'nNAME'},'m':MINE,'t':THEIRS}",
                "{'x':NAME,'m':MINE,'t':THEIRS}",
                "{'host':'nNAME','ports':[[MINE],[THEIRS]]}"
            })
    void eachEditEndsOnItsElementOrInConflict(String form) {
        int clean = 0;
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            int names = seed % 4 == 0 ? SIZE - 1 : SIZE;
            List<Item> base = IntStream.range(0, SIZE)
                    .mapToObj(i -> new Item(i, i % names, -1, -2))
                    .toList();
            List<Item> mine = changed(base, true, random);
            List<Item> theirs = changed(base, false, random);
            if (names < SIZE && (hasDisplacedTwin(mine) || hasDisplacedTwin(theirs))) {
                continue;
            }
            List<String> texts = Stream.of(base, mine, theirs)
                    .map(items -> json(items, form))
                    .toList();
            Optional<String> merged = merged(texts.get(0), texts.get(1), texts.get(2));
            if (merged.isPresent()) {
                clean++;
                assertThat(Optional.of(elements(merged.get())))
                        .as("seed %d: %s", seed, texts)
                        .isEqualTo(expected(base, mine, theirs).map(items -> elements(json(items, form))));
            }
        }
        assertThat(clean).isGreaterThan(50);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [{"id":0,"host":"a","p":80}]              | [{"id":0,"host":"b","p":80},{"id":1,"host":"a","p":80}]
        [{"kind":"k","meta":{"name":"a"},"p":80}] | [{"kind":"k","meta":{"name":"b"},"p":80}]
        [{"kind":"k","nodeId":1,"p":80}]          | [{"kind":"k","nodeId":2,"p":80}]
        [{"name":"a","path":"/","p":80}]          | [{"name":"b","path":"/","p":80},{"name":"b","path":"/x"}]
        [{"id":1,"svc":"a","p":80}]               | [{"id":1,"svc":"b","p":80},{"id":2,"svc":"a","p":80}]
        [1,80]                                    | [80,80,3]
        """)
    void editOfDoubtfulElementConflicts(String base, String theirs) {
        assertThat(merged(base, base.replace("80", "90"), theirs)).isEmpty();
        assertThat(merged(base, theirs, base.replace("80", "90"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-1, true", "0, true", "1, false"})
    void changedElementsArePairedUpToTheLimit(int excess, boolean isMerged) {
        String form =
                "[{\"id\":\"a\",\"m\":%d,\"t\":%d}" + ",{}".repeat(ElementPairing.MAX_ELEMENTS + excess - 1) + "]";
        assertThat(merged(form.formatted(0, 0), form.formatted(1, 0), form.formatted(0, 1)))
                .isEqualTo(isMerged ? Optional.of(form.formatted(1, 1)) : Optional.empty());
    }

    /** Nothing in the data shows which of two equal elements has moved or gone. */
    private static boolean hasDisplacedTwin(List<Item> side) {
        List<Integer> twins = side.stream()
                .map(Item::identity)
                .filter(id -> id == 0 || id == SIZE - 1)
                .toList();
        return !twins.equals(List.of(0, SIZE - 1));
    }

    private static List<Item> changed(List<Item> base, boolean isMine, Random random) {
        List<Item> items = new ArrayList<>(base);
        for (int step = random.nextInt(3); step >= 0; step--) {
            int at = random.nextInt(items.size());
            int fresh = (isMine ? 100 : 200) + step;
            Item item = items.get(at);
            switch (random.nextInt(6)) {
                case 0 -> items.add(random.nextInt(items.size() + 1), new Item(fresh, fresh, -1, -2));
                case 1 -> items.remove(at);
                case 2 -> items.add(random.nextInt(items.size()), items.remove(at));
                case 3 -> items.set(at, new Item(item.identity(), fresh, item.mine(), item.theirs()));
                default -> items.set(at, item.edited(isMine, fresh));
            }
        }
        return items;
    }

    /** Merges by the hidden identities; empty if the sides contradict each other. */
    private static Optional<List<Item>> expected(List<Item> base, List<Item> mine, List<Item> theirs) {
        List<Item> all = new ArrayList<>();
        Stream.concat(mine.stream(), theirs.stream())
                .filter(item -> item.identity() >= SIZE)
                .forEach(all::add);
        for (Item old : base) {
            List<Item> versions = Stream.concat(mine.stream(), theirs.stream())
                    .filter(item -> item.identity() == old.identity())
                    .toList();
            List<Integer> newNames = versions.stream()
                    .map(Item::name)
                    .filter(name -> name != old.name())
                    .toList();
            boolean isEditedAndRemoved = versions.size() == 1 && !versions.contains(old);
            if (isEditedAndRemoved || newNames.size() > 1) {
                return Optional.empty();
            }
            if (versions.size() == 2) {
                int name = newNames.isEmpty() ? old.name() : newNames.getFirst();
                all.add(new Item(
                        old.identity(),
                        name,
                        versions.getFirst().mine(),
                        versions.getLast().theirs()));
            }
        }
        return Optional.of(all);
    }

    private static String json(List<Item> items, String form) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> items.get(i).json(form).replace("INDEX", "" + i))
                .toList()
                .toString();
    }

    /** The elements without their order and numbering. */
    private static List<String> elements(String array) {
        return JsonSettings.parse(array.replaceAll("\"id\":\\d+,", "")).orElseThrow().children().stream()
                .map(Setting::spelling)
                .sorted()
                .toList();
    }

    private static Optional<String> merged(String base, String mine, String theirs) {
        StringBuilder text = new StringBuilder();
        for (JsonMerge.Piece piece : JsonMerge.of(base, mine, theirs).orElseThrow()) {
            if (!(piece instanceof JsonMerge.Piece.Settled settled)) {
                return Optional.empty();
            }
            text.append(settled.text());
        }
        return Optional.of(text.toString().replaceAll("\\s", ""));
    }
}
