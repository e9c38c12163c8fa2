package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.AuthClient.Protection;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.util.List;

/** Finds out whether a local cluster may serve clients that have no login. Methods block. */
public final class GuestAccess {

    private GuestAccess() {}

    /** Whether no {@link AuthSetup} has closed both keyspaces to guests since the user last switched auth. */
    public static boolean lacksAuthSetup(ClusterLayout layout) {
        return !layout.settings().security().auth() || new ClusterSecrets(layout.access()).isAuthManual();
    }

    /** Returns whether the first member that responds serves the v2 or v3 keys without auth. */
    public static boolean isAuthDisabled(ClusterLayout layout, List<Endpoint> running) throws InterruptedException {
        ClientLimits limits = layout.access().reportLimits();
        for (MemberLayout member : layout.members().stream()
                .filter(one -> running.contains(one.endpoint()))
                .toList()) {
            try (V2Client guest = new V2Client(
                    List.of(member.endpoint()), layout.access().guestOptions().withLimits(limits))) {
                return guest.auth().protection().value() == Protection.NONE
                        || new MemberAdmin(member, limits).unprotectedKeyspace().isPresent();
            } catch (IOException | EtcdException _) {
                // Ask the next member.
            }
        }
        return false;
    }
}
