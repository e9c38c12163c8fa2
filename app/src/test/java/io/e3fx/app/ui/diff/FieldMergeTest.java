package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.JsonLayout;
import io.e3fx.app.format.JsonMerge;
import io.e3fx.app.format.RandomJson;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldMergeTest {
    @Test
    void mergeOfDisjointEditsHasBoth() {
        for (int seed = 0; seed < 500; seed++) {
            RandomJson json = new RandomJson(seed);
            String base = seed % 2 == 0
                    ? json.text()
                    : JsonLayout.of(json.text()).orElseThrow().formatted().replace("\n", "\r\n\t");
            String mine =
                    base.replace(json.leaves().get(1 + seed % (json.leaves().size() - 1)), "1");
            String theirs = base.replace(json.leaves().getFirst(), "2");
            assertThat(MergeText.of(Merge.of(base, mine, theirs)).ranges())
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(merged(base, mine, theirs, Resolution.MINE))
                    .as("seed %d", seed)
                    .isEqualTo(mine.replace(json.leaves().getFirst(), "2"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"t":6,"u":1}       | {"t":30,"u":1}      | {"u":2,"t":6}       | {"u":2,"t":30}       | {"u":2,"t":30}
        {"a":1}             | {"a":1,"m":1}       | {"a":1,"t":1}       | {"a":1,"m":1,"t":1}  | {"a":1,"m":1,"t":1}
        {"a":1,"b":2}       | {"a":1}             | {"b":2}             | {}                   | {}
        {"l":[1,2]}         | {"l":[5,2]}         | {"l":[1,2,3]}       | {"l":[5,2,3]}        | {"l":[5,2,3]}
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
