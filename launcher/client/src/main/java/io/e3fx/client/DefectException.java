package io.e3fx.client;

/**
 * The failure of work that ended with an unexpected exception or error. The details name only its class, because its
 * message may quote a value or a password.
 */
public final class DefectException extends ClientException {

    private DefectException(Reason reason, Throwable defect) {
        super(reason, defect.getClass().getSimpleName());
    }

    /** The failure of work that changes nothing. */
    public static DefectException inRead(Throwable defect) {
        return new DefectException(Reason.INTERNAL, defect);
    }

    /** The failure of work that may already have changed something. */
    public static DefectException inWrite(Throwable defect) {
        return new DefectException(Reason.OUTCOME_UNKNOWN, defect);
    }
}
