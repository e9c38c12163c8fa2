package io.e3fx.launcher.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks one endpoint after the other until one answers, beginning with the one that answered last. A read moves on whenever an
 * endpoint gave no usable answer; a write only when it was surely not sent. Thread-safe.
 */
public final class EndpointRotation {

    /** A question to an endpoint. */
    @FunctionalInterface
    public interface Question<T> {
        /**
         * Asks the endpoint.
         *
         * @throws NotSentException when nothing of a write has reached it
         * @throws IOException when another endpoint may know better
         */
        T ask(Endpoint endpoint) throws IOException, EtcdException, InterruptedException;
    }

    private final WriteRule writing;
    private volatile List<Endpoint> endpoints;
    private volatile Endpoint preferred;

    /**
     * Creates it for these endpoints.
     *
     * @param writing is asked before each write
     */
    public EndpointRotation(List<Endpoint> endpoints, WriteRule writing) {
        this.writing = writing;
        this.endpoints = checked(endpoints);
        this.preferred = endpoints.getFirst();
    }

    /** Sets the endpoints for later questions. */
    public void use(List<Endpoint> others) {
        endpoints = checked(others);
    }

    private static List<Endpoint> checked(List<Endpoint> endpoints) {
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
        return List.copyOf(endpoints);
    }

    /** The endpoints, in the order given. */
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /**
     * Asks until there is an answer.
     *
     * @param isRead whether the question may be asked again although it may have been carried out
     * @throws RefusedException with {@link ErrorCode#READ_ONLY} for a write that the connection does not allow: it is not
     *     sent
     */
    public <T> T ask(boolean isRead, Question<T> question) throws EtcdException, InterruptedException {
        if (!isRead && !writing.allowsWrites()) {
            throw new RefusedException(EtcdError.READ_ONLY, endpoints.getFirst());
        }
        List<Attempt> attempts = new ArrayList<>();
        Exception last = null;
        List<Endpoint> known = endpoints;
        int first = Math.max(0, known.indexOf(preferred));
        for (int i = 0; i < known.size(); i++) {
            Endpoint endpoint = known.get((first + i) % known.size());
            try {
                T answer = question.ask(endpoint);
                preferred = endpoint;
                return answer;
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

    /** Clears the thread's mark and makes the exception that stands for it. */
    public static InterruptedException interruption(IOException e) {
        boolean marked = Thread.interrupted();
        InterruptedException interruption = new InterruptedException(marked ? "interrupted" : "interrupted during I/O");
        interruption.initCause(e);
        return interruption;
    }
}
