package io.e3fx.app.session;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.FailureText;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes a {@link Problem} to the user and suggests a next step. Immutable. */
public final class ProblemTexts implements Function<Problem, String> {

    /** Looks up a localized message and fills in its arguments. */
    public interface Lookup {
        String get(String name, Object... arguments);
    }

    private static final int NOT_FOUND = 404;
    private static final int MISDIRECTED = 421;

    private static final Pattern V3_MESSAGE = Pattern.compile("etcdserver: [a-z ]*[a-z]");

    private final Lookup texts;

    public ProblemTexts(Lookup texts) {
        this.texts = texts;
    }

    @Override
    public String apply(Problem problem) {
        return switch (problem) {
            case Problem.Refused refused -> refused(refused.error());
            case Problem.Unreachable(String details) -> unreachable(details);
            case Problem.NoQuorum _ -> texts.get("problem.noQuorum");
            case Problem.OtherCluster _ -> texts.get("problem.otherCluster");
            case Problem.RolledBack _ -> texts.get("problem.rolledBack");
            case Problem.NotEtcd reply when reply.httpStatus() == NOT_FOUND -> texts.get("problem.v2off");
            case Problem.NotEtcd reply when reply.httpStatus() == MISDIRECTED -> texts.get("problem.host");
            case Problem.NotEtcd _ -> texts.get("problem.notetcd");
            case Problem.Defect(String details) -> texts.get("problem.defect", details);
            case Problem.Unknown _ -> texts.get("problem.unknown");
        };
    }

    /** The client treats gRPC's UNAVAILABLE like a member that is down, but some members say why they are unavailable. */
    private String unreachable(String details) {
        if (details.contains(FailureText.NO_HTTP2)) {
            return texts.get("problem.noHttp2");
        }
        if (details.contains(FailureText.EMPTY_ISSUER)) {
            return texts.get("check.emptyIssuer");
        }
        Matcher reason = V3_MESSAGE.matcher(details);
        String message = reason.find() ? reason.group() : "";
        return NextStep.of(message)
                .map(step -> texts.get("problem.rejected", message, texts.get(step.text())))
                .orElseGet(() -> texts.get("problem.unreachable"));
    }

    private String rejected(EtcdError error) {
        String message =
                error.cause().map(cause -> error.message() + " (" + cause + ")").orElse(error.message());
        return texts.get(
                "problem.rejected",
                message.replaceFirst("\\.$", ""),
                texts.get(NextStep.of(error).text()));
    }

    private String refused(EtcdError error) {
        String cause = error.cause().orElse("");
        if (error.errorCode().isEmpty()) {
            return rejected(error);
        }
        return switch (error.errorCode().getAsInt()) {
            case ErrorCode.KEY_NOT_FOUND ->
                texts.get(LostBytes.areIn(Bytes.of(cause)) ? "problem.100.name" : "problem.100", cause);
            case ErrorCode.COMPARE_FAILED -> texts.get("problem.101");
            case ErrorCode.NOT_A_FILE -> texts.get("problem.102", cause);
            case ErrorCode.NOT_A_DIRECTORY -> texts.get("problem.104", cause);
            case ErrorCode.KEY_EXISTS -> texts.get("problem.105", cause);
            case ErrorCode.ROOT_READ_ONLY -> texts.get("problem.107");
            case ErrorCode.DIRECTORY_NOT_EMPTY -> texts.get("problem.108", cause);
            case ErrorCode.READ_ONLY -> texts.get("problem.readOnly");
            case ErrorCode.UNAUTHORIZED ->
                NextStep.of(error) == NextStep.SIGN_IN_AGAIN
                        ? rejected(error)
                        : texts.get(error.needsLogin() ? "problem.login" : "problem.110");
            default -> rejected(error);
        };
    }
}
