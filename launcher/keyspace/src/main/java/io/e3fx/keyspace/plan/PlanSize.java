package io.e3fx.keyspace.plan;

import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.Messages;
import java.util.Optional;

/**
 * How much a plan writes. Immutable.
 *
 * @param bytes the size of the keys and values
 * @param oversizedCount the number of puts that exceed etcd's default request size limit
 */
public record PlanSize(long bytes, Growth growth, int oversizedCount) {

    public static final PlanSize NONE = new PlanSize(0, Growth.NONE, 0);

    /** Warns of oversized puts. They are still sent, because etcd does not reveal its limit. */
    public Optional<String> warning(Messages texts) {
        return oversizedCount == 0 ? Optional.empty() : Optional.of(texts.get("size.oversized", oversizedCount));
    }

    PlanSize plus(Growth more) {
        return new PlanSize(bytes, growth.plus(more), oversizedCount);
    }
}
