package io.e3fx.client.v2;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.FailureCause;
import java.util.Optional;
import java.util.OptionalLong;

/** An error response with an {@link ErrorCode}. Immutable. */
public record V2Error(int httpStatus, int code, String message, Optional<String> cause, OptionalLong etcdIndex)
        implements EtcdError {
    @Override
    public FailureCause failureCause() {
        if (code == ErrorCode.NOT_A_DIRECTORY) {
            return FailureCause.BELOW_KEY;
        }

        // etcd 3.5 rejects the update of a directory, but reports the rejection as an internal Raft error.
        String subject = cause.orElse("");
        boolean isDirectoryUpdate = subject.startsWith("nodePath ") && subject.endsWith(" : Not a file ()");
        return isDirectoryUpdate ? FailureCause.DIRECTORY_TTL_UNSUPPORTED : FailureCause.ofServerText(message);
    }

    @Override
    public Reason reason() {
        return switch (code) {
            case ErrorCode.KEY_NOT_FOUND -> Reason.NOT_FOUND;
            case ErrorCode.UNAUTHORIZED -> Reason.PERMISSION_DENIED;
            case ErrorCode.RAFT_INTERNAL -> Reason.NO_QUORUM;
            case ErrorCode.EVENT_INDEX_CLEARED -> Reason.COMPACTED;
            default -> Reason.REJECTED;
        };
    }

    /**
     * Whether logging in might resolve this error. That includes a missing permission, because v2 reports it with the
     * same code as a wrong password.
     */
    @Override
    public boolean mayNeedLogin() {
        return needsLogin() || code == ErrorCode.UNAUTHORIZED;
    }

    @Override
    public String toString() {
        return code + ": " + message + " (" + cause.orElse("") + ") [" + etcdIndex.orElse(0) + "]";
    }
}
