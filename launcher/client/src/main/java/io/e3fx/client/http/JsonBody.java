package io.e3fx.client.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Parses one JSON document as a stream. Invalid UTF-8 becomes U+FFFD. Confined to one thread. */
public final class JsonBody {

    /**
     * Reads one JSON value. The parser is at the value's first token on entry, and must be at its last token on return.
     */
    @FunctionalInterface
    public interface Reader<T> {
        T read(JsonParser parser) throws IOException;
    }

    /** Reads the value of one field, or skips it with {@code skipChildren}. */
    @FunctionalInterface
    public interface Field {
        void read(String name, JsonParser parser) throws IOException;
    }

    // The JSON nesting limit. A key can be about 2,000 directories deep, and each adds an array and an object.
    private static final int MAX_NESTING = 10_000;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_NESTING)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonBody() {}

    /**
     * Reads a whole body.
     *
     * @throws MalformedException if the body is not the expected JSON or exceeds {@code maxBytes}
     * @throws IOException if the connection failed
     */
    public static <T> T read(InputStream body, long maxBytes, Reader<T> reader) throws IOException {
        return read(body, maxBytes, _ -> {}, reader);
    }

    /** Reads a whole body, periodically reporting the number of bytes received. */
    public static <T> T read(InputStream body, long maxBytes, LongConsumer received, Reader<T> reader)
            throws IOException {
        InputStreamReader text = new InputStreamReader(new Bounded(body, maxBytes, received), StandardCharsets.UTF_8);
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            parser.nextToken();
            T value = reader.read(parser);
            if (parser.nextToken() != null) {
                throw new MalformedException("more than one JSON value");
            }
            return value;
        } catch (JacksonException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new MalformedException("invalid etcd API response: " + e.getOriginalMessage(), e);
        }
    }

    /** Reads an object field by field. */
    public static void object(JsonParser parser, Field field) throws IOException {
        expect(parser, JsonToken.START_OBJECT);
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            field.read(name, parser);
        }
    }

    /** Returns the current token, which must be a string. */
    public static String string(JsonParser parser) throws IOException {
        expect(parser, JsonToken.VALUE_STRING);
        return parser.getString();
    }

    /** Returns the current token, which must be an integer. */
    public static long number(JsonParser parser) throws IOException {
        expect(parser, JsonToken.VALUE_NUMBER_INT);
        return parser.getLongValue();
    }

    /** Fails unless the current token is of the given type. */
    public static void expect(JsonParser parser, JsonToken token) throws IOException {
        if (parser.currentToken() != token) {
            throw new MalformedException(
                    "invalid etcd API response: got " + parser.currentToken() + ", expected " + token);
        }
    }

    /** A stream that fails when the size limit is exceeded. */
    private static final class Bounded extends FilterInputStream {
        private final long maxBytes;
        private final LongConsumer received;
        private long total;

        Bounded(InputStream in, long maxBytes, LongConsumer received) {
            super(in);
            this.maxBytes = maxBytes;
            this.received = received;
        }

        @Override
        public int read() throws IOException {
            return count(super.read(), 1);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = super.read(target, offset, length);
            return count(count, count);
        }

        private int count(int result, int bytes) throws IOException {
            if (result < 0) {
                return result;
            }
            total += bytes;
            if (total > maxBytes) {
                throw new MalformedException("the response exceeds the client's size limit");
            }
            received.accept(total);
            return result;
        }
    }
}
