package io.e3fx.messages;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes messages in the JSON format of etcd's gateway: default values are omitted, 64-bit numbers are strings, and
 * bytes are base64.
 */
public final class MessageJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private MessageJson() {}

    /** Returns the message as a JSON document. */
    public static String text(Message message) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, message);
        }
        return text.toString();
    }

    /** Writes the message as a JSON object. */
    public static void write(JsonGenerator json, Message message) {
        json.writeStartObject();
        for (Map.Entry<FieldDescriptor, Object> set : message.getAllFields().entrySet()) {
            FieldDescriptor field = set.getKey();
            json.writeName(field.getName());
            if (field.isRepeated()) {
                json.writeStartArray();
                ((List<?>) set.getValue()).forEach(value -> write(json, field, value));
                json.writeEndArray();
            } else {
                write(json, field, set.getValue());
            }
        }
        json.writeEndObject();
    }

    /** Writes the value of a singular field, or one element of a repeated field. */
    public static void write(JsonGenerator json, FieldDescriptor field, Object value) {
        switch (value) {
            case Message part -> write(json, part);
            case ByteString bytes -> json.writeBinary(bytes.toByteArray());
            case EnumValueDescriptor constant -> json.writeString(constant.getName());
            case Boolean flag -> json.writeBoolean(flag);
            case Integer number
            when field.getType() == FieldDescriptor.Type.UINT32 -> json.writeNumber(Integer.toUnsignedLong(number));
            case Integer number -> json.writeNumber(number);
            case Long number
            when field.getType() == FieldDescriptor.Type.UINT64 -> json.writeString(Long.toUnsignedString(number));
            case Long number -> json.writeString(Long.toString(number));
            default -> json.writeString(value.toString());
        }
    }
}
