package io.e3fx.testkit;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import java.time.Duration;

/**
 * Client settings for a test that uses real sockets and is not about a timeout. On a busy machine, loading the classes
 * for a first request can take longer than the default timeouts.
 */
public final class Untimed {
    /** Expires only if the test hangs. */
    public static final Duration TIMEOUT = Duration.ofMinutes(1);

    private Untimed() {}

    public static ClientOptions options() {
        return ClientOptions.defaults().withLimits(ClientLimits.defaults().withTimeouts(TIMEOUT, TIMEOUT));
    }
}
