package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.diff.ComparisonViewModel.State;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import io.e3fx.client.transport.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComparisonViewModelTest {

    private final Deque<Runnable> work = new ArrayDeque<>();
    private final Background later = new Background(work::add, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
    private final Background now = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));

    @Test
    void publishesOnlyResultOfLatestComparison() {
        ComparisonViewModel model = new ComparisonViewModel(later);
        model.compare("a", "b");
        model.compare("a", "c");
        work.removeFirst().run();
        assertThat(model.stateProperty().get()).isEqualTo(new State.Working());
        work.removeFirst().run();
        assertThat(model.stateProperty().get())
                .isEqualTo(new State.Ready(Difference.between("a", "c"), Optional.empty()));
    }

    @Test
    void doesNotCompareSameTextsTwice() {
        ComparisonViewModel model = new ComparisonViewModel(later);
        model.compare("a", "b");
        model.compare("a", "b");
        assertThat(work).hasSize(1);
    }

    @Test
    void mergeAdvancesThroughConflictsUntilResolved() {
        MergeViewModel merge = new MergeViewModel("1\nb\n2\n", "m1\nb\nm2\n", "t1\nb\nt2\n", Optional.empty(), now);
        merge.go(1);
        assertThat(ready(merge).current()).isEqualTo(1);
        merge.resolve(Resolution.MINE);
        assertThat(ready(merge).current()).isZero();
        assertThat(ready(merge).isResolved()).isFalse();
        merge.resolve(Resolution.THEIRS);
        assertThat(ready(merge).isResolved()).isTrue();
        assertThat(ready(merge).text().text()).isEqualTo("t1\nb\nm2\n");
        merge.go(-1);
        assertThat(ready(merge).current()).isEqualTo(1);
    }

    @Test
    void mergeWithoutConflictsIsResolvedAndEditable() {
        MergeViewModel merge = new MergeViewModel("1\nb\n2\n", "m\nb\n2\n", "1\nb\nt\n", Optional.empty(), now);
        assertThat(ready(merge).isResolved()).isTrue();
        merge.resolve(Resolution.MINE);
        merge.type("typed");
        assertThat(ready(merge).text().text()).isEqualTo("typed");
    }

    @Test
    void cancelledMergePublishesNoResult() {
        MergeViewModel merge = new MergeViewModel("a", "b", "c", Optional.empty(), later);
        merge.close();
        work.removeFirst().run();
        assertThat(merge.stateProperty().get()).isEqualTo(new MergeViewModel.State.Working());
    }

    private static MergeViewModel.State.Ready ready(MergeViewModel merge) {
        return (MergeViewModel.State.Ready) merge.stateProperty().get();
    }
}
