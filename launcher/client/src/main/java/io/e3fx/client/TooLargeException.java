package io.e3fx.client;

/** A read was abandoned because it exceeded the caller's bounds. */
public final class TooLargeException extends ClientException {
    private final int count;

    public TooLargeException(int count) {
        super(Reason.TOO_LARGE, "the read limit was reached after " + count + " entries");
        this.count = count;
    }

    /** The number of entries that were read before the read was abandoned. */
    public int count() {
        return count;
    }
}
