package io.e3fx.launcher.cli.etcdctl;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AuthenticateRequest;
import java.util.List;
import java.util.Optional;

/**
 * The warning of {@code auth enable} that the other API still has no auth. There is none unless the member says so: it
 * may not serve that API at all.
 */
public final class OpenKeyspaceWarning {

    /** Enabling v2 auth creates the guest role, which may read and write every key. */
    private static final String REVOKE_GUEST = ", and then 'role revoke guest --path \"/*\" --rw'";

    private OpenKeyspaceWarning() {}

    public static Optional<String> ofV2(Endpoint member, ClientOptions options) throws InterruptedException {
        try (V2Client client = new V2Client(List.of(member), options)) {
            return client.auth().isEnabled().value()
                    ? Optional.empty()
                    : Optional.of(text(2, "--username") + REVOKE_GUEST);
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

    private static String text(int api, String userOption) {
        return "Warning: the v" + api + " keys stay open to everyone, because each API has its own auth;"
                + " to enable it, run 'user add root' and 'auth enable' with ETCDCTL_API=" + api + " and " + userOption
                + " root";
    }
}
