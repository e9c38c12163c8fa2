package io.e3fx.client.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;

/** Reads an unbounded body of newline-delimited JSON, such as a watch response. Confined to one thread. */
public final class JsonLines<T> {

    private static final int BUFFER_BYTES = 8192;

    private final BodyStream body;
    private final int maxEventBytes;
    private final JsonBody.Reader<T> reader;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int filled;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    public JsonLines(Response response, JsonBody.Reader<T> reader) {
        this.body = response.body();
        this.maxEventBytes = response.limits().maxEventBytes();
        this.reader = reader;
    }

    /**
     * Waits for the next line.
     *
     * @return absent at the end of the body
     */
    public Optional<T> next() throws IOException {
        while (true) {
            if (position == filled) {
                filled = Math.max(0, body.read(buffer, 0, buffer.length));
                position = 0;
                if (filled == 0) {
                    return take();
                }
            }
            int end = position;
            while (end < filled && buffer[end] != '\n') {
                end++;
            }
            line.write(buffer, position, end - position);
            if (line.size() > maxEventBytes) {
                throw new MalformedException("an event exceeds the client's size limit");
            }
            position = Math.min(end + 1, filled);
            if (end < filled) {
                Optional<T> event = take();
                if (event.isPresent()) {
                    return event;
                }
            }
        }
    }

    /** Whether the stream is at an event boundary, with no partial event buffered. */
    public boolean isBetweenEvents() {
        return line.size() == 0;
    }

    private Optional<T> take() throws IOException {
        byte[] bytes = line.toByteArray();
        line.reset();
        if (new String(bytes, java.nio.charset.StandardCharsets.ISO_8859_1).isBlank()) {
            return Optional.empty();
        }
        return Optional.of(JsonBody.read(new ByteArrayInputStream(bytes), maxEventBytes, reader));
    }
}
