package io.e3fx.app.formats;

import io.e3fx.launcher.client.ByteText;
import java.util.Optional;

/** What the bytes of a value are, as {@link ByteText} has them. */
public enum ByteKind {
    TEXT,
    /** Packed by gzip. */
    GZIP,
    /** An object of Kubernetes in its protobuf form. */
    KUBERNETES,
    OTHER;

    private static final String GZIP_START = "\u001F\uDC8B";

    /** What the value is. */
    public static ByteKind of(String value) {
        if (value.startsWith(KubernetesObject.START)) {
            return KUBERNETES;
        }
        if (value.startsWith(GZIP_START)) {
            return GZIP;
        }
        return ByteText.isBinary(value) ? OTHER : TEXT;
    }

    /** The value as people read it: a text as it is, what is packed unpacked, and any other bytes as {@link HexDump}. */
    public static String readable(String value) {
        Optional<String> text = switch (of(value)) {
            case TEXT -> Optional.of(value);
            case GZIP -> Gzip.unpacked(value).filter(packed -> of(packed) == TEXT);
            case KUBERNETES -> KubernetesObject.text(value);
            case OTHER -> Optional.empty();
        };
        return text.orElseGet(() -> HexDump.of(ByteText.bytes(value)));
    }
}
