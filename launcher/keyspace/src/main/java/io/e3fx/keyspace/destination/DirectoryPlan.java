package io.e3fx.keyspace.destination;

import io.e3fx.client.Key;
import io.e3fx.keyspace.destination.Destination.Puts;
import io.e3fx.keyspace.destination.Destination.Step;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.List;
import java.util.function.Consumer;

/** The part of a plan that keys cannot express: v2's empty directories and directory TTLs. Immutable. */
public interface DirectoryPlan {
    /** Returns the rows for the preview; empty if both sides use v3. */
    List<? extends PlanItem<?>> items();

    /** Returns the part that the given target keys need. */
    DirectoryPlan above(List<Key> targets);

    /** Returns the writes that accompany the puts, and reports the directories that cannot be copied. */
    List<Step> steps(Puts puts, Consumer<TaskFailure> skip);

    default List<Key> targets(TargetState place) {
        return items().stream()
                .filter(item -> item.place() == place)
                .map(PlanItem::target)
                .toList();
    }
}
