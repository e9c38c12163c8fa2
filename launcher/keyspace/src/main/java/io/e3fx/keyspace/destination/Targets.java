package io.e3fx.keyspace.destination;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.keyspace.destination.Destination.Puts;
import io.e3fx.keyspace.destination.Destination.Step;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What a plan writes, with the current state of each target. An adapter may add items to the puts. Immutable. */
public interface Targets {
    record Flat(List<PlanItem<KeyEntry>> puts, List<KeyRange> unreadable) implements Targets {
        public Flat {
            puts = List.copyOf(puts);
        }

        @Override
        public Targets with(List<PlanItem<KeyEntry>> others) {
            return new Flat(others, unreadable);
        }
    }

    List<PlanItem<KeyEntry>> puts();

    /** The ranges with targets that the user may not read. */
    List<KeyRange> unreadable();

    /** Replaces the puts, and keeps the other items. */
    Targets with(List<PlanItem<KeyEntry>> others);

    /** Returns all items, the puts last. */
    default Stream<? extends PlanItem<?>> items() {
        return puts().stream();
    }

    /** Keeps only the unblocked puts with these target keys, and the directories that those puts need. */
    default Targets only(Set<Key> keys) {
        return with(PlanItem.writable(puts(), keys));
    }

    /** Returns the writes of the items other than puts, and reports those that cannot be written. */
    default List<Step> otherSteps(Puts puts, Consumer<TaskFailure> skip) {
        return List.of();
    }
}
