package io.e3fx.client.http;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.WriteRule;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.RequestBudget;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends one request to one endpoint, over persistent connections. Thread-safe. */
public final class Transport implements AutoCloseable {

    private static final int NOT_FOUND = 404;

    private final ClientOptions options;
    private final Optional<String> authorization;
    private final ClientLimits limits;
    private final HttpChannel channel;
    private final boolean ownsChannel;

    /** Creates a transport that authenticates with the credentials in the options, if any. */
    public Transport(ClientOptions options) {
        this(options, options.credentials().map(Credentials::header));
    }

    /** Creates a transport that sends the given {@code Authorization} header value, if any. */
    public Transport(ClientOptions options, Optional<String> authorization) {
        this(
                options,
                authorization,
                options.environment()
                        .network()
                        .map(Environment.Network::http)
                        .orElseGet(() -> new Http1Channel(options)),
                true);
    }

    private Transport(ClientOptions options, Optional<String> authorization, HttpChannel channel, boolean ownsChannel) {
        this.options = options;
        this.authorization = authorization;
        this.limits = options.limits();
        this.channel = channel;
        this.ownsChannel = ownsChannel;
    }

    /** Returns a view that sends another {@code Authorization} value. It shares the connections, and is closed with them. */
    public Transport withAuthorization(String value) {
        return new Transport(options, Optional.of(value), channel, false);
    }

    /** See {@link HttpChannel#prepare}. */
    public void prepare(List<Endpoint> endpoints) throws InterruptedException {
        for (Endpoint endpoint : endpoints) {
            channel.prepare(endpoint);
        }
    }

    Scheduler scheduler() {
        return options.scheduler();
    }

    RequestBudget budget() {
        return options.budget();
    }

    ClientLimits limits() {
        return limits;
    }

    /** Returns the identity of the cluster that the endpoints must belong to; empty if any cluster is accepted. */
    public Optional<ClusterIdentity> cluster() {
        return options.cluster();
    }

    WriteRule writeRule() {
        return options.writeRule();
    }

    /**
     * Returns the v2 directory to which probe requests are sent. It is one that the user may read, so that the probes
     * are not denied.
     */
    public String directory() {
        return options.cluster().map(ClusterIdentity::directory).orElse("/");
    }

    /**
     * Sends a request and waits for the response headers. The body must be read or closed.
     *
     * @throws NotSentException if the member definitely did not receive the request
     * @throws IOException if the member may have received the request
     */
    Response send(Endpoint endpoint, Request request) throws IOException, InterruptedException {
        URI url = URI.create(endpoint + request.target());
        options.listener().sending(request.method().name(), url, request.bodyText());
        long startedAt = scheduler().nanoTime();
        try {
            Response response = exchangeOrRepeatRead(endpoint, request);
            notifyListener(request, url, startedAt, new Exchange.HttpStatus(response.status()));
            return response;
        } catch (IOException e) {
            String problem = Optional.ofNullable(e.getMessage()).orElse("no response");
            notifyListener(request, url, startedAt, new Exchange.NoResponse(problem));
            throw e;
        } catch (InterruptedException e) {
            notifyListener(request, url, startedAt, new Exchange.NoResponse("cancelled"));
            throw e;
        }
    }

    private void notifyListener(Request request, URI url, long startNanos, Exchange.Result result) {
        options.listener()
                .ended(new Exchange(
                        request.method().name(),
                        url,
                        request.bodyText(),
                        scheduler().since(startNanos),
                        result));
    }

    /** A load balancer or NAT may forget an idle connection, which shows only when the next request is sent on it. */
    private Response exchangeOrRepeatRead(Endpoint endpoint, Request request) throws IOException, InterruptedException {
        try {
            return exchange(endpoint, request);
        } catch (ConnectionClosedException e) {
            if (!request.isRead()) {
                throw e;
            }
            return exchange(endpoint, request);
        }
    }

