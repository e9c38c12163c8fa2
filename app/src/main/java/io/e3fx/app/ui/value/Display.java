package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteEncoding;
import io.e3fx.app.format.ByteKind;
import java.util.Optional;

/** How a value is shown. */
enum Display {
    /** As stored. */
    AS_IS,
    /** JSON that is stored on one line, and is read and edited formatted. */
    EXPANDED,
    /** Other JSON, whose Unicode escapes are read and edited as characters. */
    UNESCAPED,
    /** Pretty-printed. */
    FORMATTED,
    /** Without optional whitespace. */
    MINIFIED,
    /** Decoded from base64, as text. */
    DECODED,
    /** Decoded from base64, as a hex dump. */
    DECODED_BYTES,
    /** The raw bytes as a hex dump. */
    BYTES,
    /** The raw bytes as editable hex digits. */
    HEX,
    /** The raw bytes as editable base64. */
    BASE64,
    /** Decompressed with gzip. */
    UNPACKED,
    /** A Kubernetes object as YAML. */
    OBJECT,
    /** A protobuf message, shown with field numbers instead of field names. */
    PROTOBUF;

    /** The encoding in which this mode edits raw bytes; empty for modes that do not edit bytes. */
    Optional<ByteEncoding> encoding() {
        return switch (this) {
            case HEX -> Optional.of(ByteEncoding.HEX);
            case BASE64 -> Optional.of(ByteEncoding.BASE64);
            case AS_IS,
                    EXPANDED,
                    UNESCAPED,
                    FORMATTED,
                    MINIFIED,
                    DECODED,
                    DECODED_BYTES,
                    BYTES,
                    UNPACKED,
                    OBJECT,
                    PROTOBUF -> Optional.empty();
        };
    }

    /** Whether the value can be edited in this mode. */
    boolean isEditable() {
        return isText() || encoding().isPresent();
    }

    /** Whether this mode edits the value's own text. */
    boolean isText() {
        return this == AS_IS || isExpansion();
    }

    /** Whether this mode edits the text of an {@link Expansion}. */
    boolean isExpansion() {
        return this == EXPANDED || this == UNESCAPED;
    }

    /** Whether this mode shows the value's text with other whitespace, and cannot edit it. */
    boolean isReformatted() {
        return this == FORMATTED || this == MINIFIED;
    }

    /** The default mode for a kind of value. */
    static Display of(ByteKind kind, boolean isEditable) {
        return switch (kind) {
            case TEXT -> AS_IS;
            case GZIP -> isEditable ? HEX : UNPACKED;
            case KUBERNETES -> isEditable ? HEX : OBJECT;
            case KUBERNETES_JSON -> isEditable ? AS_IS : OBJECT;
            case PROTOBUF -> isEditable ? HEX : PROTOBUF;
            case ENCRYPTED, OTHER -> isEditable ? HEX : BYTES;
        };
    }
}
