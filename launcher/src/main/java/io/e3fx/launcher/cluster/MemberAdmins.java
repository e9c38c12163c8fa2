package io.e3fx.launcher.cluster;

import io.e3fx.client.admin.AdminClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps one admin client per member, so that a request needs no new connection or TLS handshake. A client is replaced
 * when its member has restarted. Thread-safe.
 */
public final class MemberAdmins implements AutoCloseable {

    private record Kept(String token, AdminClient client) {}

    @FunctionalInterface
    interface Opener {
        AdminClient open() throws IOException;
    }

    // Both fields are guarded by this.
    private final Map<String, Kept> clients = new HashMap<>();
    private boolean isClosed;

    /** Returns the member's client, which the caller must not close. */
    synchronized AdminClient client(String member, String token, Opener opener) throws IOException {
        if (isClosed) {
            throw new IOException("the admin token: the cluster was closed");
        }
        Kept kept = clients.get(member);
        if (kept != null && kept.token().equals(token)) {
            return kept.client();
        }
        AdminClient client = opener.open();
        clients.put(member, new Kept(token, client));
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
