package io.e3fx.launcher.bench;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AuthenticateRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The TLS context and auth token of a benchmark connection. Immutable.
 *
 * @param token the v3 auth token
 */
record BenchLogin(Optional<SSLContext> tls, Optional<String> token) {
    static final BenchLogin NONE = new BenchLogin(Optional.empty(), Optional.empty());

    /**
     * Logs in, if the options have a user. Call this again for each workload, because an earlier token may have expired
     * while it was unused.
     */
    static BenchLogin of(Endpoint member, ClientOptions options) throws IOException, InterruptedException {
        if (options.credentials().isEmpty()) {
            return new BenchLogin(options.tls(), Optional.empty());
        }
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(options.credentials().get().user())
                .setPassword(options.credentials().get().password())
                .build();
        try (V3Client client = new V3Client(List.of(member), options)) {
            return new BenchLogin(
                    options.tls(),
                    Optional.of(client.calls()
                            .call(V3Method.AUTHENTICATE, request)
                            .value()
                            .getToken()));
        } catch (EtcdException e) {
            if (e.is(FailureCause.AUTH_DISABLED)) {
                return new BenchLogin(options.tls(), Optional.empty());
            }
            throw new IOException(FailureText.of(e), e);
        }
    }
}
