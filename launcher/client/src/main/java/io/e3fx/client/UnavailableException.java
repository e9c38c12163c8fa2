package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Thrown if a read failed at every endpoint, or if a write could not be sent to any endpoint. Nothing was changed, so a
 * retry is safe.
 */
public final class UnavailableException extends EtcdException {

    private final transient List<Attempt> attempts;

    public UnavailableException(List<Attempt> attempts, Throwable cause) {
        super(reasonOf(attempts), attempts.stream().map(Attempt::toString).collect(Collectors.joining("; ")), cause);
        this.attempts = List.copyOf(attempts);
    }

    /** Reports a failure at the only member that was tried. */
    public UnavailableException(Endpoint member, Throwable cause) {
        this(List.of(Attempt.of(member, cause)), cause);
    }

    private static Reason reasonOf(List<Attempt> attempts) {
        List<Attempt.Kind> kinds = attempts.stream().map(Attempt::kind).toList();
        if (kinds.contains(Attempt.Kind.NO_QUORUM)) {
            return Reason.NO_QUORUM;
        }
        return kinds.contains(Attempt.Kind.OTHER_CLUSTER) ? Reason.OTHER_CLUSTER : Reason.UNREACHABLE;
    }

    /** Returns the first attempt that failed because of a certificate. */
    public Optional<Attempt> certificateFailure() {
        return attempts.stream()
                .filter(attempt -> attempt.certificate().isPresent())
                .findFirst();
    }

    /** The endpoints that were tried, in that order, and what went wrong with each. */
    public List<Attempt> attempts() {
        return attempts;
    }
}
