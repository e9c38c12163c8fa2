package io.e3fx.node.api.http.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.e3fx.node.api.http.rpc.LazyBytes;
import io.e3fx.node.api.http.rpc.LazyMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Encodes responses as gRPC's length-prefixed messages. */
public final class GrpcWriter {
    /** The maximum size of a field's tag and length, each of which is a 32-bit varint. */
    private static final int MAX_PREFIX_BYTES = 10;

    private GrpcWriter() {}

    /** Encodes small messages into one buffer. */
    public static ByteBuffer frames(List<? extends Message> messages) {
        int bytes = 0;
        for (Message message : messages) {
            bytes += GrpcFrames.HEAD_BYTES + message.getSerializedSize();
        }
        ByteBuffer frames = ByteBuffer.allocate(bytes);
        for (Message message : messages) {
            int length = message.getSerializedSize();
            frames.put((byte) 0).putInt(length);
            try {
                message.writeTo(CodedOutputStream.newInstance(frames.array(), frames.position(), length));
            } catch (IOException e) {
                throw new UncheckedIOException("a message is longer than its declared size", e);
            }
            frames.position(frames.position() + length);
        }
        return frames.flip();
    }

    /** Like {@link #frames}, but encodes lazily, so the messages may be of any size. */
    public static LazyBytes lazyFrames(List<? extends Message> messages) {
        return LazyBytes.concat(messages.stream().map(GrpcWriter::frame));
    }

    private static LazyBytes frame(Message message) {
        ByteBuffer head = ByteBuffer.allocate(GrpcFrames.HEAD_BYTES);
        head.put((byte) 0).putInt(message.getSerializedSize());
        return LazyBytes.concat(literal(head.array(), head.position()), message(message));
    }

    private static LazyBytes message(Message message) {
        if (LazyMessage.knownSize(message) <= LazyBytes.MAX_STEP_BYTES) {
            return new LazyBytes.Literal(message.toByteString());
        }
        return LazyBytes.concat(message.getAllFields().entrySet().stream()
                .map(field -> field(message, field.getKey(), field.getValue())));
    }

    private static LazyBytes field(Message parent, FieldDescriptor field, Object value) {
        return switch (value) {
            case List<?> values
            when isMessageOrBytes(field) -> LazyBytes.concat(values.stream().map(each -> field(parent, field, each)));
            case Message part -> LazyBytes.concat(prefix(field, part.getSerializedSize()), message(part));
            case ByteString bytes -> LazyBytes.concat(prefix(field, bytes.size()), new LazyBytes.Literal(bytes));
            default ->
                new LazyBytes.Literal(parent.newBuilderForType()
                        .setField(field, value)
                        .build()
                        .toByteString());
        };
    }

    private static boolean isMessageOrBytes(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE || field.getType() == FieldDescriptor.Type.BYTES;
    }

    private static LazyBytes prefix(FieldDescriptor field, int length) {
        byte[] bytes = new byte[MAX_PREFIX_BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeTag(field.getNumber(), WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return literal(bytes, out.getTotalBytesWritten());
    }

    private static LazyBytes literal(byte[] bytes, int length) {
        return new LazyBytes.Literal(UnsafeByteOperations.unsafeWrap(bytes, 0, length));
    }
}
