package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Writes WAL segments as etcd does. */
final class WalWriter {
    static final int RANGE = 3;
    static final int PUT = 4;

    private final CRC32C checksum = new CRC32C();
    private boolean omitsZeros;
    private ByteBuffer segment = ByteBuffer.allocate(0);

    WalWriter() {
        cut();
    }

    /** Returns the current segment, and starts the next. */
    byte[] cut() {
        byte[] full = segment.array();
        segment = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        record(4, ByteString.EMPTY).record(1, message(7L, 8L));
        return full;
    }

    /** Writes later records as etcd 3.7 may. */
    WalWriter omitZeros() {
        omitsZeros = true;
        return this;
    }

    int position() {
        return segment.position();
    }

    /** Adds an entry whose request has only the given field. */
    WalWriter entry(long term, long index, int requestField) {
        var request = UnknownFieldSet.newBuilder().addField(requestField, field(ByteString.EMPTY));
        return record(2, message(0L, term, index, request.build().toByteString()));
    }

    WalWriter commit(long term, long index) {
        return record(3, message(term, Long.MAX_VALUE, index));
    }

    WalWriter snapshot(long term, long index) {
        return record(5, message(index, term));
    }

    private WalWriter record(long type, ByteString data) {
        checksum.update(data.toByteArray());
        byte[] record = message(type, checksum.getValue(), data).toByteArray();
        int padding = -record.length & 7;
        segment.putLong(record.length | (padding == 0 ? 0 : (0x80L | padding) << 56));
        segment.put(record).put(new byte[padding]);
        return this;
    }

    private ByteString message(Object... values) {
        var message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < values.length; i++) {
            if (!omitsZeros || !values[i].equals(0L)) {
                message.addField(i + 1, field(values[i]));
            }
        }
        return message.build().toByteString();
    }

    private static Field field(Object value) {
        Field.Builder field = Field.newBuilder();
        return (value instanceof Long number ? field.addVarint(number) : field.addLengthDelimited((ByteString) value))
                .build();
    }
}
