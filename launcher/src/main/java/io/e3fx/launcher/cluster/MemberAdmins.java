package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps one admin client per member, so that a request needs no new connection or TLS handshake. A client is replaced
 * when its member has restarted. Thread-safe.
 */
public final class MemberAdmins implements AutoCloseable {

    private record Kept(String token, AdminClient client) {}

    // Both fields are guarded by this.
    private final Map<String, Kept> clients = new HashMap<>();
    private boolean isClosed;

    MemberAdmin of(MemberLayout member) {
        return new MemberAdmin(member, ClientLimits.defaults(), Optional.of(this));
    }

    /** Returns the member's client, which the caller must not close. */
    synchronized AdminClient client(MemberAdmin admin) throws IOException {
        if (isClosed) {
            throw new IOException("the admin token: the cluster was closed");
        }
        String token = admin.token();
        Kept kept = clients.get(admin.member().name());
        if (kept != null && kept.token().equals(token)) {
            return kept.client();
        }
        AdminClient client = admin.client();
        clients.put(admin.member().name(), new Kept(token, client));
        if (kept != null) {
            kept.client().close();
        }
        return client;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        clients.values().forEach(kept -> kept.client().close());
    }
}
