package io.e3fx.app.value;

import io.e3fx.app.formats.ByteKind;
import io.e3fx.app.formats.ByteSpelling;
import java.util.Optional;

/** How a value is shown. */
enum Display {
    /** As it is stored. */
    AS_IS,
    /** In lines for reading. */
    LAID_OUT,
    /** As short as it can be written. */
    MINIFIED,
    /** The text that its base64 stands for. */
    DECODED,
    /** The bytes that its base64 stands for. */
    DECODED_BYTES,
    /** Its own bytes. */
    BYTES,
    /** Its own bytes in digits, which can be typed into. */
    HEX,
    /** Its own bytes in base64, which can be typed into. */
    BASE64,
    /** What gzip has packed. */
    UNPACKED,
    /** A Kubernetes object as YAML. */
    OBJECT,
    /** A protobuf message by field numbers. */
    PROTOBUF;

    /** How its bytes are written when they can be typed into, other than as the text that they are. */
    Optional<ByteSpelling> spelling() {
        return switch (this) {
            case HEX -> Optional.of(ByteSpelling.HEX);
            case BASE64 -> Optional.of(ByteSpelling.BASE64);
            case AS_IS, LAID_OUT, MINIFIED, DECODED, DECODED_BYTES, BYTES, UNPACKED, OBJECT, PROTOBUF ->
                Optional.empty();
        };
    }

    /** Whether the value can be typed into as it is shown. */
    boolean isTyped() {
        return this == AS_IS || spelling().isPresent();
    }

    /** How a value of this kind is shown when nobody has chosen. */
    static Display of(ByteKind kind, boolean isTyped) {
        return switch (kind) {
            case TEXT -> AS_IS;
            case GZIP -> isTyped ? HEX : UNPACKED;
            case KUBERNETES -> isTyped ? HEX : OBJECT;
            case KUBERNETES_JSON -> isTyped ? AS_IS : OBJECT;
            case PROTOBUF -> isTyped ? HEX : PROTOBUF;
            case ENCRYPTED, OTHER -> isTyped ? HEX : BYTES;
        };
    }
}
