package io.e3fx.app.session.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.OtherClusterException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.ServerFaultException;
import io.e3fx.client.WriteRule;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.transport.TransportException;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlErrors;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lets two members fail in every pair of ways. */
class FailurePairsTest {

    /** The most telling comes first. */
    enum Cause {
        PASSWORD,
        NO_QUORUM,
        OTHER_CLUSTER,
        CERTIFICATE,
        NO_HTTP2,
        OTHER_MEMBER,
        STOPPING,
        HANDSHAKE,
        NO_PORT,
        DOWN;

        Endpoint endpoint() {
            return Endpoint.parse("https://m" + ordinal() + (this == NO_PORT ? "" : ":2379"));
        }

        Void fail() throws IOException, EtcdException {
            throw switch (this) {
                case PASSWORD ->
                    throw new RejectedException(
                            error(Reason.PERMISSION_DENIED, FailureCause.WRONG_PASSWORD), endpoint());
                case NO_QUORUM -> new ServerFaultException(error(Reason.NO_QUORUM, FailureCause.NO_LEADER));
                case OTHER_CLUSTER ->
                    catchThrowableOfType(
                            OtherClusterException.class,
                            () -> new ClusterIdentity(
                                            "/", Scheduler.SYSTEM, Optional.of("ours"), new PasswordGuard.Sightings())
                                    .passwordGuard()
                                    .check(endpoint(), Optional.of("other")));
                case CERTIFICATE ->
                    notSent(new SSLHandshakeException(
                            name(),
                            new CertificateProblem.Failure(
                                    new CertificateProblem.ClientRejected(), new IOException())));
                case NO_HTTP2 -> notSent(new TransportException(FailureCause.NO_HTTP2, name()));
                case OTHER_MEMBER -> notSent(new TransportException(FailureCause.OTHER_MEMBER, name()));
                case STOPPING -> new ServerFaultException(error(Reason.REJECTED, FailureCause.SERVER_STOPPED));
                case HANDSHAKE -> notSent(new SSLHandshakeException(name()));
                case NO_PORT, DOWN -> notSent(new TransportException(FailureCause.CONNECTION_REFUSED, name()));
            };
        }

        private EtcdError error(Reason reason, FailureCause cause) {
            return EtcdError.of(reason, cause, EtcdError.NO_HTTP_STATUS, name());
        }

        private IOException notSent(IOException cause) {
            return new NotSentException(name(), cause);
        }
    }

    private final FailureMessages messages = new FailureMessages(Texts.load()::get);

    @ParameterizedTest
    @EnumSource(value = Cause.class, names = "DOWN", mode = EnumSource.Mode.EXCLUDE)
    void moreTellingFailureWinsInEitherOrder(Cause telling) {
        EtcdException alone = failureOf(telling);
        for (Cause other : List.of(Cause.values()).subList(telling.ordinal() + 1, Cause.values().length)) {
            for (EtcdException both : List.of(failureOf(telling, other), failureOf(other, telling))) {
                assertThat(both.reason()).as("with %s", other).isEqualTo(alone.reason());
                assertThat(messages.apply(both)).as("with %s", other).isEqualTo(messages.apply(alone));
                assertThat(CtlErrors.reason(both)).as("with %s", other).isEqualTo(CtlErrors.reason(alone));
                assertThat(both.details()).startsWith(alone.details());
            }
        }
    }

    @Test
    void eachCauseHasItsOwnMessage() {
        assertThat(Stream.of(Cause.values()).map(cause -> messages.apply(failureOf(cause))))
                .doesNotHaveDuplicates();
    }

    private static EtcdException failureOf(Cause... causes) {
        List<Endpoint> endpoints = Stream.of(causes).map(Cause::endpoint).toList();
        return catchThrowableOfType(
                EtcdException.class,
                () -> new EndpointRotation(endpoints, WriteRule.ALLOWED)
                        .execute(true, endpoint -> causes[endpoints.indexOf(endpoint)].fail()));
    }
}
