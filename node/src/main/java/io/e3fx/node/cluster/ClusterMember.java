package io.e3fx.node.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster member. Immutable.
 *
 * @param id never changes, even if the URLs do
 * @param name for a member added to a running cluster, empty until its first start
 * @param peerUrls sorted; at least one
 * @param clientUrls sorted; empty until the member publishes them
 * @param dataId the ID of the member's data directory; empty until the cluster has registered it
 * @param capacityBytes the member's memory capacity for keys; 0 until published
 */
public record ClusterMember(
        MemberId id,
        String name,
        List<MemberUrl> peerUrls,
        List<MemberUrl> clientUrls,
        Optional<DataId> dataId,
        long capacityBytes,
        Suffrage suffrage) {

    /** Whether a member votes. */
    public enum Suffrage {
        /** A member that votes once it has caught up. */
        VOTER,
        /** A member that receives the log but does not count toward the quorum until it is promoted. */
        LEARNER
    }

    /**
     * Stores sorted copies of both lists.
     *
     * @throws IllegalArgumentException if there is no peer URL or the capacity is negative
     */
    public ClusterMember {
        if (peerUrls.isEmpty()) {
            throw new IllegalArgumentException("no valid URLs given");
        }
        if (capacityBytes < 0) {
            throw new IllegalArgumentException("invalid capacity: " + capacityBytes);
        }
        peerUrls = peerUrls.stream().sorted().toList();
        clientUrls = clientUrls.stream().sorted().toList();
    }

    /**
     * Creates a member that has not started yet and so has no client URLs.
     *
     * @param name empty, except for an initial member
     * @throws IllegalArgumentException if there is no peer URL
     */
    public static ClusterMember unstarted(MemberId id, String name, List<MemberUrl> peerUrls) {
        return new ClusterMember(id, name, peerUrls, List.of(), Optional.empty(), 0, Suffrage.VOTER);
    }

    /**
     * Returns the client URLs to list for a client.
     *
     * @param sharedHost the host at which that client reaches a shared local cluster; it replaces 127.0.0.1
     */
    public List<MemberUrl> clientUrlsAt(Optional<String> sharedHost) {
        return clientUrls.stream()
                .map(url -> sharedHost.map(url::reachedAt).orElse(url))
                .toList();
    }

    /** {@return whether the member has started, which, as in etcd, means that it has a name} */
    public boolean isStarted() {
        return !name.isEmpty();
    }

    /** {@return whether the member has published its attributes} An initial member has a name even before that. */
    public boolean hasPublished() {
        return isStarted() && (dataId.isPresent() || !clientUrls.isEmpty());
    }

    public boolean isLearner() {
        return suffrage == Suffrage.LEARNER;
    }

    public ClusterMember withSuffrage(Suffrage next) {
        return new ClusterMember(id, name, peerUrls, clientUrls, dataId, capacityBytes, next);
    }

    ClusterMember withAttributes(String newName, List<MemberUrl> newClientUrls) {
        return new ClusterMember(id, newName, peerUrls, newClientUrls, dataId, capacityBytes, suffrage);
    }

    ClusterMember withPeerUrls(List<MemberUrl> newPeerUrls) {
        return new ClusterMember(id, name, newPeerUrls, clientUrls, dataId, capacityBytes, suffrage);
    }

    ClusterMember withDataId(DataId newDataId) {
        return new ClusterMember(id, name, peerUrls, clientUrls, Optional.of(newDataId), capacityBytes, suffrage);
    }

    ClusterMember withCapacity(long newCapacityBytes) {
        return new ClusterMember(id, name, peerUrls, clientUrls, dataId, newCapacityBytes, suffrage);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof ClusterMember member
                        && member.id.equals(id)
                        && member.name.equals(name)
                        && member.peerUrls.equals(peerUrls)
                        && member.clientUrls.equals(clientUrls)
                        && member.dataId.equals(dataId)
                        && member.capacityBytes == capacityBytes
                        && member.suffrage == suffrage);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, name, peerUrls, clientUrls, dataId, capacityBytes, suffrage);
    }
}
