package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * Collects a benchmark's figures. Closing prints all of them, and then fails if any exceeds the limit of its {@link Goal}.
 * Declare it as an {@code @AutoClose} field.
 */
public final class GoalChecks implements AutoCloseable {

    /** The reference is lazy, so that the minimal program does not run in the middle of a benchmark. */
    private record Figure(Goal goal, double measured, DoubleSupplier reference) {}

    private final List<Figure> figures = new ArrayList<>();
    private final DoubleSupplier stepMillis;
    private final Consumer<String> output;

    public GoalChecks() {
        this(MinimalProgram::stepMillis, System.out::println);
    }

    GoalChecks(DoubleSupplier stepMillis, Consumer<String> output) {
        this.stepMillis = stepMillis;
        this.output = output;
    }

    public void addCount(Goal goal, double count) {
        addRatio(goal, count, 1);
    }

    public void addRatio(Goal goal, double measured, double reference) {
        figures.add(new Figure(goal, measured, () -> reference));
    }

    /** Adds a time for a goal whose limit is in steps. */
    public void addMillis(Goal goal, double millis) {
        figures.add(new Figure(goal, millis, stepMillis));
    }

    /** Adds the longest stall of each measurement. */
    public void addStalls(Goal goal, Stalls... measurements) {
        for (Stalls stalls : measurements) {
            addMillis(goal, stalls.longest().toNanos() / 1e6);
        }
    }

    public static double median(long[] rounds) {
        return Arrays.stream(rounds).asDoubleStream().sorted().toArray()[rounds.length / 2];
    }

    @Override
    public void close() {
        List<String> misses = new ArrayList<>();
        for (Figure figure : figures) {
            Goal goal = figure.goal();
            double reference = figure.reference().getAsDouble();
            double ratio = figure.measured() / reference;
            String line = String.format(
                    Locale.ROOT,
                    "goal %s: %.2f / %.2f = %.2f, limit %.1f (%s)",
                    goal,
                    figure.measured(),
                    reference,
                    ratio,
                    goal.limit(),
                    goal.description());
            output.accept(line);
            if (!goal.isMetBy(ratio)) {
                misses.add(line);
            }
        }
        assertThat(misses).as("missed goals").isEmpty();
    }
}
