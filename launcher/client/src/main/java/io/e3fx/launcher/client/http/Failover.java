package io.e3fx.launcher.client.http;

import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EndpointRotation;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.EtcdException.Reason;
import io.e3fx.launcher.client.FailureText;
import io.e3fx.launcher.client.NotSentException;
import io.e3fx.launcher.client.OtherClusterException;
import io.e3fx.launcher.client.OutcomeUnknownException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.ServerFaultException;
import io.e3fx.launcher.client.UnexpectedReplyException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;

/**
 * Sends HTTP requests to the endpoints in turn ({@link EndpointRotation}). If the connection is pinned to a cluster
 * ({@link ClusterIdentity}), ignores responses from other clusters and sends writes only to recently verified members.
 * Thread-safe.
 */
public final class Failover {
    /** The error format of one API. */
    @FunctionalInterface
    public interface ErrorDecoder {
        /** Returns empty, without reading the body, if the response is not an error of the API. */
        Optional<EtcdError> decode(Request request, Answer answer) throws IOException;
    }

    private static final int URI_TOO_LONG = 414;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int SERVER_FAULT = 500;
    private static final int MAX_SHOWN_TEXT = 200;

    private final Transport transport;
    private final EndpointRotation rotation;
    private final ErrorDecoder errors;

    /** Starts with the first endpoint. */
    public Failover(List<Endpoint> endpoints, Transport transport, ErrorDecoder errors) {
        this.errors = errors;
        this.transport = transport;
        this.rotation = new EndpointRotation(endpoints, transport.writing());
    }

    /** Sets the endpoints for later requests. */
    public void use(List<Endpoint> others) {
        rotation.use(others);
    }

    /** The endpoints, in the order given. */
    public List<Endpoint> endpoints() {
        return rotation.endpoints();
    }

    public Scheduler scheduler() {
        return transport.scheduler();
    }

    /** Sends a request and reads the whole response. */
    public <T> Reply<T> ask(Request request, Answer.Decoder<T> decoder) throws EtcdException, InterruptedException {
        return ask(request, _ -> false, decoder);
    }

    /** Sends a request and reads the whole response. Statuses that match {@code alsoGood} also count as success. */
    public <T> Reply<T> ask(Request request, IntPredicate alsoGood, Answer.Decoder<T> decoder)
            throws EtcdException, InterruptedException {
        return attempt(request, alsoGood, answer -> {
            try (answer) {
                return answer.reply(decoder.decode(answer));
            }
        });
    }

    /** Sends a read and returns the response with its body unread. The caller closes it. */
    public Answer open(Request request) throws EtcdException, InterruptedException {
        return attempt(request, _ -> false, answer -> answer);
    }

    /** Finds a member with quorum by a linearizable read, so the reply's indexes are current. */
    public Reply<Boolean> confirm() throws EtcdException, InterruptedException {
        return ask(Request.confirmation(transport.directory()), status -> status < SERVER_FAULT, answer -> {
            answer.text();
            return true;
        });
    }

    private <T> T attempt(Request request, IntPredicate alsoGood, Answer.Decoder<T> use)
            throws EtcdException, InterruptedException {
        checkSendable(request);
        return rotation.ask(request.isRead(), endpoint -> {
            if (!request.isRead()) {
                confirm(endpoint);
            }
            Answer answer = send(endpoint, request);
            if (!answer.isSuccess() && !alsoGood.test(answer.status())) {
                throw failure(request, answer);
            }
            return use.decode(answer);
        });
    }

    /** Sends a request, and fails if another cluster responds. */
    private Answer send(Endpoint endpoint, Request request) throws IOException, InterruptedException {
        Optional<ClusterIdentity> cluster = transport.cluster();
        long newestIndex = cluster.map(ClusterIdentity::newestIndex).orElse(0L);
        try {
            Answer answer = transport.send(endpoint, request);
            if (cluster.isPresent()) {
                boolean tellsIndex = answer.isSuccess() || answer.status() == NOT_FOUND;
                Reply<Request> reply = answer.reply(request);
                try {
                    cluster.get()
                            .answered(
                                    endpoint,
                                    reply.clusterId(),
                                    tellsIndex ? reply.etcdIndex() : OptionalLong.empty(),
                                    request.isQuorumRead() ? newestIndex : 0);
                } catch (OtherClusterException e) {
                    answer.close();
                    throw e;
                }
            }
            return answer;
        } catch (IOException e) {
            cluster.ifPresent(ours -> ours.lost(endpoint));
            throw e;
        }
    }

    /**
     * Verifies before a write that the endpoint belongs to this cluster, since a new connection may reach another
     * server.
     *
     * @throws NotSentException if the verification fails
     */
    private void confirm(Endpoint endpoint) throws NotSentException, EtcdException, InterruptedException {
        Optional<ClusterIdentity> cluster = transport.cluster();
        if (cluster.isEmpty() || cluster.get().vouchesFor(endpoint)) {
            return;
        }
        Request question = Request.confirmation(transport.directory());
        try (Answer answer = send(endpoint, question)) {
            if (answer.status() >= SERVER_FAULT) {
                throw failure(question, answer);
            }
            // Drain the body so that the write reuses this connection.
            answer.text();
            cluster.get().confirmed(endpoint);
        } catch (NotSentException e) {
            throw e;
        } catch (IOException e) {
            if (EndpointRotation.isInterruption(e)) {
                throw EndpointRotation.interruption(e);
            }
            throw new NotSentException(FailureText.of(e), e);
        }
    }

    /**
     * Converts an error response to an exception.
     *
     * @return the exception to throw to the client's caller
     * @throws IOException if another endpoint might succeed
     */
    private EtcdException failure(Request request, Answer answer) throws IOException {
        try (answer) {
            boolean isServerFault = answer.status() >= SERVER_FAULT;
            Optional<EtcdError> decoded = errors.decode(request, answer);
            if (decoded.isEmpty()) {
                String text = answer.text();
                String shown = text.length() > MAX_SHOWN_TEXT ? text.substring(0, MAX_SHOWN_TEXT) + "…" : text;
                if (isServerFault) {
                    throw new ServerFaultException(answer.status(), "HTTP " + answer.status() + ": " + shown);
                }
                return new UnexpectedReplyException(
                        answer.endpoint(), answer.status(), shown.isEmpty() ? "empty response body" : shown);
            }
            EtcdError error = decoded.get();
            if (!isServerFault) {
                return new RefusedException(error, answer.endpoint());
            }
            if (!request.isRead()) {
                return new OutcomeUnknownException(answer.endpoint(), error);
            }
            throw new ServerFaultException(error);
        }
    }

    /** Rejects an overlong request locally. Members would close the connection, which looks like an outage. */
    private void checkSendable(Request request) throws RefusedException {
        if (request.target().length() > transport.limits().maxTargetBytes()) {
            throw refusedHere(URI_TOO_LONG, "the key is too long for an HTTP request");
        }
        if (!request.isEncodable()) {
            throw refusedHere(BAD_REQUEST, "the text contains an unpaired surrogate, which cannot be encoded as UTF-8");
        }
    }

    private RefusedException refusedHere(int status, String message) {
        return new RefusedException(
                EtcdError.of(Reason.REJECTED, status, message), endpoints().getFirst());
    }
}
