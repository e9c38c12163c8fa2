package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Codec;
import io.e3fx.keyspace.disk.Spool;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Stores the entries of a file in a {@link Spool}. */
final class FileEntryCodec implements Codec<FileEntry> {
    private static final long NO_TTL = -1;

    static Spool<FileEntry> newSpool() {
        return new Spool<>(
                new FileEntryCodec(),
                entry -> (long) entry.name().size() + entry.value().size());
    }

    @Override
    public void write(DataOutput out, FileEntry entry) throws IOException {
        Codec.writeBytes(out, entry.name());
        Codec.writeBytes(out, entry.value());
        out.writeLong(entry.ttl().map(Duration::toSeconds).orElse(NO_TTL));
        out.writeBoolean(entry.isEmptyMapping());
    }

    @Override
    public FileEntry read(DataInput in) throws IOException {
        Bytes name = Codec.readBytes(in);
        Bytes value = Codec.readBytes(in);
        long seconds = in.readLong();
        return new FileEntry(
                name,
                value,
                seconds == NO_TTL ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds)),
                in.readBoolean());
    }
}
