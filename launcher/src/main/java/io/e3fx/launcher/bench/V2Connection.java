package io.e3fx.launcher.bench;

import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** An HTTP/1.1 connection that sends pre-encoded requests. */
final class V2Connection extends BenchConnection {
    private static final byte[] LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
    private static final int STATUS_OFFSET = "HTTP/1.1 ".length();

    V2Connection(Endpoint member, Optional<SSLContext> tls) throws IOException {
        super(member, tls, "http/1.1");
    }

    @Override
    void sendRequest(byte[] request) throws IOException {
        send(ByteBuffer.wrap(request));
    }

    @Override
    int consume(ByteBuffer received) throws IOException {
        int responses = 0;
        while (consumeResponse(received)) {
            responses++;
        }
        return responses;
    }

    private boolean consumeResponse(ByteBuffer received) throws IOException {
        int start = received.position();
        int length = -1;
        int line = start;
        for (int i = start; i < received.limit(); i++) {
            if (received.get(i) != '\n') {
                continue;
            }
            if (i - line <= 1) {
                return consumeBody(received, start, i + 1, length);
            }
            if (isContentLength(received, line)) {
                length = number(received, line + LENGTH.length);
            }
            line = i + 1;
        }
        return false;
    }

    private boolean consumeBody(ByteBuffer received, int start, int body, int length) throws IOException {
        if (length < 0) {
            throw new IOException(member + " sent a response without Content-Length");
        }
        if (received.limit() < body + length) {
            return false;
        }
        received.position(body + length);
        if (received.get(start + STATUS_OFFSET) != '2') {
            byte[] text = new byte[length];
            received.get(body, text);
            throw new IOException(member + " rejected a request: " + new String(text, StandardCharsets.UTF_8).strip());
        }
        return true;
    }

    private static boolean isContentLength(ByteBuffer received, int line) {
        for (int i = 0; i < LENGTH.length; i++) {
            if ((received.get(line + i) | 0x20) != (LENGTH[i] | 0x20)) {
                return false;
            }
        }
        return true;
    }

    private static int number(ByteBuffer received, int from) {
        int number = 0;
        for (int i = from; received.get(i) != '\r'; i++) {
            if (received.get(i) != ' ') {
                number = 10 * number + received.get(i) - '0';
            }
        }
        return number;
    }
}
