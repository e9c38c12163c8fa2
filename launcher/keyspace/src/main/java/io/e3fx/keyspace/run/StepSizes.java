package io.e3fx.keyspace.run;

import io.e3fx.keyspace.run.LogRecord.Span;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.StoredSize;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates the space that each pass over a log needs, without reading the file. It keeps the totals of each block of
 * steps, and takes the steps of a partly applied block to be equally large. Not thread-safe.
 */
final class StepSizes {
    private record Block(Span span, Growth forward, Growth backward) {}

    private final List<Block> blocks = new ArrayList<>();

    void add(int firstIndex, List<Step> steps) {
        StoredSize forward = new StoredSize();
        StoredSize backward = new StoredSize();
        for (Step step : steps) {
            for (Step.Edit edit : step.edits()) {
                forward.addChange(edit.write().key(), edit.after(0, 0));
                backward.addChange(edit.write().key(), edit.before());
            }
        }
        blocks.add(new Block(new Span(firstIndex, firstIndex + steps.size()), forward.growth(), backward.growth()));
    }

    Map<Pass, Growth> growths(StepStates states) {
        Map<Pass, Growth> growths = new EnumMap<>(Pass.class);
        for (Pass pass : Pass.values()) {
            blocks.forEach(block -> growths.merge(pass, growth(block, pass, states), Growth::plus));
        }
        return growths;
    }

    private static Growth growth(Block block, Pass pass, StepStates states) {
        long taken = block.span()
                .indexes()
                .filter(step -> pass.takes(states.state(step)))
                .count();
        int all = block.span().to() - block.span().from();
        Growth whole = pass == Pass.UNDO ? block.backward() : block.forward();
        return new Growth(whole.storedBytes() * taken / all, Math.ceilDiv(whole.requestBytes() * taken, all));
    }
}
