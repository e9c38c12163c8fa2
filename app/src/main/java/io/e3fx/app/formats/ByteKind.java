package io.e3fx.app.formats;

import io.e3fx.launcher.client.Bytes;
import java.util.Optional;

/** What the bytes of a value are. */
public enum ByteKind {
    TEXT,
    /** Packed by gzip. */
    GZIP,
    /** An object of Kubernetes in its protobuf form. */
    KUBERNETES,
    OTHER;

    private static final Bytes GZIP_START = Bytes.of(new byte[] {0x1f, (byte) 0x8b});

    /** What the value is. */
    public static ByteKind of(Bytes value) {
        if (value.startsWith(KubernetesObject.START)) {
            return KUBERNETES;
        }
        if (value.startsWith(GZIP_START)) {
            return GZIP;
        }
        return value.isText() ? TEXT : OTHER;
    }

    /** The value as people read it: a text as it is, what is packed unpacked, and any other bytes as {@link HexDump}. */
    public static String readable(Bytes value) {
        Optional<String> text = switch (of(value)) {
            case TEXT -> Optional.of(value.text());
            case GZIP ->
                Gzip.unpacked(value).filter(packed -> of(packed) == TEXT).map(Bytes::text);
            case KUBERNETES -> KubernetesObject.text(value);
            case OTHER -> Optional.empty();
        };
        return text.orElseGet(() -> HexDump.of(value.toArray()));
    }
}
