package io.e3fx.app.awkward;

/** The app has reported that it could not do something. Whether that is acceptable depends on the fixture. */
public final class ReportedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReportedFailure(Object report) {
        super(report.toString());
    }

    /** Returns the result if it has the success type, and otherwise throws a {@code ReportedFailure}. */
    public static <T> T require(Class<T> success, Object result) {
        if (!success.isInstance(result)) {
            throw new ReportedFailure(result);
        }
        return success.cast(result);
    }
}
