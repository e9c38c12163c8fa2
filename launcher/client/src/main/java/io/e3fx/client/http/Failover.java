package io.e3fx.client.http;

import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.OtherClusterException;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.ServerFaultException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.RequestBudget.Permit;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Sends HTTP requests to the endpoints in turn ({@link EndpointRotation}). If the connection is pinned to a cluster
 * ({@link ClusterIdentity}), ignores responses from other clusters and sends writes only to recently verified members.
 * Thread-safe.
 */
public final class Failover {
    /** Decodes the error responses of one API. */
    @FunctionalInterface
    public interface ErrorDecoder {
        /**
         * Decodes the etcd error in the response. If the response is not an etcd error, returns empty without reading
         * the body.
         */
        Optional<EtcdError> decode(Request request, Response response) throws IOException;
    }

    private static final int URI_TOO_LONG = 414;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int SERVER_FAULT = 500;
    private static final int MAX_SHOWN_TEXT = 200;

    private final Transport transport;
    private final EndpointRotation rotation;
    private final ErrorDecoder errors;
    private final Priority priority;

    public Failover(List<Endpoint> endpoints, Transport transport, ErrorDecoder errors) {
        this(new EndpointRotation(endpoints, transport.writeRule()), transport, errors, Priority.IMMEDIATE);
    }

    private Failover(EndpointRotation rotation, Transport transport, ErrorDecoder errors, Priority priority) {
        this.errors = errors;
        this.transport = transport;
        this.rotation = rotation;
        this.priority = priority;
    }

    /** Returns a view whose requests wait for the connection's budget with this priority. */
    public Failover withPriority(Priority other) {
        return new Failover(rotation, transport, errors, other);
    }

    /** Sets the endpoints for later requests. */
    public void useEndpoints(List<Endpoint> others) {
        rotation.useEndpoints(others);
    }

    /** The endpoints, in the order given. */
    public List<Endpoint> endpoints() {
        return rotation.endpoints();
    }

    public Scheduler scheduler() {
        return transport.scheduler();
    }

    /** Sends a request and reads the whole response. */
    public <T> Reply<T> execute(Request request, Response.Decoder<T> decoder)
            throws EtcdException, InterruptedException {
        return execute(request, _ -> false, decoder);
    }

    /** Sends a request and reads the whole response. Statuses that match {@code alsoAccepted} also count as success. */
    public <T> Reply<T> execute(Request request, IntPredicate alsoAccepted, Response.Decoder<T> decoder)
            throws EtcdException, InterruptedException {
        return attempt(request, alsoAccepted, response -> {
            try (response) {
                return response.reply(decoder.decode(response));
            }
        });
    }

    /** Executes a request whose response is one JSON object. */
    public <T> Reply<T> executeJson(Request request, Function<JsonObject, T> decoder)
            throws EtcdException, InterruptedException {
        return execute(request, response -> response.object(decoder));
    }

    /** Sends a read and returns the response with its body unread. The caller closes it. */
    public Response open(Request request) throws EtcdException, InterruptedException {
        return attempt(request, _ -> false, response -> response);
    }

    /**
     * Sends a linearizable read, which only a member with a quorum can serve. The indexes in the reply are therefore
     * current.
     */
    public Reply<Boolean> confirm() throws EtcdException, InterruptedException {
        return execute(Request.quorumCheck(transport.directory()), status -> status < SERVER_FAULT, Response::text)
                .map(_ -> true);
    }

    private <T> T attempt(Request request, IntPredicate alsoAccepted, Response.Decoder<T> use)
            throws EtcdException, InterruptedException {
        checkSendable(request);
        return rotation.execute(request.isRead(), endpoint -> {
            try (Permit permit = transport.budget().acquire(endpoint, priority, 0)) {
                if (!request.isRead()) {
                    confirm(endpoint);
                }
                permit.sending();
                Response response = send(endpoint, request);
                permit.responded();
                if (!response.isSuccess() && !alsoAccepted.test(response.status())) {
                    throw failure(request, response);
                }
                return use.decode(response);
            }
        });
    }

    /**
     * Sends a request. Fails if the response comes from a cluster other than the one that the connection is pinned to.
     */
    private Response send(Endpoint endpoint, Request request) throws IOException, InterruptedException {
        Optional<ClusterIdentity> cluster = transport.cluster();
        long newestIndex = cluster.map(ClusterIdentity::newestIndex).orElse(0L);
        try {
            Response response = transport.send(endpoint, request);
            if (cluster.isPresent()) {
                boolean hasIndex = response.isSuccess() || response.status() == NOT_FOUND;
                Reply<Request> reply = response.reply(request);
                try {
                    cluster.get()
                            .recordResponse(
                                    endpoint,
                                    reply.clusterId(),
                                    hasIndex ? reply.etcdIndex() : OptionalLong.empty(),
                                    request.isQuorumRead() ? newestIndex : 0);
                } catch (OtherClusterException e) {
                    response.close();
                    throw e;
                }
            }
            return response;
        } catch (IOException e) {
            cluster.ifPresent(ours -> ours.lost(endpoint));
            throw e;
        }
    }

    /**
     * Verifies that the endpoint belongs to the expected cluster. Called before a write, because a different server may
     * now be listening at that address.
     *
     * @throws NotSentException if the verification fails
     */
    private void confirm(Endpoint endpoint) throws NotSentException, EtcdException, InterruptedException {
        Optional<ClusterIdentity> cluster = transport.cluster();
        if (cluster.isEmpty() || cluster.get().isVerified(endpoint)) {
            return;
        }
        Request probe = Request.quorumCheck(transport.directory());
        try (Response response = send(endpoint, probe)) {
            if (response.status() >= SERVER_FAULT) {
                throw failure(probe, response);
            }
            // Drain the probe's response, so that the upcoming write reuses this verified connection.
            response.text();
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
     * @return the exception to throw without trying another endpoint
     * @throws IOException if the error is a server fault that another endpoint might not have
     */
    private EtcdException failure(Request request, Response response) throws IOException {
        try (response) {
            boolean isServerFault = response.status() >= SERVER_FAULT;
            Optional<EtcdError> decoded = errors.decode(request, response);
            if (decoded.isEmpty()) {
                String text = response.text();
                String shown = text.length() > MAX_SHOWN_TEXT ? text.substring(0, MAX_SHOWN_TEXT) + "…" : text;
                if (isServerFault) {
                    throw new ServerFaultException(response.status(), "HTTP " + response.status() + ": " + shown);
                }
                return new UnexpectedReplyException(
                        response.endpoint(), response.status(), shown.isEmpty() ? "empty response body" : shown);
            }
            EtcdError error = decoded.get();
            if (!isServerFault) {
                return new RejectedException(error, response.endpoint());
            }
            if (!request.isRead()) {
                return new OutcomeUnknownException(response.endpoint(), error);
            }
            throw new ServerFaultException(error);
        }
    }

    /**
     * Rejects an overlong request without sending it. A member that received it would close the connection, which would
     * look like an outage.
     */
    private void checkSendable(Request request) throws RejectedException {
        if (request.target().length() > transport.limits().maxTargetBytes()) {
            throw rejectedLocally(URI_TOO_LONG, "the key is too long for an HTTP request");
        }
        if (!request.isEncodable()) {
            throw rejectedLocally(
                    BAD_REQUEST, "the text contains an unpaired surrogate, which cannot be encoded as UTF-8");
        }
    }

    private RejectedException rejectedLocally(int status, String message) {
        return new RejectedException(
                EtcdError.of(Reason.REJECTED, status, message), endpoints().getFirst());
    }
}
