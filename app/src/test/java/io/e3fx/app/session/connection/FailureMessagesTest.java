package io.e3fx.app.session.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.Attempt;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.TransportException;
import io.e3fx.client.v2.V2Error;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.v2.DirectoryWrites;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureMessagesTest {

    /** Matches a follow-up sentence that begins with an instruction to the user. */
    private static final Pattern NEXT_STEP = Pattern.compile(
            "\\. (Check|Connect|Correct|Create|Delete|Enter|Give|Grant|Promote|Reconnect|Refresh|Replace|Retry|Select|Send|Sign in|Split|Start|Use|Wait|Write)\\b");

    private final Texts texts = Texts.load();
    private final FailureMessages failureMessages = new FailureMessages(texts);

    static List<String> errors() throws IOException {
        try (InputStream in = FailureMessagesTest.class.getResourceAsStream("/etcd-errors.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void namesExpiredCertificateEvenIfAnotherMemberIsDown() {
        var problem = new CertificateProblem.NotValid(CertificateProblem.Role.SERVER, "CN=a", true, Instant.EPOCH);
        IOException down = new IOException();
        var attempts = List.of(
                Attempt.of(Endpoint.parse("a:1"), new CertificateProblem.Failure(problem, down)),
                Attempt.of(Endpoint.parse("b:1"), down));

        assertThat(new FailureMessages(Texts.load()::get).apply(new UnavailableException(attempts, down)))
                .startsWith("The TLS connection to a:1 failed. The server certificate (CN=a) expired on 19");
    }

    @Test
    void everyEtcdErrorHasSpecificAdvice() throws IOException {
        assertThat(errors())
                .hasSizeGreaterThan(90)
                .allSatisfy(line -> assertThat(message(line))
                        .containsPattern(NEXT_STEP)
                        .doesNotContain(texts.get(NextStep.READ_LOG.messageKey())));
    }

    @Test
    void selectsAdviceByMostSpecificPhrase() {
        assertThat(NextStep.of(FailureCause.ofServerText("etcdserver: can only promote a learner member")))
                .contains(NextStep.CHECK_MEMBERS);
        assertThat(NextStep.of(FailureCause.ofServerText(
                        "etcdserver: can only promote a learner member which is in sync with leader")))
                .contains(NextStep.AWAIT_LEARNER);
        assertThat(NextStep.of(FailureCause.ofServerText("etcdserver: lease already exists")))
                .contains(NextStep.OTHER_LEASE_ID);
    }

    @Test
    void suggestsTtlOnKeysWhenDirectoryCannotHaveOne() {
        var failure =
                (TaskFailure.Unsuccessful) DirectoryWrites.ttlUnsupported(Key.of("/too many operations in txn"), '/');

        assertThat(failureMessages.apply(((WriteOutcome.Rejected) failure.outcome()).failure()))
                .endsWith("Set a TTL on the keys in the directory instead.");
    }

    @Test
    void quotesUnknownErrorWithGenericAdvice() {
        assertThat(message("etcdserver: something new"))
                .contains("etcdserver: something new")
                .endsWith(texts.get(NextStep.READ_LOG.messageKey()));
    }

    @Test
    void learnerIsNotReportedAsDown() {
        var learner = new TransportException(FailureCause.LEARNER, "etcdserver: rpc not supported for learner");
        assertThat(failureMessages.apply(
                        new UnavailableException(List.of(Attempt.of(Endpoint.parse("a:1"), learner)), learner)))
                .contains("voting member");
        assertThat(failureMessages.apply(new ClientException(Reason.UNREACHABLE, "connection refused")))
                .isEqualTo(texts.get("problem.unreachable"));
    }

    private String message(String line) {
        Reason reason = Stream.of("permission denied", "user name is empty", "authentication failed", "auth token")
                        .anyMatch(line::contains)
                ? Reason.PERMISSION_DENIED
                : Reason.REJECTED;
        Optional<String> cause = Optional.of("/a");
        EtcdError error = Character.isDigit(line.charAt(0))
                ? new V2Error(
                        400, Integer.parseInt(line.substring(0, 3)), line.substring(4), cause, OptionalLong.empty())
                : new EtcdError.Plain(reason, FailureCause.ofServerText(line), 400, line, cause, OptionalLong.empty());
        return failureMessages.apply(new RejectedException(error));
    }
}
