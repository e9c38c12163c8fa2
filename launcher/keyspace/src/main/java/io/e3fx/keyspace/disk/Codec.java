package io.e3fx.keyspace.disk;

import io.e3fx.client.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Stores values in a temporary file. Only the process that wrote them reads them, so the format has no version. */
public interface Codec<T> {
    void write(DataOutput out, T value) throws IOException;

    T read(DataInput in) throws IOException;

    static void writeBytes(DataOutput out, Bytes bytes) throws IOException {
        out.writeInt(bytes.size());
        out.write(bytes.toArray());
    }

    static Bytes readBytes(DataInput in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }
}
