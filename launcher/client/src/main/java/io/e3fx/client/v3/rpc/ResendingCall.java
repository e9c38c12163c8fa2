package io.e3fx.client.v3.rpc;

import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.time.Duration;

/**
 * Repeats a call at the same endpoint if only its connection has ended, as a proxy's routinely does. A refused stream was not processed, so any call is resent. A call whose response was lost is resent only if it is a read, and only once.
 */
record ResendingCall<T>(Scheduler scheduler, boolean isRead, EndpointRotation.Call<T> call)
        implements EndpointRotation.Call<T> {
    static final int MAX_REFUSALS = 8;

    private static final Duration PAUSE_STEP = Duration.ofMillis(10);

    @Override
    public T execute(Endpoint endpoint) throws IOException, EtcdException, InterruptedException {
        try {
            return untilAccepted(endpoint);
        } catch (NotSentException unsent) {
            throw unsent;
        } catch (IOException lost) {
            if (!isRead || FailureText.causeOf(lost) != FailureCause.CONNECTION_CLOSED) {
                throw lost;
            }
            try {
                return untilAccepted(endpoint);
            } catch (NotSentException _) {
                throw lost;
            }
        }
    }

    private T untilAccepted(Endpoint endpoint) throws IOException, EtcdException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.execute(endpoint);
            } catch (NotSentException unsent) {
                if (attempt == MAX_REFUSALS || FailureText.causeOf(unsent) != FailureCause.STREAM_REFUSED) {
                    throw unsent;
                }
                scheduler.sleep(PAUSE_STEP.multipliedBy(attempt));
            }
        }
    }
}
