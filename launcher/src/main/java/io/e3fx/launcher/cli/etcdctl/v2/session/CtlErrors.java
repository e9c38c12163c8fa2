package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.client.Attempt;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.FailureRank;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.transport.CertificateProblem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats errors as etcdctl does. */
public final class CtlErrors {

    private static final String UNAVAILABLE = "client: etcd cluster is unavailable or misconfigured; ";

    private CtlErrors() {}

    /** Returns the full error output for a failed key request. */
    static String fullMessage(EtcdException e) {
        String details =
                e instanceof UnavailableException unavailable ? "\n" + numbered(unavailable.attempts(), "") + "\n" : "";
        return "Error:  " + summary(e) + "\n" + details + advice(e);
    }

    /** Returns the error message without advice or a trailing newline. */
    public static String summary(EtcdException e) {
        return switch (e) {
            case RejectedException rejected -> rejected.error().toString();
            case ClientException _ -> e.details();
            case UnexpectedReplyException _ ->
                "client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint";
            case UnavailableException unavailable ->
                UNAVAILABLE + numbered(unavailable.attempts(), "; ").stripTrailing();
            case OutcomeUnknownException unknown ->
                UNAVAILABLE + numbered(List.of(unknown.attempt()), "; ").stripTrailing();
        };
    }

    /** Returns whether all connection attempts failed. */
    static boolean isConnectionFailure(EtcdException e) {
        return e instanceof UnavailableException unavailable
                && unavailable.attempts().stream().allMatch(a -> a.kind() == Attempt.Kind.NOT_CONNECTED);
    }

    /** Returns only the cause of the most telling attempt, or of the last among equals, without the list of attempts. */
    public static String reason(EtcdException e) {
        return e instanceof UnavailableException unavailable
                ? problem(FailureRank.sorted(unavailable.attempts().reversed(), FailureRank::of)
                        .getFirst())
                : summary(e);
    }

    /** Returns a line of advice to print with etcdctl's error message, or an empty string if there is no advice. */
    public static String advice(EtcdException e) {
        if (e instanceof OutcomeUnknownException) {
            return "The request may have been applied anyway: check before you retry.\n";
        }
        boolean isTrustMissing = e instanceof UnavailableException unavailable
                && unavailable.attempts().stream().anyMatch(CtlErrors::mayLackTlsFiles);
        return isTrustMissing
                ? "Specify the CA certificate with --ca-file, and a client certificate with"
                        + " --cert-file and --key-file if the members require one.\n"
                : "";
    }

    private static boolean mayLackTlsFiles(Attempt attempt) {
        boolean hasOtherCause = attempt.certificate()
                .filter(problem -> problem instanceof CertificateProblem.NotValid
                        || problem instanceof CertificateProblem.WrongName)
                .isPresent();
        return attempt.kind() == Attempt.Kind.NOT_TRUSTED && !hasOtherCause;
    }

    private static String numbered(List<Attempt> attempts, String separator) {
        return IntStream.range(0, attempts.size())
                .mapToObj(i -> "error #" + i + ": " + problem(attempts.get(i)) + "\n")
                .collect(Collectors.joining(separator));
    }

    private static String problem(Attempt attempt) {
        return switch (attempt.kind()) {
            case FAULT, NO_QUORUM -> fault(attempt);
            case TIMED_OUT -> "client: endpoint " + attempt.endpoint() + " exceeded header timeout";
            case NOT_CONNECTED ->
                switch (attempt.cause()) {
                    case CONNECTION_REFUSED ->
                        "dial tcp " + attempt.endpoint().authority() + ": connect: connection refused"
                                + attempt.portHint();
                    case UNKNOWN_HOST ->
                        "dial tcp: lookup " + attempt.endpoint().host() + ": no such host";
                    default -> attempt.toString();
                };
            case BROKEN, NOT_TRUSTED, OTHER_CLUSTER -> attempt.toString();
        };
    }

    private static String fault(Attempt attempt) {
        int status = attempt.httpStatus().orElse(0);
        String member = "client: etcd member " + attempt.endpoint();
        return switch (status) {
            case 500, 503 -> member + " has no leader";
            case 501 -> member + " returns server error [Not Implemented]";
            case 502 -> member + " returns server error [Bad Gateway]";
            case 504 -> member + " returns server error [Gateway Timeout]";
            default -> member + " returns server error [" + status + "]";
        };
    }
}
