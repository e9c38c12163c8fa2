package io.e3fx.launcher.client;

import java.net.URI;
import java.util.List;

/**
 * A member of the cluster as the cluster lists it. Immutable.
 *
 * @param id hexadecimal, without leading zeros
 * @param name its name; empty when it never started
 * @param peerUrls its URLs for the other members
 * @param clientUrls its URLs for clients; empty when it never started
 * @param isLearner whether it has no vote; the v2 API does not report that
 */
public record Member(String id, String name, List<URI> peerUrls, List<URI> clientUrls, boolean isLearner) {

    public Member {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** A voting member. */
    public Member(String id, String name, List<URI> peerUrls, List<URI> clientUrls) {
        this(id, name, peerUrls, clientUrls, false);
    }

    /** Whether it was added but has not told its name yet. */
    public boolean isUnstarted() {
        return name.isEmpty();
    }
}
