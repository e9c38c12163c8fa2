package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.diff.ResolvedMerge.Choice;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both sides add a line with the same name, at different places. */
class AddedFieldMergeTest {

    @ParameterizedTest
    @ValueSource(strings = {"timeout: 9\n", "timeout: 5\n", "timeout:\n  read: 9\n"})
    void eitherSideGivesTheFieldOnceAndKeepsTheEditsInBetween(String theirs) {
        String text = "%sa: 1\nb: %d\nc: 1\nd: %d\ne: 1\n%s";
        String mine = "timeout: 5\n";

        ResolvedMerge merge = ResolvedMerge.of(
                text.formatted("", 1, 1, ""), text.formatted(mine, 2, 1, ""), text.formatted("", 1, 3, theirs));

        assertThat(merge.result(Choice.MINE)).isEqualTo(text.formatted(mine, 2, 3, ""));
        assertThat(merge.result(Choice.THEIRS)).isEqualTo(text.formatted("", 2, 3, theirs));
    }

    @ParameterizedTest
    @ValueSource(strings = {"db:\n%s  a: 1\n  b: 1\n%s", "- name: x\n%s  a: 1\n%s- name: y\n  a: 1\n"})
    void conflictsInOneSection(String text) {
        assertThat(addToBothPlaces(text, "  port").conflicts()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db:\n  a: 1\n%sweb:\n  a: 1\n%s",
                "- name: x\n  a: 1\n%s- name: y\n  a: 1\n%s",
                "- kind: x\n%s  a: 1\n- kind: x\n  b: 1\n%s",
                "db:\n%s  a: 1\n---\ndb:\n  b: 1\n%s"
            })
    void mergesInDifferentSections(String text) {
        assertThat(addToBothPlaces(text, "  port").conflicts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"  - name", "  # note"})
    void mergesListItemsAndComments(String name) {
        assertThat(addToBothPlaces("all:\n%s  - a\n  - b\n%s", name).conflicts())
                .isEmpty();
    }

    private static ResolvedMerge addToBothPlaces(String text, String name) {
        return ResolvedMerge.of(
                text.formatted("", ""), text.formatted(name + ": 5\n", ""), text.formatted("", name + ": 9\n"));
    }
}
