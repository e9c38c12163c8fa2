package io.e3fx.node.api.v3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserAddResponse;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserChangePasswordResponse;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.auth.BasicCredentials;
import io.e3fx.node.api.http.auth.JsonWebTokens;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Rejection;
import io.e3fx.node.v3.V3User;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Implements the Auth methods that take a password: login, adding a user and changing a password. Runs bcrypt on
 * dedicated threads, because it is slow. Thread-safe.
 */
final class PasswordHashing {
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    /** The token length, as in etcd; long enough to be unguessable. */
    private static final int TOKEN_LETTERS = 16;

    private static final CallStatus VERIFY_ONLY =
            new CallStatus(StatusCode.UNKNOWN, "auth: token signing attempted with verify-only key");

    /**
     * A hash that matches no password, stored in place of an invalid hash from a client. It ends in a slash, which no
     * real bcrypt hash does: the two low bits of a real hash's last character are always zero.
     */
    private static final V3PasswordHash UNMATCHABLE = new V3PasswordHash("$2b$04$" + ".".repeat(52) + "/");

    private final ServiceContext context;
    private final SecureRandom random = new SecureRandom();

    PasswordHashing(ServiceContext context) {
        this.context = context;
    }

    /** Issues a token for a name and password. Ignores any credentials attached to the call itself. */
    void authenticate(Call call, AuthenticateRequest request, Responder<AuthenticateResponse> responder) {
        context.whenReady(responder, context.member().consensus()::readBarrier, applied -> {
            AuthStore auth = applied.state().v3Auth();
            Optional<V3User> user = auth.user(request.getName());
            if (EtcdApi.V3.isUnprotected(applied.state())) {
                loginV2Root(request, applied, responder);
            } else if (!auth.isEnabled()) {
                responder.reject(Statuses.of(V3Rejection.AUTH_NOT_ENABLED));
            } else if (user.isEmpty()) {
                responder.reject(Statuses.of(V3Rejection.AUTH_FAILED));
            } else if (user.get().password().isEmpty()) {
                responder.reject(Statuses.of(V3Rejection.NO_PASSWORD_USER));
            } else {
                check(request, user.get().password().get(), applied, responder);
            }
        });
    }

    /**
     * Lets a v3 client log in as a v2 root user while only v2 auth is enabled. All other users get "authentication is
     * not enabled", which makes clients continue without a token.
     *
     * <p>The token holds the user's Basic credentials, so any member can verify it without a log entry. This exposes no
     * more than the v2 API does, whose clients send the same credentials with each request.
     */
    private void loginV2Root(AuthenticateRequest request, Applied applied, Responder<AuthenticateResponse> responder) {
        byte[] pair = (request.getName() + ":" + request.getPassword()).getBytes(UTF_8);
        String token = BasicCredentials.SCHEME + Base64.getEncoder().encodeToString(pair);
        ServiceContext.whenDone(
                responder,
                context.v2Root().isRoot(applied.state(), BasicCredentials.of(token), Optional.empty()),
                isRoot -> {
                    if (isRoot) {
                        responder.send(AuthenticateResponse.newBuilder()
                                .setHeader(context.header(
                                        applied, applied.state().v3().revision()))
                                .setToken(token)
                                .build());
                    } else {
                        responder.reject(Statuses.of(V3Rejection.AUTH_NOT_ENABLED));
                    }
                });
    }

    private void check(
            AuthenticateRequest request,
            V3PasswordHash password,
            Applied applied,
            Responder<AuthenticateResponse> responder) {
        Optional<JsonWebTokens> jwt = context.callers().settings().jwt();
        ServiceContext.whenDone(
                responder,
                context.bcrypt().check(request.getPassword().getBytes(UTF_8), password.text()),
                isCorrect -> {
                    if (!isCorrect) {
                        responder.reject(Statuses.of(V3Rejection.AUTH_FAILED));
                    } else if (jwt.isPresent()) {
                        issue(jwt.get(), request.getName(), applied, responder);
                    } else {
                        login(request.getName(), password, responder);
                    }
                });
    }

