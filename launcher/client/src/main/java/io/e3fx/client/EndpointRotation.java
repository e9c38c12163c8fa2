package io.e3fx.client;

import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.NotSentException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * Tries endpoints in turn, starting with the one that last responded. A read fails over whenever an endpoint gives no
 * usable response. A write fails over only if it was definitely not sent. Thread-safe.
 */
public final class EndpointRotation {

    /** A request that can be sent to any endpoint. */
    @FunctionalInterface
    public interface Call<T> {
        /**
         * Sends the request to one endpoint.
         *
         * @throws NotSentException if the request definitely did not reach the endpoint
         * @throws IOException if another endpoint might succeed
         */
        T execute(Endpoint endpoint) throws IOException, EtcdException, InterruptedException;
    }

    private final WriteRule writeRule;
    private volatile List<Endpoint> endpoints;
    private volatile Endpoint preferred;

    /**
     * Creates a rotation that initially prefers the first endpoint.
     *
     * @param writeRule checked before each write
     */
    public EndpointRotation(List<Endpoint> endpoints, WriteRule writeRule) {
        this.writeRule = writeRule;
        this.endpoints = checked(endpoints);
        this.preferred = endpoints.getFirst();
    }

    /** Sets the endpoints for later requests. */
    public void useEndpoints(List<Endpoint> others) {
        endpoints = checked(others);
    }

    /** Makes later requests start at the next endpoint, if they would start at this one. */
    public void avoid(Endpoint suspect) {
        List<Endpoint> known = endpoints;
        if (current().equals(suspect)) {
            preferred = known.get((known.indexOf(suspect) + 1) % known.size());
        }
    }

    private static List<Endpoint> checked(List<Endpoint> endpoints) {
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
        return List.copyOf(endpoints);
    }

    /** The endpoint that the next request tries first. */
    public Endpoint current() {
        List<Endpoint> known = endpoints;
        return known.get(Math.max(0, known.indexOf(preferred)));
    }

    /** The endpoints, in the order given. */
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /**
     * Tries each endpoint until one responds.
     *
     * @param isRead whether the request may be retried even if it might have been executed
     * @throws RejectedException with {@link Reason#READ_ONLY}, without sending, for a write on a read-only connection
     */
    public <T> T execute(boolean isRead, Call<T> request) throws EtcdException, InterruptedException {
        if (!isRead && !writeRule.allowsWrites()) {
            throw new RejectedException(EtcdError.readOnly(), endpoints.getFirst());
        }
        List<Attempt> attempts = new ArrayList<>();
        Exception last = null;
        List<Endpoint> known = endpoints;
        int first = Math.max(0, known.indexOf(preferred));
        for (int i = 0; i < known.size(); i++) {
            Endpoint endpoint = known.get((first + i) % known.size());
            try {
                T response = request.execute(endpoint);
                preferred = endpoint;
                return response;
            } catch (NotSentException e) {
                last = e;
                attempts.add(Attempt.of(endpoint, e));
            } catch (IOException e) {
                if (isInterruption(e)) {
                    throw interruption(e);
                }
                Attempt attempt = Attempt.of(endpoint, e);
                if (!isRead) {
                    throw new OutcomeUnknownException(attempt, e);
                }
                last = e;
                attempts.add(attempt);
            }
        }
        throw new UnavailableException(attempts, last == null ? new IOException("no endpoint") : last);
    }

    /** Whether this failure is really an interruption of the reading thread. */
    public static boolean isInterruption(IOException failure) {
        return failure instanceof InterruptedIOException
                && !(failure instanceof SocketTimeoutException)
                && Thread.currentThread().isInterrupted();
    }

    /** Clears the thread's interrupt status and returns the corresponding exception. */
    public static InterruptedException interruption(IOException e) {
        boolean marked = Thread.interrupted();
        InterruptedException interruption = new InterruptedException(marked ? "interrupted" : "interrupted during I/O");
        interruption.initCause(e);
        return interruption;
    }
}
