package io.e3fx.node.api.http.gateway;

import com.google.protobuf.Message;
import io.e3fx.messages.JsonReader;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.GoSyntax;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.CallWire;
import java.util.Arrays;

/** Reads a sequence of JSON messages as etcd's gateway does. Not thread-safe; used by one thread at a time. */
final class JsonMessages<Q extends Message> {
    private static final int MAX_COPIED_REST_BYTES = 1024;

    private byte[] text;
    private final Q empty;
    private int position;

    JsonMessages(byte[] text, Q empty) {
        this.text = text;
        this.empty = empty;
    }

    @SuppressWarnings("unchecked") // The cast to Q is safe: the builder comes from a Q.
    CallWire.Inbound<Q> next() {
        while (position < text.length && " \t\r\n".indexOf(text[position]) >= 0) {
            position++;
        }
        if (position == text.length) {
            return new CallWire.Inbound.End<>();
        }
        try {
            int start = position;
            position = GoSyntax.end(text, start);
            Message.Builder message = empty.newBuilderForType();
            JsonReader.read(
                    start == 0 && position == text.length ? text : Arrays.copyOfRange(text, start, position), message);
            if (text.length - position <= MAX_COPIED_REST_BYTES) {
                // Drop the parsed bytes, so that a call that waits a long time does not keep a large body in memory.
                text = Arrays.copyOfRange(text, position, text.length);
                position = 0;
            }
            return new CallWire.Inbound.Message<>((Q) message.build());
        } catch (GoSyntax.SyntaxException | JsonReader.MismatchException e) {
            return new CallWire.Inbound.Rejected<>(
                    new CallStatus(StatusCode.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
        }
    }
}