    private Response exchange(Endpoint endpoint, Request request) throws IOException, InterruptedException {
        PasswordGuard guard = options.passwordGuard();
        boolean hasPassword = authorization.isPresent()
                && authorization.equals(options.credentials().map(Credentials::header));
        if (!hasPassword || !guard.isActive()) {
            return exchange(endpoint, request, authorization);
        }
        try {
            Optional<Boolean> checked = guard.isHttpRecipient(endpoint);
            boolean isRecipient = checked.isPresent() ? checked.get() : checkRecipient(endpoint);
            Response response = exchange(endpoint, request, isRecipient ? authorization : Optional.empty());
            guard.record(endpoint, response.clusterId());
            if (!isRecipient && response.clusterId().isPresent()) {
                guard.lost(endpoint);
            }
            return response;
        } catch (IOException e) {
            guard.lost(endpoint);
            throw e;
        }
    }

    /**
     * Compares the cluster ID, which the v2 API also sends to a guest. Returns false for a server without that API, which
     * neither reveals its ID over HTTP nor has any use for the password.
     */
    private boolean checkRecipient(Endpoint endpoint) throws IOException, InterruptedException {
        GuestReply reply = identify(endpoint);
        boolean lacksV2 = reply.isUnknownPath();
        options.passwordGuard().check(endpoint, reply.clusterId());
        options.passwordGuard().checkedHttp(endpoint, !lacksV2);
        return !lacksV2;
    }

    /** See {@link io.e3fx.client.cluster.ClusterClient#guestClusterId}. */
    public Optional<String> guestClusterId(Endpoint address) throws EtcdException, InterruptedException {
        return new EndpointRotation(List.of(address), writeRule())
                .execute(true, this::identify)
                .clusterId();
    }

    private GuestReply identify(Endpoint endpoint) throws NotSentException, InterruptedException {
        GuestReply members = askAsGuest(endpoint, Request.get("/v2/members"));
        if (members.clusterId().isPresent()) {
            return members;
        }
        // A proxy may forward only the keys.
        GuestReply key = askAsGuest(endpoint, Request.ofKey(Request.Method.GET, directory() + Request.NO_KEY));
        return new GuestReply(key.clusterId(), members.isUnknownPath() && key.isUnknownPath());
    }

    private record GuestReply(Optional<String> clusterId, boolean isUnknownPath) {}

    private GuestReply askAsGuest(Endpoint endpoint, Request request) throws NotSentException, InterruptedException {
        try (Response response = exchange(endpoint, request, Optional.empty())) {
            // A missing key has the status 404 too, and a proxy may remove the ID.
            boolean isFromV2 = response.text().contains("\"errorCode\"")
                    || response.clusterId().isPresent();
            return new GuestReply(response.clusterId(), !isFromV2 && response.status() == NOT_FOUND);
        } catch (NotSentException e) {
            throw e;
        } catch (IOException e) {
            throw new NotSentException(FailureText.of(e), e);
        }
    }

    private Response exchange(Endpoint endpoint, Request request, Optional<String> login)
            throws IOException, InterruptedException {
        Map<String, String> headers = new HashMap<>(options.headers());
        request.body().ifPresent(body -> headers.put("Content-Type", body.contentType()));
        login.ifPresent(value -> headers.put("Authorization", value));
        var message = new HttpChannel.Message(
                endpoint, request.method().name(), request.target(), headers, request.bodyText());
        BodyStream body = new BodyStream(options.scheduler(), limits.idleTimeout());
        try {
            options.environment().checkDestination(endpoint);
            HttpChannel.Head head = channel.send(message, limits.responseTimeout(), body);
            return new Response(endpoint, head.status(), head.headers(), body, limits);
        } catch (IOException | InterruptedException e) {
            body.close();
            throw e;
        }
    }

    /** Aborts the requests in flight. */
    @Override
    public void close() {
        if (ownsChannel) {
            channel.close();
        }
    }
}
