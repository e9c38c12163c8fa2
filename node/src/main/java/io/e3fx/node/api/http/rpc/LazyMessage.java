package io.e3fx.node.api.http.rpc;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A response with one field that is encoded separately, because the field is too large to build in memory or is shared
 * by many responses.
 *
 * <p>A generated protobuf builder would copy the field's list of values. This class only iterates over the list, so the
 * list may compute its elements on demand. The server encodes the response as the client reads it.
 */
public final class LazyMessage extends AbstractMessage {
    private final Message base;
    private final FieldDescriptor field;
    private final List<?> values;
    private final @Nullable ByteString encodedField;

    /**
     * Creates a message that consists of {@code base} plus one lazily encoded field.
     *
     * @param base a message with all other fields
     * @param values the field's messages or byte strings; exactly one if the field is not repeated
     */
    public LazyMessage(Message base, int fieldNumber, List<?> values) {
        this(base, fieldNumber, values, null);
    }

    /**
     * Creates a message that consists of {@code base} plus a pre-encoded field. Many responses can share the field, so
     * it is encoded only once.
     *
     * @param encodedField the serialized message that has only this field
     */
    public LazyMessage(Message base, int fieldNumber, List<?> values, @Nullable ByteString encodedField) {
        this.encodedField = encodedField;
        this.base = base;
        this.field = base.getDescriptorForType().findFieldByNumber(fieldNumber);
        this.values = values;
    }

    /**
     * Returns the serialized size of a message if it is cheap to compute. Returns {@link Integer#MAX_VALUE} if it would
     * require iterating over a lazily encoded field.
     */
    public static int knownSize(Message message) {
        return message instanceof LazyMessage lazy && lazy.encodedField == null
                ? Integer.MAX_VALUE
                : message.getSerializedSize();
    }

    @Override
    public void writeTo(CodedOutputStream output) throws IOException {
        if (encodedField == null) {
            super.writeTo(output);
        } else {
            base.writeTo(output);
            output.writeRawBytes(encodedField);
        }
    }

    /** Computes the size by iterating over the values, and caches it. Saturates at {@link Integer#MAX_VALUE}. */
    @Override
    public int getSerializedSize() {
        if (encodedField != null) {
            return base.getSerializedSize() + encodedField.size();
        }
        if (memoizedSize < 0) {
            long size = base.getSerializedSize();
            int tagSize = CodedOutputStream.computeTagSize(field.getNumber());
            for (var rest = values.iterator(); size < Integer.MAX_VALUE && rest.hasNext(); ) {
                Object value = rest.next();
                int length =
                        value instanceof Message message ? message.getSerializedSize() : ((ByteString) value).size();
                size += tagSize + CodedOutputStream.computeUInt32SizeNoTag(length) + (long) length;
            }
            memoizedSize = Math.clamp(size, 0, Integer.MAX_VALUE);
        }
        return memoizedSize;
    }

    @Override
    public Map<FieldDescriptor, Object> getAllFields() {
        Map<FieldDescriptor, Object> fields = new TreeMap<>(base.getAllFields());
        if (!values.isEmpty()) {
            fields.put(field, getField(field));
        }
        return fields;
    }

    @Override
    public boolean hasField(FieldDescriptor other) {
        return other.equals(field) || base.hasField(other);
    }

    @Override
    public Object getField(FieldDescriptor other) {
        if (!other.equals(field)) {
            return base.getField(other);
        }
        return field.isRepeated() ? values : values.getFirst();
    }

    @Override
    public int getRepeatedFieldCount(FieldDescriptor other) {
        return ((List<?>) getField(other)).size();
    }

    @Override
    public Object getRepeatedField(FieldDescriptor other, int index) {
        return ((List<?>) getField(other)).get(index);
    }

    @Override
    public Descriptor getDescriptorForType() {
        return base.getDescriptorForType();
    }

    @Override
    public UnknownFieldSet getUnknownFields() {
        return base.getUnknownFields();
    }

    @Override
    public Message getDefaultInstanceForType() {
        return base.getDefaultInstanceForType();
    }

    @Override
    public Parser<? extends Message> getParserForType() {
        return base.getParserForType();
    }

    @Override
    public Message.Builder newBuilderForType() {
        return base.newBuilderForType();
    }

    @Override
    public Message.Builder toBuilder() {
        return base.toBuilder().setField(field, getField(field));
    }
}
