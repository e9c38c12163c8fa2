package io.e3fx.app.session.v2;

import io.e3fx.client.EtcdError;
import io.e3fx.client.v2.ErrorCode;
import java.util.Optional;

/** Maps v2 error codes to the messages and advice that the app shows. */
public final class V2ErrorTexts {
    private V2ErrorTexts() {}

    /**
     * Returns the resource bundle key of the message for this error, if there is one. The message takes the error's
     * {@code cause} field as its argument.
     */
    public static Optional<String> message(EtcdError error) {
        int code = ErrorCode.of(error);
        return switch (code) {
            case ErrorCode.KEY_EXISTS -> Optional.of("problem.exists");
            case ErrorCode.COMPARE_FAILED,
                    ErrorCode.NOT_A_FILE,
                    ErrorCode.NOT_A_DIRECTORY,
                    ErrorCode.ROOT_READ_ONLY,
                    ErrorCode.DIRECTORY_NOT_EMPTY -> Optional.of("problem." + code);
            default -> Optional.empty();
        };
    }

    /** Returns the name of the advice text to show after the server's error message. */
    public static Optional<String> nextStep(EtcdError error) {
        return switch (ErrorCode.of(error)) {
            case 106, 200, 201, 202, 203, 204, 205, 206, 207, 208, 209, 210, 403, 404 -> Optional.of("FIX_REQUEST");
            case 211, 212 -> Optional.of("FIX_REFRESH");
            case 103, 109 -> Optional.of("CHECK_MEMBERS");
            case 300, 301 -> Optional.of("AWAIT_ELECTION");
            case 400 -> Optional.of("RECONNECT");
            case 402, 500 -> Optional.of("OTHER_MEMBER");
            default -> Optional.empty();
        };
    }
}
