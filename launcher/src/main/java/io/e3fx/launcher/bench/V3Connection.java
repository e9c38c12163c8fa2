package io.e3fx.launcher.bench;

import io.e3fx.client.transport.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http2.hpack.HpackDecoder;
import org.eclipse.jetty.http2.hpack.HpackException;

/**
 * A gRPC connection that sends pre-encoded messages to one method, as unary calls or on a single open-ended stream. The
 * HPACK dynamic table is disabled, so that response trailers can be compared as bytes, without decoding.
 */
final class V3Connection extends BenchConnection {

    /** Whether each request is a separate call, or all requests share one stream. */
    enum Calls {
        UNARY,
        STREAMING
    }

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    /** The flag on the last HEADERS or DATA frame of a stream. */
    private static final int END_STREAM = 1;

    private static final int END_HEADERS = 4;

    /** The flag that acknowledges a SETTINGS or PING frame. */
    private static final int ACK = 1;

    private static final int FRAME_BYTES = 9;
    private static final int PREFIX_BYTES = 5;
    private static final int MAX_REQUEST_BYTES = 32 << 10;
    private static final int MAX_HEADER_BYTES = 8 << 10;

    /** The largest flow-control window. It is replenished when half is used, so the member never has to wait. */
    private static final int WINDOW = Integer.MAX_VALUE;

    private static final int INITIAL_WINDOW = 65_535;

    private final Calls calls;
    private final byte[] headers;
    private final ByteBuffer out = ByteBuffer.allocate(MAX_REQUEST_BYTES);
    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
    private final HpackDecoder decoder = new HpackDecoder(MAX_HEADER_BYTES, System::nanoTime);
    private int stream = -1;
    private int usedWindowBytes;
    private int remainingMessageBytes;
    private byte[] goodTrailers = {};

    /** Opens a connection for calls to one method, such as {@code etcdserverpb.KV/Put}. */
    V3Connection(Endpoint member, BenchLogin login, String method, Calls calls) throws IOException {
        super(member, login.tls(), "h2");
        this.calls = calls;
        this.headers = headers(member.authority(), "/" + method, login);
        out.put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(3 * 6, SETTINGS, 0, 0);
        out.putShort((short) 1).putInt(0); // SETTINGS_HEADER_TABLE_SIZE
        out.putShort((short) 2).putInt(0); // SETTINGS_ENABLE_PUSH
        out.putShort((short) 4).putInt(WINDOW);
        windowUpdate(0, WINDOW - INITIAL_WINDOW);
        flush();
    }

    @Override
    void sendRequest(byte[] request) throws IOException {
        boolean isNew = calls == Calls.UNARY || stream < 0;
        if (isNew) {
            stream += 2;
            frame(headers.length, HEADERS, END_HEADERS, stream);
            out.put(headers);
        }
        frame(PREFIX_BYTES + request.length, DATA, calls == Calls.UNARY ? END_STREAM : 0, stream);
        out.put((byte) 0).putInt(request.length).put(request);
        flush();
    }

    @Override
    int consume(ByteBuffer received) throws IOException {
        int responses = 0;
        while (received.remaining() >= FRAME_BYTES) {
            int start = received.position();
            int length = received.getInt(start) >>> 8;
            int end = start + FRAME_BYTES + length;
            if (end > received.limit()) {
                break;
            }
            int flags = received.get(start + 4);
            received.position(start + FRAME_BYTES);
            switch (received.get(start + 3)) {
                case DATA -> responses += consumeData(received, end);
                case HEADERS -> responses += (flags & END_STREAM) == 0 ? 0 : endCall(received, end);
                case SETTINGS, PING -> acknowledge(received, start, end, flags);
                case RST_STREAM, GOAWAY -> throw new IOException(member + " aborted a call");
                default -> {}
            }
            received.position(end);
        }
        return responses;
    }

