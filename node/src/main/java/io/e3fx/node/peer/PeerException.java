package io.e3fx.node.peer;

import java.io.IOException;
import java.util.Arrays;

/** Signals that a call to another member failed. */
public final class PeerException extends IOException {
    private final Reason reason;

    /** Why the call failed, which tells the caller whether it may have been executed. */
    public enum Reason {
        /** The call was not sent, because there was no connection. */
        NOT_SENT(1),
        /** The connection was lost before the response arrived; the call may have been executed. */
        LOST(2),
        /** The peer rejected the message. */
        REJECTED(3),
        /** The peer was temporarily unable to execute the call, which had no effect. */
        NOT_DONE(4),
        /** The peer failed while handling the call, which may have been executed. */
        FAILED(5);

        private final byte code;

        Reason(int code) {
            this.code = (byte) code;
        }

        /** The code on the wire. */
        byte code() {
            return code;
        }

        static Reason of(byte code) {
            return Arrays.stream(values())
                    .filter(reason -> reason.code == code)
                    .findFirst()
                    .orElse(FAILED);
        }
    }

    public PeerException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
