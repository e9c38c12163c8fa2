package io.e3fx.keyspace.destination;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A v3 keyspace, in which {@code /a} and {@code /a/b} are unrelated keys. */
public record FlatDestination(KeyValues keys, BulkReads<?> bulk) implements Destination {

    @Override
    public Targets read(WantedPuts wanted, Consumer<PlanItem<KeyEntry>> sink, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        return new Targets.Flat(List.of(), new TargetJoin(bulk, wanted, sink, progress).run());
    }

    @Override
    public int count(Write.DeletePrefix delete, IntConsumer progress) throws EtcdException, InterruptedException {
        return Math.toIntExact(revisions().count(delete));
    }

    private Revisions revisions() {
        return bulk.keys().revisions().orElseThrow();
    }
}
