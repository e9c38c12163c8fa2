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
        List<Attempt> ranked = FailureRank.sorted(attempts, FailureRank::of);
        super(
                reasonOf(ranked.getFirst()),
                ranked.stream().map(Attempt::toString).collect(Collectors.joining("; ")),
                cause);
        this.attempts = List.copyOf(attempts);
    }

    /** Reports a failure at the only member that was tried. */
    public UnavailableException(Endpoint member, Throwable cause) {
        this(List.of(Attempt.of(member, cause)), cause);
    }

    private static Reason reasonOf(Attempt mostTelling) {
        return switch (FailureRank.of(mostTelling)) {
            case NO_QUORUM -> Reason.NO_QUORUM;
            case OTHER_CLUSTER -> Reason.OTHER_CLUSTER;
            default -> Reason.UNREACHABLE;
        };
    }

    /** Returns the attempt that {@linkplain FailureRank explains the failure best}. */
    public Attempt mostTelling() {
        return FailureRank.sorted(attempts, FailureRank::of).getFirst();
    }

    /** Returns the most telling attempt, if that failed because of a certificate. */
    public Optional<Attempt> certificateFailure() {
        return Optional.of(mostTelling())
                .filter(attempt -> attempt.certificate().isPresent());
    }

    /** The endpoints that were tried, in that order, and what went wrong with each. */
    public List<Attempt> attempts() {
        return attempts;
    }
}
