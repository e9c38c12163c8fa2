package io.e3fx.node;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.raft.StartupRequests;
import io.e3fx.node.storage.DataFolder;
import io.e3fx.node.storage.Identity;
import io.e3fx.node.storage.UnusableDataException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Queries the peers when a member starts with an empty data directory. The member may be new or may have lost its data,
 * so it is rejected if the peers know that it has run before. A member that joins an existing cluster also learns its
 * ID. Error messages begin like etcd's.
 *
 * @param fetch fetches the cluster info from the given peers
 * @param fetchWithRetries does the same, but retries while the peers are too slow to respond
 */
record Bootstrap(
        Function<Collection<MemberUrl>, List<ClusterInfo>> fetch,
        Function<Collection<MemberUrl>, List<ClusterInfo>> fetchWithRetries) {
    /**
     * How long to wait for a peer's response, as in etcd. A stopped peer causes no wait, because connecting to it fails
     * immediately.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** How long a joining member retries. The launcher waits equally long for an added member to start. */
    private static final Duration JOIN_DEADLINE = Duration.ofSeconds(90);

    static Bootstrap overTheNetwork(StartupRequests requests) {
        return new Bootstrap(
                peers -> requests.fetchClusterInfo(peers, TIMEOUT),
                peers -> requests.awaitClusterInfo(peers, TIMEOUT, JOIN_DEADLINE));
    }

    /**
     * Checks with the peers that an initial member is starting for the first time.
     *
     * @throws RemovedException if the member has been removed
     * @throws IOException if the member has already started with another data directory, or a peer was restored from
     *     other data
     */
    DataFolder.BootstrapResult bootstrapNew(Identity identity, MovedPeers moved) throws IOException {
        MemberId id = identity.memberId();
        Membership initialMembership = moved.applyTo(identity.initialMembership());
        List<MemberUrl> others = initialMembership.members().stream()
                .filter(member -> !member.id().equals(id))
                .flatMap(member -> member.peerUrls().stream())
                .toList();
        Set<String> ownAddresses = addresses(
                initialMembership.member(id).map(ClusterMember::peerUrls).orElse(List.of()));
        for (ClusterInfo info : fetch.apply(others)) {
            if (info.membership().clusterId().equals(initialMembership.clusterId())) {
                checkSameOrigin(info, identity);
                checkIsNew(info, id);
            } else if (!info.initialMembers().hasToken(identity.initialMembers().token())) {
                // A new token starts another cluster, which may replace the old one at the same URLs, member by member.
                continue;
            }
            // Also look for this member by peer URL. The ID derived from the flags is wrong if the member joined after
            // the bootstrap or has changed its peer URLs.
            for (ClusterMember member : moved.applyTo(info.membership()).members()) {
                if (addresses(member.peerUrls()).equals(ownAddresses)) {
                    checkIsNew(info, member.id());
                }
            }
        }
        return new DataFolder.BootstrapResult(identity, Optional.empty());
    }

    private static void checkSameOrigin(ClusterInfo peer, Identity identity) throws IOException {
        if (!peer.initialMembers()
                .peerClusterId()
                .equals(identity.initialMembers().peerClusterId())) {
            throw new UnusableDataException("member " + identity.memberId()
                    + " and a running peer were not restored from the same snapshot: stop all members and restore each"
                    + " from one file, or remove this member and add it again with an empty data directory");
        }
    }

    private static void checkIsNew(ClusterInfo info, MemberId id) throws IOException {
        if (info.membership().removed().contains(id)) {
            throw new RemovedException();
        }
        if (info.membership().member(id).flatMap(ClusterMember::dataId).isPresent()
                || info.seenDataIds().containsKey(id)) {
            throw new UnusableDataException(
                    "member " + id + " has already been bootstrapped: its votes are recorded in another data directory,"
                            + " and it must not rejoin without them. Remove the member and add it again");
        }
    }

    /**
     * Bootstraps a member that was added to an existing cluster.
     *
     * @param initial the peer URLs by member name, from {@code --initial-cluster}
     * @throws IOException if no peer responds, or this member was not added or has already started with another data
     *     directory
     */
    DataFolder.BootstrapResult join(String name, SortedMap<String, List<MemberUrl>> initial, DataId data)
            throws IOException {
        List<MemberUrl> others = initial.entrySet().stream()
                .filter(member -> !member.getKey().equals(name))
                .flatMap(member -> member.getValue().stream())
                .toList();
        ClusterInfo newest = fetchWithRetries.apply(others).stream()
                .max(Comparator.comparingLong(ClusterInfo::raftIndex))
                .orElseThrow(
                        () -> new IOException("cannot fetch cluster info from peer urls: could not retrieve cluster"
                                + " information from the given URLs"));
        MemberId id = matchMemberId(newest.membership(), name, initial);
        checkIsNew(newest, id);
        Identity identity = new Identity(name, newest.initialMembers(), Optional.of(id), data, 0);
        return new DataFolder.BootstrapResult(identity, Optional.of(ClusterInfoCodec.encode(newest)));
    }

    /**
     * Returns this member's ID. First checks that {@code initial}, the value of {@code --initial-cluster}, lists
     * exactly the cluster's members.
     */
    private static MemberId matchMemberId(
            Membership membership, String name, SortedMap<String, List<MemberUrl>> initial) throws IOException {
        if (membership.members().size() != initial.size()) {
            throw invalid(membership, "member count is unequal");
        }
        Optional<MemberId> self = Optional.empty();
        for (ClusterMember member : membership.members()) {
            Set<String> addresses = addresses(member.peerUrls());
            Optional<String> named = initial.entrySet().stream()
                    .filter(entry -> addresses(entry.getValue()).equals(addresses))
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (named.isEmpty()) {
                throw invalid(
                        membership,
                        "PeerURLs: no match found for existing member ("
                                + member.id()
                                + ", "
                                + texts(member.peerUrls())
                                + ")");
            }
            if (named.get().equals(name)) {
                self = Optional.of(member.id());
            }
        }
        return self.orElseThrow(() -> invalid(membership, "no member has the URLs of " + name));
    }

    private static IOException invalid(Membership membership, String reason) {
        String members = membership.members().stream()
                .map(member -> "&{ID:%s RaftAttributes:{PeerURLs:%s IsLearner:%s} Attributes:{Name:%s ClientURLs:%s}}"
                        .formatted(
                                member.id(),
                                texts(member.peerUrls()),
                                member.isLearner(),
                                member.name(),
                                texts(member.clientUrls())))
                .collect(Collectors.joining(" "));
        return new IOException("error validating peerURLs {ClusterID:%s Members:[%s] RemovedMemberIDs:[]}: %s"
                .formatted(membership.clusterId(), members, reason));
    }

    private static String texts(List<MemberUrl> urls) {
        return urls.stream().map(MemberUrl::text).collect(Collectors.joining(" ", "[", "]"));
    }

    /** Resolves URLs to addresses, so that aliases of a host compare equal, as in etcd. */
    private static Set<String> addresses(List<MemberUrl> urls) {
        return urls.stream().map(Bootstrap::address).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String address(MemberUrl url) {
        try {
            return InetAddress.getByName(url.host()).getHostAddress() + ":" + url.port();
        } catch (UnknownHostException e) {
            return url.text(); // An unresolvable URL matches only itself.
        }
    }
}