    /**
     * Issues a JWT. The token carries the auth revision at which the user's password was read, so any later auth change
     * invalidates the token.
     */
    private void issue(JsonWebTokens jwt, String user, Applied applied, Responder<AuthenticateResponse> responder) {
        var claims = new JsonWebTokens.Claims(user, applied.state().v3Auth().revision());
        jwt.issue(claims, context.callers().clock().instant())
                .ifPresentOrElse(
                        token -> responder.send(AuthenticateResponse.newBuilder()
                                .setHeader(context.header(
                                        applied, applied.state().v3().revision()))
                                .setToken(token)
                                .build()),
                        () -> responder.reject(VERIFY_ONLY));
    }

    private void login(String user, V3PasswordHash password, Responder<AuthenticateResponse> responder) {
        String token = newToken();
        context.propose(
                new Caller.Anonymous(),
                (caller, acceptedAt) ->
                        new Command.ChangeV3Auth(new V3AuthChange.Login(user, password, token), caller, acceptedAt),
                responder,
                (done, committed) -> AuthenticateResponse.newBuilder()
                        .setHeader(context.header(committed.applied(), done.revision()))
                        .setToken(AuthTokens.text(token, committed.applied().raftIndex()))
                        .build());
    }

    private String newToken() {
        StringBuilder token = new StringBuilder(TOKEN_LETTERS);
        for (int i = 0; i < TOKEN_LETTERS; i++) {
            token.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return token.toString();
    }

    /** Adds a user. Like etcd 3.5.30, ignores {@code hashedPassword}. */
    void addUser(Call call, AuthUserAddRequest request, Responder<AuthUserAddResponse> responder) {
        Consumer<Optional<V3PasswordHash>> add = password -> context.change(
                call,
                new V3AuthChange.AddUser(request.getName(), password),
                responder,
                header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
        if (request.getOptions().getNoPassword()) {
            add.accept(Optional.empty());
        } else {
            hash(call, request.getPassword(), responder, hash -> add.accept(Optional.of(hash)));
        }
    }

    /** Changes a password. Like etcd 3.5.30, uses {@code hashedPassword} if the password is empty. */
    void changePassword(
            Call call, AuthUserChangePasswordRequest request, Responder<AuthUserChangePasswordResponse> responder) {
        Consumer<V3PasswordHash> change = password -> context.change(
                call,
                new V3AuthChange.ChangePassword(request.getName(), password),
                responder,
                header -> AuthUserChangePasswordResponse.newBuilder()
                        .setHeader(header)
                        .build());
        if (request.getPassword().isEmpty()) {
            context.readAsClusterRoot(
                    call,
                    ServiceContext.Consistency.LINEARIZABLE,
                    responder,
                    _ -> decode(request.getHashedPassword())
                            .ifPresentOrElse(
                                    change, () -> responder.reject(Statuses.of(V3Rejection.NO_PASSWORD_USER))));
        } else {
            hash(call, request.getPassword(), responder, change);
        }
    }

    /**
     * Decodes a client-supplied password hash from padded base64, or returns empty if the encoding is invalid. Line
     * breaks are ignored, as in Go. As in etcd, the decoded content need not be a bcrypt hash; such content matches no
     * password.
     */
    static Optional<V3PasswordHash> decode(String hashedPassword) {
        String base64 = hashedPassword.replaceAll("[\r\n]", "");
        if (base64.length() % 4 != 0) {
            return Optional.empty();
        }
        try {
            String hash = new String(Base64.getDecoder().decode(base64), UTF_8).stripTrailing();
            return Optional.of(V3PasswordHash.isValid(hash) ? new V3PasswordHash(hash) : UNMATCHABLE);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Hashes a password after checking that the caller is root. */
    private void hash(Call call, String password, Responder<?> responder, Consumer<V3PasswordHash> next) {
        context.readAsClusterRoot(
                call,
                ServiceContext.Consistency.LINEARIZABLE,
                responder,
                _ -> ServiceContext.whenDone(
                        responder,
                        context.bcrypt()
                                .hash(
                                        password.getBytes(UTF_8),
                                        context.callers().settings().bcryptCost(),
                                        V3PasswordHash::new),
                        next));
    }
}
