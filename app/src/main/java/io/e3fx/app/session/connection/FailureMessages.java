package io.e3fx.app.session.connection;

import io.e3fx.app.session.v2.V2ErrorTexts;
import io.e3fx.client.Attempt;
import io.e3fx.client.Bytes;
import io.e3fx.client.DefectException;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.FailureRank;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.keyspace.task.Messages;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.function.Function;
import java.util.function.Supplier;

/** Describes a failure to the user and suggests a next step. Also logs it. */
public final class FailureMessages implements Function<EtcdException, String> {

    private static final int NOT_FOUND = 404;
    private static final int MISDIRECTED = 421;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    /** What is known about the members when a request gets no response. */
    public enum Members {
        SILENT,
        SOME_UP,
        STOPPED
    }

    private final Messages texts;
    private final Supplier<Members> members;

    public FailureMessages(Messages texts) {
        this(texts, () -> Members.SILENT);
    }

    /** Describes failures in the light of what is known about one cluster's members. */
    public FailureMessages(Messages texts, Supplier<Members> members) {
        this.texts = texts;
        this.members = members;
    }

    @Override
    public String apply(EtcdException failure) {
        ShownErrors.logCause(failure);
        return switch (failure.reason()) {
            case NOT_FOUND, COMPACTED, PERMISSION_DENIED, LEASE_NOT_FOUND, NO_SPACE, REJECTED, TOO_LARGE ->
                failure instanceof RejectedException rejected ? explain(rejected.error()) : failure.details();
            case READ_ONLY -> texts.get("problem.readOnly");
            case UNREACHABLE -> unreachable(failure);
            case NO_QUORUM -> texts.get("problem.noQuorum");
            case OTHER_CLUSTER -> texts.get("problem.otherCluster");
            case ROLLED_BACK -> texts.get("problem.rolledBack");
            case NOT_ETCD ->
                switch (failure instanceof UnexpectedReplyException reply ? reply.httpStatus() : 0) {
                    case NOT_FOUND -> texts.get("problem.v2off");
                    case MISDIRECTED -> texts.get("problem.host");
                    default -> texts.get("problem.notetcd");
                };
            case INTERNAL -> texts.get("problem.defect", failure.details());
            case OUTCOME_UNKNOWN ->
                failure instanceof DefectException
                        ? texts.get("problem.defect.unknown", failure.details())
                        : texts.get("problem.unknown");
        };
    }

    /** Says what is wrong with a certificate, and what to do. */
    public static String describe(CertificateProblem problem, Messages texts) {
        ShownErrors.logCause(problem);
        return switch (problem) {
            case CertificateProblem.NotValid dates ->
                texts.get(
                        dates.hasExpired() ? "check.expired" : "check.notYetValid",
                        texts.get("check.certificate." + dates.role()),
                        dates.subject(),
                        TIME.format(dates.limit().atZone(ZoneId.systemDefault())));
            case CertificateProblem.WrongName(String host, var names) ->
                texts.get("check.otherName", host, String.join(", ", names));
            case CertificateProblem.Untrusted(String issuer) -> texts.get("check.untrusted", issuer);
            case CertificateProblem.ClientRejected() -> texts.get("check.clientCertificate");
        };
    }

    /**
     * Describes an unreachable cluster, with a more specific reason if there is one. A member that responds
     * with gRPC status UNAVAILABLE also counts as unreachable, so an attempt may have an error message from
     * etcd.
     */
    private String unreachable(EtcdException failure) {
        if (!(failure instanceof UnavailableException unavailable)) {
            return failure.is(FailureCause.PER_REQUEST_PROXY) ? texts.get("problem.perRequestProxy") : noResponse();
        }
        Attempt attempt = unavailable.mostTelling();
        String address = attempt.endpoint().authority();
        return switch (FailureRank.of(attempt)) {
            case CERTIFICATE ->
                attempt.certificate()
                        .map(problem -> texts.get("problem.tls", address, describe(problem, texts)))
                        .orElseGet(() -> texts.get("check.emptyIssuer"));
            case PROTOCOL -> texts.get("problem.noHttp2");
            case ROUTING ->
                texts.get(
                        attempt.cause() == FailureCause.OTHER_MEMBER
                                ? "problem.otherMember"
                                : "problem.perRequestProxy");
            case HANDSHAKE -> texts.get("problem.handshake", address, attempt.problem());
            case LOCAL_SETTING -> localSetting(attempt);
            case REJECTED, NO_QUORUM, OTHER_CLUSTER, SERVER_ERROR, NO_RESPONSE ->
                NextStep.of(attempt.cause())
                        // An expired deadline says no more than that the member has not responded.
                        .filter(_ -> attempt.cause() != FailureCause.DEADLINE_EXCEEDED)
                        .map(step -> texts.get("problem.rejected", attempt.problem(), texts.get(step.messageKey())))
                        .orElseGet(this::noResponse);
        };
    }

    private String localSetting(Attempt attempt) {
        if (members.get() != Members.SILENT) {
            // Other members respond with the same settings, or the cluster was stopped.
            return noResponse();
        }
        return attempt.mayLackPort() ? texts.get("problem.noPort") : texts.get("problem.localNetwork", noResponse());
    }

    private String noResponse() {
        return texts.get(
                switch (members.get()) {
                    case SILENT -> "problem.unreachable";
                    case SOME_UP -> "problem.memberLost";
                    case STOPPED -> "problem.clusterStopped";
                });
    }

    private String rejected(EtcdError error) {
        String message =
                error.cause().map(cause -> error.message() + " (" + cause + ")").orElse(error.message());
        return texts.get(
                "problem.rejected",
                message.replaceFirst("\\.$", ""),
                texts.get(NextStep.of(error).messageKey()));
    }

    private String explain(EtcdError error) {
        String cause = error.cause().orElse("");
        if (error.is(EtcdException.Reason.NOT_FOUND)) {
            return texts.get(LostBytes.areIn(Bytes.of(cause)) ? "problem.notFound.name" : "problem.notFound", cause);
        }
        if (error.is(EtcdException.Reason.PERMISSION_DENIED) && NextStep.of(error) != NextStep.SIGN_IN_AGAIN) {
            return texts.get(error.needsLogin() ? "problem.login" : "problem.permissionDenied");
        }
        return V2ErrorTexts.message(error).map(name -> texts.get(name, cause)).orElseGet(() -> rejected(error));
    }
}
