package io.e3fx.node;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.raft.PeerQuestions;
import io.e3fx.node.storage.DataFolder;
import io.e3fx.node.storage.Identity;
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
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Queries the peers on a member's first start. An initial member verifies that it has not already bootstrapped with a
 * data directory that was since lost; a joining member learns its ID. Error messages match etcd's.
 *
 * @param ask fetches the cluster info from the given peers, with a timeout per peer
 */
record Bootstrap(BiFunction<Collection<MemberUrl>, Duration, List<ClusterInfo>> ask) {
    /** The timeout for a busy peer, as in etcd. Connecting to a stopped peer fails immediately. */
    private static final Duration MOST = Duration.ofSeconds(10);

    static Bootstrap overTheNetwork(PeerQuestions questions) {
        return new Bootstrap(questions::tell);
    }

    /**
     * Bootstraps an initial member.
     *
     * @throws RemovedException if the member has been removed
     * @throws IOException if the member has already started with another data directory
     */
    DataFolder.BootstrapResult found(Identity identity) throws IOException {
        MemberId id = identity.memberId();
        Membership founding = identity.founding();
        List<MemberUrl> others = founding.members().stream()
                .filter(member -> !member.id().equals(id))
                .flatMap(member -> member.peerUrls().stream())
                .toList();
        Set<String> here =
                places(founding.member(id).map(ClusterMember::peerUrls).orElse(List.of()));
        for (ClusterInfo told : ask.apply(others, MOST)) {
            if (told.membership().clusterId().equals(founding.clusterId())) {
                checkIsNew(told, id);
            }
            // The ID of a member that changed its URLs or joined later cannot be derived from the flags.
            for (ClusterMember member : told.membership().members()) {
                if (places(member.peerUrls()).equals(here)) {
                    checkIsNew(told, member.id());
                }
            }
        }
        return new DataFolder.BootstrapResult(identity, Optional.empty());
    }

    private static void checkIsNew(ClusterInfo told, MemberId id) throws IOException {
        if (told.membership().removed().contains(id)) {
            throw new RemovedException();
        }
        if (told.membership().member(id).flatMap(ClusterMember::data).isPresent()
                || told.met().containsKey(id)) {
            throw new IOException(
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
        ClusterInfo newest = ask.apply(others, MOST).stream()
                .max(Comparator.comparingLong(ClusterInfo::raftIndex))
                .orElseThrow(
                        () -> new IOException("cannot fetch cluster info from peer urls: could not retrieve cluster"
                                + " information from the given URLs"));
        MemberId id = matched(newest.membership(), name, initial);
        checkIsNew(newest, id);
        Identity identity = new Identity(name, newest.founders(), Optional.of(id), data, 0);
        return new DataFolder.BootstrapResult(identity, Optional.of(ClusterInfoCodec.encode(newest)));
    }

    /** Returns this member's ID, after checking that {@code initial} lists exactly the cluster's members. */
    private static MemberId matched(Membership membership, String name, SortedMap<String, List<MemberUrl>> initial)
            throws IOException {
        if (membership.members().size() != initial.size()) {
            throw invalid(membership, "member count is unequal");
        }
        Optional<MemberId> self = Optional.empty();
        for (ClusterMember member : membership.members()) {
            Set<String> places = places(member.peerUrls());
            Optional<String> named = initial.entrySet().stream()
                    .filter(entry -> places(entry.getValue()).equals(places))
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

    private static IOException invalid(Membership membership, String why) {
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
                .formatted(membership.clusterId(), members, why));
    }

    private static String texts(List<MemberUrl> urls) {
        return urls.stream().map(MemberUrl::text).collect(Collectors.joining(" ", "[", "]"));
    }

    /** Resolves URLs to addresses, so that aliases of a host compare equal, as in etcd. */
    private static Set<String> places(List<MemberUrl> urls) {
        return urls.stream().map(Bootstrap::place).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String place(MemberUrl url) {
        try {
            return InetAddress.getByName(url.host()).getHostAddress() + ":" + url.port();
        } catch (UnknownHostException e) {
            return url.text(); // An unresolvable URL matches only itself.
        }
    }
}
