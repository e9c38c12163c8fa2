package io.e3fx.app.format;

import io.e3fx.client.Bytes;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** Text encodings in which binary data can be edited. */
public enum ByteEncoding {
    BASE64,
    /** Two digits per byte, 16 bytes per line. */
    HEX;

    private static final int BYTES_PER_LINE = 16;
    private static final int CHARS_PER_LINE = 76;

    public String encode(Bytes value) {
        byte[] bytes = value.toArray();
        if (this == BASE64) {
            return Base64.getMimeEncoder(CHARS_PER_LINE, new byte[] {'\n'}).encodeToString(bytes);
        }
        HexFormat format = HexFormat.ofDelimiter(" ");
        StringBuilder out = new StringBuilder(bytes.length * 3);
        for (int at = 0; at < bytes.length; at += BYTES_PER_LINE) {
            out.append(at == 0 ? "" : "\n")
                    .append(format.formatHex(bytes, at, Math.min(bytes.length, at + BYTES_PER_LINE)));
        }
        return out.toString();
    }

    /** Decodes the text, ignoring whitespace; absent if it is malformed. */
    public Optional<Bytes> decode(String typed) {
        String digits = typed.replaceAll("\\s+", "");
        try {
            return Optional.of(Bytes.of(
                    this == BASE64
                            ? Base64.getDecoder().decode(digits)
                            : HexFormat.of().parseHex(digits)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
