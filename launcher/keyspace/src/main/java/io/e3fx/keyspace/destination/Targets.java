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

/**
 * The items that a plan writes, each with the current state of its target. The items are puts and, if the source or the
 * destination is v2, directories. Immutable.
 */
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

    /** Returns the key ranges that contain a target and that the user may not read. */
    List<KeyRange> unreadable();

    /**
     * Returns a copy with the given puts in place of the current ones. Other items, such as v2 directories, are kept.
     */
    Targets with(List<PlanItem<KeyEntry>> others);

    /** Returns all items, with the puts at the end. */
    default Stream<? extends PlanItem<?>> items() {
        return puts().stream();
    }

    /**
     * Returns a copy that writes only the given keys and, in v2, their parent directories. Omits keys that cannot be
     * written.
     */
    default Targets only(Set<Key> keys) {
        return with(PlanItem.writable(puts(), keys));
    }

    /**
     * Returns the steps that write the v2 directories, if any. Each directory that cannot be written is reported to
     * {@code skip}.
     */
    default List<Step> otherSteps(Puts puts, Consumer<TaskFailure> skip) {
        return List.of();
    }
}
