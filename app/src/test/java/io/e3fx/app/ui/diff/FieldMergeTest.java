package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.JsonLayout;
import io.e3fx.app.format.JsonMerge;
import io.e3fx.app.format.RandomJson;
import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftFiles;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.drafts.DraftWriter;
import io.e3fx.app.keys.drafts.UnfinishedMerge;
import io.e3fx.app.session.RecordedFiles;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldMergeTest {
    @Test
    void mergeOfDisjointEditsHasBoth() {
        for (int seed = 0; seed < 500; seed++) {
            RandomJson json = new RandomJson(seed);
            String line = "{\"value\":" + json.text().strip() + ",\"other\":\"old\"}";
            String base = seed % 2 == 0
                    ? line
                    : JsonLayout.of(line).orElseThrow().formatted().replace("\n", "\r\n\t");
            String mine =
                    base.replace(json.leaves().get(1 + seed % (json.leaves().size() - 1)), "1");
            String theirs = base.replace("\"old\"", "2");
            assertThat(MergeText.of(Merge.of(base, mine, theirs)).ranges())
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(merged(base, mine, theirs, Resolution.MINE))
                    .as("seed %d", seed)
                    .isEqualTo(mine.replace("\"old\"", "2"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"t":6,"u":1}       | {"t":30,"u":1}      | {"u":2,"t":6}       | {"u":2,"t":30}       | {"u":2,"t":30}
        {"a":1}             | {"a":1,"m":1}       | {"a":1,"t":1}       | {"a":1,"m":1,"t":1}  | {"a":1,"m":1,"t":1}
        {"a":1,"b":2}       | {"a":1}             | {"b":2}             | {}                   | {}
        {"l":[1,2]}         | {"l":[5,2]}         | {"l":[1,2,3]}       | {"l":[5,2]}          | {"l":[1,2,3]}
        {"a":1,"b":1}       | {"a":2,"b":1}       | {"a":3,"b":4}       | {"a":2,"b":4}        | {"a":3,"b":4}
        {"o":{"x":1},"b":1} | {"o":{"x":2},"b":1} | {"b":5}             | {"o":{"x":2},"b":5}  | {"b":5}
        {"b":1,"o":{"x":1}} | {"b":1}             | {"b":5,"o":{"x":2}} | {"b":5}              | {"b":5,"o":{"x":2}}
        {"a":1,"b":1}       | {"a":2}             | {"b":2}             | {"a":2}              | {"b":2}
        {"l":[1,2,3]}       | {"l":[1,2,4]}       | {"l":[2,3]}         | {"l":[1,2,4]}        | {"l":[2,3]}
        {"a":1}             | {"a":1,"n":1}       | {"a":1,"n":2}       | {"a":1,"n":1}        | {"a":1,"n":2}
        """)
    void eitherResolutionGivesValidJson(String base, String mine, String theirs, String ifMine, String ifTheirs) {
        assertThat(merged(base, mine, theirs, Resolution.MINE)).isEqualTo(ifMine);
        assertThat(merged(base, mine, theirs, Resolution.THEIRS)).isEqualTo(ifTheirs);
    }

    @Test
    void bothKeepsAllAppendedElements() {
        assertThat(merged("[1,2]", "[1,2,3]", "[1,2,4]", Resolution.BOTH)).isEqualTo("[1,2,3,4]");
        assertThat(merged("[]", "[3]", "[4]", Resolution.BOTH)).isEqualToIgnoringWhitespace("[3,4]");
    }

    @Test
    void progressOfAnotherPairingOpensWholeAndUnresolved() {
        MergeText back =
                MergeText.of(Merge.of("[1]", "[1,2]", "[1,3]")).resumed(MergeProgress.parse("[1,2]", "2-4-MINE", true));
        assertThat(back.text()).isEqualTo("[1,2]");
        assertThat(back.unresolvedCount()).isOne();
    }

    /** The recorded merge has a conflict on an array that now merges by element. */
    @Test
    void recordedMergeOfArrayOpensWhole(@TempDir Path folder) throws Exception {
        RecordedFiles.copy("format-3/drafts", folder);
        Draft draft = new DraftWriter(new DraftFiles(folder, DraftLimits.DEFAULTS), DraftLimits.DEFAULTS)
                .load()
                .drafts()
                .getFirst();
        UnfinishedMerge saved = draft.merge().orElseThrow();

        MergeText back = MergeText.of(Merge.of(
                        draft.base().value().orElseThrow().text(),
                        draft.text().text(),
                        saved.theirs().value().orElseThrow().text()))
                .resumed(saved.progress());

        assertThat(back.text()).isEqualTo(saved.progress().text());
        assertThat(back.unresolvedCount()).isOne();
        assertThat(back.resolveRemaining(Resolution.MINE).text()).isEqualToIgnoringWhitespace("""
                {"timeout":2,"nodes":[{"host":"canary","port":80},{"host":"stable","port":90}],"retries":2}
                """);
    }

    @Test
    void editsStayOnTheirElements() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            String form = "{\"" + (seed % 2 == 0 ? "host" : "service") + "\":\"n%d\",\"port\":%d}";
            List<String> base =
                    IntStream.range(0, 8).mapToObj(id -> form.formatted(id, 80)).toList();
            List<String> sides = new ArrayList<>();
            for (int side = 0; side < 2; side++) {
                List<String> nodes = new ArrayList<>(base);
                nodes.set(side, form.formatted(side, 90 + side));
                nodes.remove(2 + 3 * side + random.nextInt(3));
                nodes.add(side, form.formatted(10 + side, 80));
                sides.add(nodes.toString());
            }
            MergeText merge = MergeText.of(Merge.of(base.toString(), sides.get(0), sides.get(1)));
            assertThat(merge.ranges()).as("seed %d", seed).isEmpty();
            assertThat(merge.text().replaceAll("\\s", ""))
                    .as("seed %d", seed)
                    .hasSize(String.join(",", base).length() + 4)
                    .containsSubsequence(
                            form.formatted(10, 80),
                            form.formatted(0, 90),
                            form.formatted(11, 80),
                            form.formatted(1, 91));
        }
    }

    private static String merged(String base, String mine, String theirs, Resolution resolution) {
        return JsonMerge.stored(
                MergeText.of(Merge.of(base, mine, theirs))
                        .resolveRemaining(resolution)
                        .text(),
                base,
                mine,
                theirs);
    }
}
