package io.e3fx.keyspace.destination;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.keyspace.destination.Destination.Puts;
import io.e3fx.keyspace.destination.Destination.Step;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.List;
import java.util.function.Consumer;

/**
 * The items that a plan writes, each with the current state of its target. The items are puts and, if the source or the
 * destination is v2, directories. Immutable.
 */
public interface Targets {
    record Flat(List<PlanItem<KeyEntry>> puts, List<KeyRange> unreadable) implements Targets {
        @Override
        public Targets with(List<PlanItem<KeyEntry>> others) {
            return new Flat(others, unreadable);
        }
    }

    List<PlanItem<KeyEntry>> puts();

    /** Returns the key ranges that contain a target and that the user may not read. */
    List<KeyRange> unreadable();

    /**
     * Returns a copy with the given puts in place of the current ones. Other items, such as v2 directories, are kept.
     */
    Targets with(List<PlanItem<KeyEntry>> others);

    /** Returns the items other than puts. They are in memory. */
    default List<? extends PlanItem<?>> directories() {
        return List.of();
    }

    /** Returns a copy that writes only these puts and, in v2, their parent directories. */
    default Targets only(List<PlanItem<KeyEntry>> selected) {
        return with(selected);
    }

    /** Returns a copy in which a v2 move does not delete the source directories of these keys. */
    default Targets leaving(List<PlanItem<KeyEntry>> cleared) {
        return this;
    }

    /**
     * Returns the steps that write the v2 directories, if any. Each directory that cannot be written is reported to
     * {@code skip}.
     */
    default List<Step> otherSteps(Puts puts, Consumer<TaskFailure> skip) {
        return List.of();
    }
}
