package io.e3fx.node.machine;

import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3User;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Keeps root's password equal in both APIs, for every client, if root was set up for both at once.
 * Such a root has the same hash in both. Hashes are salted, so roots that were added separately never do, and stay
 * independent as in etcd.
 *
 * <p>The other API's change is a second log entry, because members of earlier releases must apply the log alike.
 */
public final class SharedRoot {
    private static final String ROOT = "root";

    /** The change was applied in the requested API, but perhaps not in the other. The message is for the client. */
    public static final class PartialChangeException extends Exception {
        private PartialChangeException(EtcdApi applied) {
            super("auth: the change was applied in %s, but is not confirmed in %s: repeat it there"
                    .formatted(applied.text(), other(applied).text()));
        }
    }

    private record Login(boolean isEnabled, Optional<String> hash) {
        static Login of(EtcdApi api, State state) {
            return switch (api) {
                case V2 ->
                    new Login(
                            state.v2().auth().isEnabled(),
                            state.v2()
                                    .auth()
                                    .user(ROOT)
                                    .map(root -> root.password().text()));
                case V3 ->
                    new Login(
                            state.v3Auth().isEnabled(),
                            state.v3Auth().user(ROOT).flatMap(V3User::password).map(V3PasswordHash::text));
            };
        }
    }

    private SharedRoot() {}

    /** Like {@link Consensus#propose}, for a client's command. May also fail with {@link PartialChangeException}. */
    public static <R> CompletableFuture<Committed<R>> propose(Consensus consensus, Command<R> command) {
        Optional<EtcdApi> api = affectedApi(command);
        if (api.isEmpty()) {
            return consensus.propose(command);
        }
        return consensus
                .readBarrier()
                .thenCompose(before -> consensus
                        .propose(command)
                        .thenCompose(committed -> repeat(
                                        consensus,
                                        api.get(),
                                        before.state(),
                                        committed.applied().state(),
                                        command.acceptedAt())
                                .thenApply(_ -> committed)));
    }

    private static Optional<EtcdApi> affectedApi(Command<?> command) {
        if (command instanceof Command.ChangeAuth(var change, var _)) {

            boolean isPut =
                    change instanceof V2AuthChange.PutUser put && put.name().equals(ROOT);
            boolean isUpdate = change instanceof V2AuthChange.UpdateUser update
                    && update.name().equals(ROOT);
            return isPut || isUpdate ? Optional.of(EtcdApi.V2) : Optional.empty();
        }
        if (command instanceof Command.ChangeV3Auth(var change, var _, var _)) {

            boolean isPassword = change instanceof V3AuthChange.ChangePassword set
                    && set.user().equals(ROOT);
            return isPassword ? Optional.of(EtcdApi.V3) : Optional.empty();
        }
        return Optional.empty();
    }

    /** Repeats in the other API what has changed in this one. */
    private static CompletableFuture<?> repeat(
            Consensus consensus, EtcdApi api, State before, State after, Instant now) {
        EtcdApi other = other(api);
        Login old = Login.of(api, before);
        Login wanted = Login.of(api, after);
        boolean isShared = old.hash().isPresent()
                && old.hash().equals(Login.of(other, before).hash());

        if (!isShared || wanted.hash().equals(old.hash()) || wanted.hash().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Command<?> command = setPassword(other, wanted.hash().get(), now);
        // The state decides, because a rejection may only mean that the change was already in effect.
        return consensus
                .propose(command)
                .handle((_, _) -> consensus.applied().state())
                .thenAccept(state -> {
                    Login own = Login.of(api, state);
                    Login copy = Login.of(other, state);
                    if (!own.hash().equals(copy.hash())) {
                        throw new CompletionException(new PartialChangeException(api));
                    }
                });
    }

    private static Command<?> setPassword(EtcdApi api, String hash, Instant now) {
        return switch (api) {
            case V2 ->
                new Command.ChangeAuth(
                        new V2AuthChange.UpdateUser(ROOT, Optional.of(new V2PasswordHash(hash)), List.of(), List.of()),
                        now);
            case V3 ->
                new Command.ChangeV3Auth(
                        new V3AuthChange.ChangePassword(ROOT, new V3PasswordHash(hash)), new Caller.Member(), now);
        };
    }

    private static EtcdApi other(EtcdApi api) {
        return api == EtcdApi.V2 ? EtcdApi.V3 : EtcdApi.V2;
    }
}
