package io.e3fx.launcher.client.v3;

import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.messages.AuthenticateRequest;
import java.io.IOException;
import java.util.Optional;

/** The login of the user. Thread-safe. */
final class Login {
    private final Optional<Credentials> user;
    private final GrpcTransport transport;
    private Optional<String> token = Optional.empty();
    private boolean isNeeded = true;

    Login(Optional<Credentials> user, GrpcTransport transport) {
        this.user = user;
        this.transport = transport;
    }

    /** The token of the user; absent while authentication is disabled. */
    synchronized Optional<String> token(Endpoint endpoint) throws IOException, GrpcException, InterruptedException {
        if (token.isPresent() || user.isEmpty() || !isNeeded) {
            return token;
        }
        try {
            AuthenticateRequest names = AuthenticateRequest.newBuilder()
                    .setName(user.get().user())
                    .setPassword(user.get().password())
                    .build();
            token = Optional.of(transport
                    .ask(endpoint, V3Method.AUTHENTICATE, names, Optional.empty())
                    .getToken());
        } catch (GrpcException refusal) {
            if (!refusal.text().contains("authentication is not enabled")) {
                throw refusal;
            }
            isNeeded = false;
        }
        return token;
    }

    /** Tokens end with time, and when users or roles are changed. */
    boolean isOutdated(GrpcException refusal) {
        return user.isPresent()
                && (refusal.status() == GrpcException.UNAUTHENTICATED
                        || refusal.text().contains("revision of auth store is old")
                        || refusal.text().contains("user name is empty"));
    }

    synchronized void forget() {
        token = Optional.empty();
        isNeeded = true;
    }
}
