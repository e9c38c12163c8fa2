package io.e3fx.keyspace.destination;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.disk.Codec;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Stores the puts of a plan. */
public final class PlanItemCodec implements Codec<PlanItem<KeyEntry>> {
    private static final List<TargetState> STATES = List.of(TargetState.values());
    private static final int ITEM_OVERHEAD_BYTES = 200;

    private final KeyEntryCodec entries = new KeyEntryCodec();

    /** Returns a spool for items whose targets have not been read. */
    public static Spool<PlanItem<KeyEntry>> newSpool() {
        return new Spool<>(new PlanItemCodec(), PlanItemCodec::heapBytes);
    }

    static long heapBytes(PlanItem<KeyEntry> item) {
        return (long) ITEM_OVERHEAD_BYTES
                + item.source().key().bytes().size()
                + item.source().valueBytes();
    }

    @Override
    public void write(DataOutput out, PlanItem<KeyEntry> item) throws IOException {
        entries.write(out, item.source());
        Codec.writeBytes(out, item.target().bytes());
        out.writeByte(STATES.indexOf(item.targetState()));
        out.writeBoolean(item.existing().isPresent());
        if (item.existing().isPresent()) {
            entries.write(out, item.existing().get());
        }
        out.writeBoolean(item.blocker().isPresent());
        if (item.blocker().isPresent()) {
            out.writeUTF(item.blocker().get().reason().name());
            Codec.writeBytes(out, item.blocker().get().cause().bytes());
        }
    }

    @Override
    public PlanItem<KeyEntry> read(DataInput in) throws IOException {
        PlanItem<KeyEntry> item = new PlanItem<>(
                entries.read(in),
                new Key(Codec.readBytes(in)),
                STATES.get(in.readByte()),
                in.readBoolean() ? Optional.of(entries.read(in)) : Optional.empty(),
                Optional.empty());
        return in.readBoolean()
                ? item.blocked(Blocked.Reason.valueOf(in.readUTF()), new Key(Codec.readBytes(in)))
                : item;
    }
}
