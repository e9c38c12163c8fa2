package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GoalChecksTest {

    private static final double STEP_MILLIS = 8;

    private final List<String> output = new ArrayList<>();
    private final GoalChecks goals = new GoalChecks(() -> STEP_MILLIS, output::add);

    @ParameterizedTest
    @EnumSource
    void passesAtTheLimit(Goal goal) {
        goals.addCount(goal, goal.limit());
        goals.addRatio(goal, 4 * goal.limit(), 4);
        goals.addMillis(goal, STEP_MILLIS * goal.limit());

        assertThatCode(goals::close).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @EnumSource
    void failsJustAboveTheLimit(Goal goal) {
        goals.addRatio(goal, 4.01 * goal.limit(), 4);

        assertThatThrownBy(goals::close).isInstanceOf(AssertionError.class).hasMessageContaining(goal.name());
    }

    @Test
    void failsIfNothingWasMeasured() {
        goals.addRatio(Goal.IDLE_CPU, 0, 0);

        assertThatThrownBy(goals::close).hasMessageContaining("IDLE_CPU");
    }

    @Test
    void printsAllFiguresAndReportsEveryMiss() {
        goals.addStalls(Goal.TREE_STALL, new Stalls(1, Duration.ofMinutes(1), Duration.ZERO, ""));
        goals.addCount(Goal.NEXT_KEY_NODES, 500);
        goals.addCount(Goal.IDLE_REQUESTS, 1);

        assertThatThrownBy(goals::close)
                .hasMessageContainingAll("TREE_STALL: 60000.00 / 8.00 = 7500.00", "NEXT_KEY_NODES")
                .hasMessageNotContaining("IDLE_REQUESTS");
        assertThat(output).hasSize(3);
    }
}
