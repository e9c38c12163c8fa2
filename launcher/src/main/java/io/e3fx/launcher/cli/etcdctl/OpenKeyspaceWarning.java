package io.e3fx.launcher.cli.etcdctl;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.client.v2.AuthClient.Protection;
import io.e3fx.client.v2.AuthRole;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AuthenticateRequest;
import java.util.List;
import java.util.Optional;

/**
 * The warnings of {@code auth enable} about keys that stay open. There is none unless the member says so: it may not
 * serve the other API at all.
 */
public final class OpenKeyspaceWarning {

    /** Enabling v2 auth creates this role, unless one with its name exists. */
    private static final AuthRole DEFAULT_GUEST = new AuthRole("guest", List.of("/*"), List.of("/*"));

    private static final String REVOKE_GUEST = "'role revoke guest --path \"/*\" --rw'";

    private OpenKeyspaceWarning() {}

    public static Optional<String> ofV2(Endpoint member, ClientOptions options) throws InterruptedException {
        try (V2Client client = new V2Client(List.of(member), options)) {
            return client.auth().protection().value() != Protection.NONE
                    ? Optional.empty()
                    : Optional.of(text(2, "--username") + ", and then " + REVOKE_GUEST);
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    /** Tries an empty login, because etcd 3.4 has no AuthStatus. */
    public static Optional<String> ofV3(Endpoint member, ClientOptions options) throws InterruptedException {
        // The listener of --debug prints curl commands, which a gRPC call does not have.
        try (V3Client client = new V3Client(List.of(member), options.withListener(RequestListener.NONE))) {
            var _ = client.calls().call(V3Method.AUTHENTICATE, AuthenticateRequest.getDefaultInstance());
            return Optional.empty();
        } catch (EtcdException failure) {
            return failure.is(FailureCause.AUTH_DISABLED) ? Optional.of(text(3, "--user")) : Optional.empty();
        }
    }

    /** Warns if v2's guest role can write, given the roles from before auth was enabled. */
    public static Optional<String> ofGuest(List<AuthRole> roles) {
        AuthRole guest = roles.stream()
                .filter(role -> role.name().equals(DEFAULT_GUEST.name()))
                .findAny()
                .orElse(DEFAULT_GUEST);
        if (guest.write().isEmpty()) {
            return Optional.empty();
        }
        String remedy = guest.equals(DEFAULT_GUEST)
                ? "to prevent that, run " + REVOKE_GUEST
                : "to see which, run 'role get guest'";
        return Optional.of("Warning: the guest role lets clients without credentials write v2 keys; " + remedy
                + " with --username root");
    }

    private static String text(int api, String userOption) {
        return "Warning: the v" + api + " keys stay open to everyone, because each API has its own auth;"
                + " to enable it, run 'user add root' and 'auth enable' with ETCDCTL_API=" + api + " and " + userOption
                + " root";
    }
}
