package io.e3fx.client.cluster;

import java.net.URI;
import java.util.List;

/**
 * An entry of the cluster's member list. Immutable.
 *
 * @param id hexadecimal, without leading zeros
 * @param name empty if the member has never started
 * @param clientUrls empty if the member has never started
 * @param isLearner always false in the v2 API, which does not report learners
 */
public record Member(String id, String name, List<URI> peerUrls, List<URI> clientUrls, boolean isLearner) {

    public Member {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** Creates a voting member. */
    public Member(String id, String name, List<URI> peerUrls, List<URI> clientUrls) {
        this(id, name, peerUrls, clientUrls, false);
    }

    /** Whether the member was added but has not published its name yet. */
    public boolean isUnstarted() {
        return name.isEmpty();
    }
}
