package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The top-level fields of one of etcd's internal protobuf messages. Unlike {@code UnknownFieldSet}, it does not copy
 * their content, which matters for a log of large values.
 */
public record Fields(List<Field> all) {

    /** A field. It has either a number or bytes. */
    public record Field(int id, boolean isNumber, long number, ByteString bytes) {}

    /** Parses a message whose fields are all varints or length-delimited. */
    public static Fields parse(ByteString message) throws IOException {
        List<Field> all = new ArrayList<>(4);
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int id = WireFormat.getTagFieldNumber(tag);
            all.add(
                    switch (WireFormat.getTagWireType(tag)) {
                        case WireFormat.WIRETYPE_VARINT -> new Field(id, true, in.readUInt64(), ByteString.EMPTY);
                        case WireFormat.WIRETYPE_LENGTH_DELIMITED -> new Field(id, false, 0, in.readBytes());
                        default -> throw new InvalidProtocolBufferException("unexpected wire type");
                    });
        }
        return new Fields(all);
    }

    public boolean has(int id) {
        return find(id).id() == id;
    }

    boolean hasNumber(int id) {
        return has(id) && find(id).isNumber();
    }

    /** Returns 0 if the field is absent. */
    public long number(int id) {
        return find(id).number();
    }

    /** Returns no bytes if the field is absent. */
    public ByteString bytes(int id) {
        return find(id).bytes();
    }

    private Field find(int id) {
        for (Field field : all) {
            if (field.id() == id) {
                return field;
            }
        }
        return new Field(0, true, 0, ByteString.EMPTY);
    }
}
