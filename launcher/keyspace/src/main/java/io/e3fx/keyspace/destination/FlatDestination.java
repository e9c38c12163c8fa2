package io.e3fx.keyspace.destination;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.List;
import java.util.function.Consumer;

/** A v3 keyspace, in which {@code /a} and {@code /a/b} are unrelated keys. */
public record FlatDestination(KeyValues keys, BulkReads<?> bulk) implements Destination {

    @Override
    public Targets read(WantedPuts wanted, Consumer<PlanItem<KeyEntry>> sink, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        return new Targets.Flat(List.of(), new TargetJoin(bulk, wanted, sink, progress).run());
    }
}
