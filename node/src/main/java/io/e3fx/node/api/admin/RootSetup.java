package io.e3fx.node.api.admin;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.RequestBody;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2Permissions;
import io.e3fx.node.v2.V2Role;
import io.e3fx.node.v2.V2User;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sets root's password, enables auth on both APIs, and leaves v2's guest role without permissions. Other users and
 * roles are kept. The steps are not atomic, but repeating the request completes them. Thread-safe and non-blocking.
 */
final class RootSetup {
    private static final String ROOT = "root";

    private static final RequestBody.Bounds BODY = new RequestBody.Bounds(1 << 10, 1 << 16);

    private final ServedMember member;
    private final Bcrypt bcrypt;

    RootSetup(ServedMember member) {
        this.member = member;
        this.bcrypt = new Bcrypt(1, 8, member.passwordThreads());
    }

    /** Handles a request whose body is {@code {"password":"..."}}. */
    void handle(ServerExchange exchange) {
        exchange.readBody(
                BODY,
                new RequestBody.Handlers(
                        body -> setUp(exchange, password(body)),
                        () -> exchange.respondMessage(413, "the body is too large"),
                        () -> exchange.respondMessage(503, "too many requests are in flight")));
    }

    private static byte[] password(byte[] body) {
        try {
            return JsonObject.parse(new String(body, StandardCharsets.UTF_8))
                    .text("password")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (IOException | IllegalArgumentException _) {
            return new byte[0];
        }
    }

    private void setUp(ServerExchange exchange, byte[] password) {
        if (password.length == 0) {
            exchange.respondMessage(400, "the body must be a JSON object with a password");
        } else if (state().format() == DataFormat.ONE) {
            exchange.respondMessage(409, "the v3 store is not ready");
        } else {
            exchange.whenDone(
                    member.consensus()
                            .readBarrier()
                            .thenCompose(_ -> hash(password))
                            .thenCompose(this::apply),
                    isDone -> exchange.respondMessage(
                            isDone ? 200 : 409, isDone ? "auth is enabled" : "the cluster rejected an auth change"),
                    failure -> AdminEndpoint.respondFailure(exchange, failure));
        }
    }

    /**
     * Hashes the password. If root already has this password, returns root's current hash instead. Storing a new hash
     * would invalidate root's tokens and make logins in flight fail.
     */
    private CompletableFuture<String> hash(byte[] password) {
        Optional<String> current =
                state().v3Auth().user(ROOT).flatMap(V3User::password).map(V3PasswordHash::text);
        return current.map(hash -> bcrypt.check(password, hash))
                .orElseGet(() -> CompletableFuture.completedFuture(false))
                .thenCompose(matches -> matches
                        ? CompletableFuture.completedFuture(current.orElseThrow())
                        : bcrypt.hash(password, Bcrypt.DEFAULT_COST, hash -> hash));
    }

    /**
     * Proposes the auth changes. The future yields whether the resulting state shows a complete setup. The outcomes of
     * the individual changes are ignored, because a rejection may only mean that the change was already in effect.
     */
    private CompletableFuture<Boolean> apply(String hash) {
        if (isDone(state(), hash)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<?> steps = CompletableFuture.completedFuture(null);
        for (V3AuthChange change : v3Changes(new V3PasswordHash(hash))) {
            steps = steps.thenCompose(_ -> member.consensus()
                    .propose(new Command.ChangeV3Auth(
                            change, new Caller.Member(), member.clock().instant())));
        }
        for (V2AuthChange change : v2Changes(new V2PasswordHash(hash))) {
            steps = steps.thenCompose(_ -> member.consensus()
                    .propose(new Command.ChangeAuth(change, member.clock().instant())));
        }
        return steps.thenApply(_ -> isDone(state(), hash));
    }

    private List<V3AuthChange> v3Changes(V3PasswordHash hash) {
        List<V3AuthChange> changes = new ArrayList<>();
        if (state().v3Auth()
                .user(ROOT)
                .filter(root -> root.password().isEmpty())
                .isPresent()) {
            // Recreate root, because a user that was created without a password cannot be given one. Auth must be
            // disabled before root can be deleted.
            changes.addAll(List.of(new V3AuthChange.Disable(), new V3AuthChange.DeleteUser(ROOT)));
        }
        changes.addAll(List.of(
                new V3AuthChange.AddUser(ROOT, Optional.of(hash)),
                new V3AuthChange.ChangePassword(ROOT, hash),
                new V3AuthChange.AddRole(ROOT),
                new V3AuthChange.GrantRole(ROOT, ROOT),
                new V3AuthChange.Enable()));
        return changes;
    }

    private static List<V2AuthChange> v2Changes(V2PasswordHash hash) {
        return List.of(
                new V2AuthChange.PutUser(ROOT, Optional.of(hash), TextList.ABSENT),
                new V2AuthChange.UpdateUser(ROOT, Optional.empty(), List.of(ROOT), List.of()),
                // Recreate the guest role without permissions. Deleting it is not enough, because enabling auth would
                // create it again with access to all keys.
                new V2AuthChange.DeleteRole(V2Role.GUEST.name()),
                new V2AuthChange.CreateRole(V2Role.GUEST.name(), V2Permissions.ABSENT),
                new V2AuthChange.Enable());
    }

    private static boolean isDone(State state, String hash) {
        var v2 = state.v2().auth();
        var v3 = state.v3Auth();
        return v2.isEnabled()
                && v3.isEnabled()
                && v2.role(V2Role.GUEST.name()).stream()
                        .allMatch(guest -> guest.permissions().isEmpty())
                && v2.user(ROOT).map(V2User::password).equals(Optional.of(new V2PasswordHash(hash)))
                && v3.user(ROOT).flatMap(V3User::password).equals(Optional.of(new V3PasswordHash(hash)));
    }

    private State state() {
        return member.consensus().applied().state();
    }
}
