package io.e3fx.keyspace.destination;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.disk.Codec;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Stores a key with its value and all its metadata. */
public final class KeyEntryCodec implements Codec<KeyEntry> {
    @Override
    public void write(DataOutput out, KeyEntry entry) throws IOException {
        Codec.writeBytes(out, entry.key().bytes());
        out.writeBoolean(entry.value().isPresent());
        if (entry.value().isPresent()) {
            Codec.writeBytes(out, entry.value().get());
        }
        writeDuration(out, entry.expiration().map(Instant.EPOCH::until));
        writeDuration(out, entry.ttl());
        out.writeLong(entry.modRevision());
        out.writeLong(entry.createRevision());
        out.writeLong(entry.lease());
        out.writeLong(entry.version());
    }

    @Override
    public KeyEntry read(DataInput in) throws IOException {
        return new KeyEntry(
                new Key(Codec.readBytes(in)),
                in.readBoolean() ? Optional.of(Codec.readBytes(in)) : Optional.empty(),
                readDuration(in).map(Instant.EPOCH::plus),
                readDuration(in),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong());
    }

    private static void writeDuration(DataOutput out, Optional<Duration> duration) throws IOException {
        out.writeBoolean(duration.isPresent());
        if (duration.isPresent()) {
            out.writeLong(duration.get().toSeconds());
            out.writeInt(duration.get().toNanosPart());
        }
    }

    private static Optional<Duration> readDuration(DataInput in) throws IOException {
        return in.readBoolean() ? Optional.of(Duration.ofSeconds(in.readLong(), in.readInt())) : Optional.empty();
    }
}
