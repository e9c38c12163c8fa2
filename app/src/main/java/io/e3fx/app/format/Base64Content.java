package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Formats;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Base64;
import java.util.Optional;

/** The decoded bytes of a base64 value. Immutable: the array is never exposed. */
public final class Base64Content {

    private static final int MIN_LENGTH = 8;

    private final byte[] bytes;

    private Base64Content(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Decodes the value if it is standard or URL-safe base64. Line breaks are ignored. */
    public static Optional<Base64Content> of(String value) {
        String text = value.strip();
        if (text.length() < MIN_LENGTH || text.length() > Formats.MAX_CHARACTERS) {
            return Optional.empty();
        }
        String joined = text.replace("\r", "").replace("\n", "");
        boolean isUrlSafe = joined.indexOf('-') >= 0 || joined.indexOf('_') >= 0;
        try {
            Base64.Decoder decoder = isUrlSafe ? Base64.getUrlDecoder() : Base64.getDecoder();
            return Optional.of(new Base64Content(decoder.decode(joined)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The bytes as text; absent if they are not valid in this charset. */
    public Optional<String> text(Charset charset) {
        try {
            CharBuffer text = charset.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
                    .decode(ByteBuffer.wrap(bytes));
            return Optional.of(text.toString());
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    /** The bytes as a {@link HexDump}. */
    public String hex() {
        return HexDump.of(bytes);
    }
}