    /**
     * Consumes a DATA frame without decoding its messages.
     *
     * @return for a streaming call, the number of gRPC messages that end in this frame; for a unary call, 0
     */
    private int consumeData(ByteBuffer received, int end) throws IOException {
        usedWindowBytes += end - received.position();
        if (usedWindowBytes > WINDOW / 2) {
            windowUpdate(0, usedWindowBytes);
            if (calls == Calls.STREAMING) {
                windowUpdate(stream, usedWindowBytes);
            }
            flush();
            usedWindowBytes = 0;
        }
        if (calls == Calls.UNARY) {
            return 0;
        }
        int messages = 0;
        while (received.position() < end) {
            if (prefix.hasRemaining()) {
                prefix.put(received.get());
                remainingMessageBytes = prefix.hasRemaining() ? 0 : prefix.getInt(1);
            } else {
                int part = Math.min(remainingMessageBytes, end - received.position());
                received.position(received.position() + part);
                remainingMessageBytes -= part;
            }
            if (!prefix.hasRemaining() && remainingMessageBytes == 0) {
                messages++;
                prefix.clear();
            }
        }
        return messages;
    }

    private int endCall(ByteBuffer received, int end) throws IOException {
        byte[] trailers = new byte[end - received.position()];
        received.get(trailers);
        if (!Arrays.equals(trailers, goodTrailers)) {
            HttpFields fields = decoded(trailers);
            if (!"0".equals(fields.get("grpc-status"))) {
                throw new IOException(member
                        + " rejected a call: "
                        + Optional.ofNullable(fields.get("grpc-message")).orElse("no reason given"));
            }
            goodTrailers = trailers;
        }
        if (calls == Calls.STREAMING) {
            throw new IOException(member + " aborted a call");
        }
        return 1;
    }

    private HttpFields decoded(byte[] block) throws IOException {
        try {
            return decoder.decode(ByteBuffer.wrap(block)).getHttpFields();
        } catch (HpackException.SessionException | HpackException.StreamException e) {
            throw new IOException(member + " sent invalid headers", e);
        }
    }

    private void acknowledge(ByteBuffer received, int start, int end, int flags) throws IOException {
        if ((flags & ACK) != 0) {
            return;
        }
        boolean isPing = received.get(start + 3) == PING;
        frame(isPing ? end - received.position() : 0, isPing ? PING : SETTINGS, ACK, 0);
        if (isPing) {
            out.put(received.slice(received.position(), end - received.position()));
        }
        flush();
    }

    private void windowUpdate(int streamId, int bytes) {
        frame(4, WINDOW_UPDATE, 0, streamId);
        out.putInt(bytes);
    }

    private void frame(int length, int type, int flags, int streamId) {
        out.putInt(length << 8 | type).put((byte) flags).putInt(streamId);
    }

    private void flush() throws IOException {
        send(out.flip());
        out.clear();
    }

    /** Encodes the request headers as HPACK without a dynamic table. The numbers are indexes into the static table. */
    private static byte[] headers(String authority, String path, BenchLogin login) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.write(0x83); // :method: POST
        block.write(login.tls().isPresent() ? 0x87 : 0x86); // :scheme: https or http
        block.write(4);
        writeString(block, path);
        block.write(1);
        writeString(block, authority);
        block.write(15);
        block.write(31 - 15);
        writeString(block, "application/grpc");
        block.write(0);
        writeString(block, "te");
        writeString(block, "trailers");
        login.token().ifPresent(token -> {
            block.write(0);
            writeString(block, "token");
            writeString(block, token);
        });
        return block.toByteArray();
    }

    private static void writeString(ByteArrayOutputStream block, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        // The length is an HPACK integer with a 7-bit prefix (RFC 7541, section 5.1).
        int rest = bytes.length;
        if (rest >= 127) {
            block.write(127);
            for (rest -= 127; rest >= 128; rest >>= 7) {
                block.write(rest | 128);
            }
        }
        block.write(rest);
        block.writeBytes(bytes);
    }
}
