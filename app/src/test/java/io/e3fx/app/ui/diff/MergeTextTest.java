package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.diff.MergeText.Resolution;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MergeTextTest {

    private final MergeText two =
            MergeText.of(Merge.of("a\nb\nc\nd\ne\n", "mine a\nb\nc\nd\nmine e\n", "their a\nb\nC\nd\ntheir e\n"));

    @Test
    void choiceReplacesEverythingTypedIntoField() {
        MergeText merge = MergeText.of(Merge.of("{\"t\":6}", "{\"t\":30}", "{\"t\":10}"));
        MergeText typed = merge.withEditedText(merge.text().replace("6", "2"))
                .withEditedText(merge.text().replace("6", "20"));
        assertThat(typed.resolve(0, Resolution.THEIRS)).isEqualTo(merge.resolve(0, Resolution.THEIRS));
        assertThat(typed.withEditedText("x").resolve(0, Resolution.MINE)).isEqualTo(merge.resolve(0, Resolution.MINE));
    }

    @Test
    void conflictsInitiallyShowBaseTextWhileOtherChangesAreMerged() {
        assertThat(two.text()).isEqualTo("a\nb\nC\nd\ne\n");
        assertThat(two.unresolvedCount()).isEqualTo(2);
    }

    @Test
    void resolutionReplacesOnlyItsConflict() {
        MergeText first = two.resolve(0, Resolution.BOTH);
        assertThat(first.text()).isEqualTo("mine a\ntheir a\nb\nC\nd\ne\n");
        MergeText second = first.resolve(1, Resolution.THEIRS);
        assertThat(second.text()).isEqualTo("mine a\ntheir a\nb\nC\nd\ntheir e\n");
        assertThat(second.unresolvedCount()).isZero();
        assertThat(second.resolve(0, Resolution.MINE).text()).isEqualTo("mine a\nb\nC\nd\ntheir e\n");
    }

    @Test
    void resumesSavedProgress() {
        MergeText left = two.resolve(0, Resolution.BOTH).withEditedText("mine a\ntheir a\nb\nC!\nd\ne\n");
        MergeProgress progress = MergeProgress.of(left, false);
        MergeProgress back = MergeProgress.parse(progress.text(), progress.encodeRanges(), false);
        assertThat(two.resumed(back)).isEqualTo(left);
    }

    @Test
    void resumingProgressOfAnotherMergeKeepsItsTextUnresolved() {
        MergeText back = two.resumed(MergeProgress.parse("all by hand\n", "0-3", false));
        assertThat(back.text()).isEqualTo("all by hand\n");
        assertThat(back.unresolvedCount()).isOne();
    }

    @Test
    void resolvesAllRemainingConflicts() {
        assertThat(two.resolve(0, Resolution.THEIRS)
                        .resolveRemaining(Resolution.MINE)
                        .text())
                .isEqualTo("their a\nb\nC\nd\nmine e\n");
    }

    @Test
    void nextUnresolvedConflictWrapsAround() {
        assertThat(two.nextUnresolved(-1)).hasValue(0);
        assertThat(two.nextUnresolved(0)).hasValue(1);
        assertThat(two.nextUnresolved(1)).hasValue(0);
        assertThat(two.resolve(0, Resolution.MINE).nextUnresolved(1)).hasValue(1);
        assertThat(two.resolveRemaining(Resolution.MINE).nextUnresolved(0)).isEmpty();
        assertThat(MergeText.of(Merge.of("a", "a", "b")).nextUnresolved(-1)).isEmpty();
    }

    @Test
    void typingInConflictResolvesIt() {
        MergeText typed = two.withEditedText("by hand\nb\nC\nd\ne\n");
        assertThat(typed.ranges().getFirst().resolution()).contains(Resolution.BY_HAND);
        assertThat(typed.unresolvedCount()).isEqualTo(1);
        assertThat(typed.resolve(1, Resolution.MINE).text()).isEqualTo("by hand\nb\nC\nd\nmine e\n");
        assertThat(typed.resolve(0, Resolution.MINE).text()).isEqualTo("mine a\nb\nC\nd\ne\n");
    }

    @Test
    void typingBetweenConflictsLeavesThemUnresolved() {
        MergeText typed = two.withEditedText("a\nb\nX\nC\nd\ne\n");
        assertThat(typed.unresolvedCount()).isEqualTo(2);
        assertThat(typed.resolveRemaining(Resolution.MINE).text()).isEqualTo("mine a\nb\nX\nC\nd\nmine e\n");
    }

    @Test
    void acceptsCurrentTextAsResolution() {
        MergeText kept = two.resolve(0, Resolution.BY_HAND);
        assertThat(kept.text()).isEqualTo(two.text());
        assertThat(kept.ranges().getFirst().resolution()).isEqualTo(Optional.of(Resolution.BY_HAND));
    }

    @Test
    void keepingBothSidesInsertsLineBreakBetweenThem() {
        MergeText open = MergeText.of(Merge.of("", "mine", "theirs"));
        assertThat(open.resolve(0, Resolution.BOTH).text()).isEqualTo("mine\ntheirs");
        MergeText last = MergeText.of(Merge.of("a\nb", "a\nmine", "a\ntheirs\n"));
        assertThat(last.resolve(0, Resolution.BOTH).text()).isEqualTo("a\nmine\ntheirs\n");
    }

    @Test
    void resolvingAllConflictsToOneSideGivesSameTextAsResolvedMerge() {
        Random random = new Random(9);
        for (int round = 0; round < 300; round++) {
            Merge merge = Merge.of(lines(random), lines(random), lines(random));
            MergeText text = MergeText.of(merge);
            assertThat(text.resolveRemaining(Resolution.MINE).text())
                    .isEqualTo(new ResolvedMerge(merge.parts()).result(ResolvedMerge.Choice.MINE));
            assertThat(text.resolveRemaining(Resolution.THEIRS).text())
                    .isEqualTo(new ResolvedMerge(merge.parts()).result(ResolvedMerge.Choice.THEIRS));
        }
    }

    @Test
    void conflictRangesStayInBoundsAfterRandomEdits() {
        Random random = new Random(10);
        MergeText text = two;
        for (int round = 0; round < 500; round++) {
            int from = random.nextInt(text.text().length() + 1);
            int to = from + random.nextInt(Math.min(9, text.text().length() - from) + 1);
            String put = List.of("", "x", "y\n").get(random.nextInt(3));
            text = text.withEditedText(
                    text.text().substring(0, from) + put + text.text().substring(to));
            if (round % 7 == 0) {
                Resolution resolution = Resolution.values()[random.nextInt(Resolution.values().length)];
                text = text.resolve(random.nextInt(text.ranges().size()), resolution);
            }
            int behind = 0;
            for (MergeText.ConflictRange place : text.ranges()) {
                assertThat(place.from()).isBetween(behind, place.to());
                behind = place.to();
            }
            assertThat(behind).isLessThanOrEqualTo(text.text().length());
        }
    }

    private static String lines(Random random) {
        StringBuilder text = new StringBuilder();
        int count = random.nextInt(6);
        for (int line = 0; line < count; line++) {
            text.append((char) ('a' + random.nextInt(3))).append('\n');
        }
        return text.toString();
    }
}
