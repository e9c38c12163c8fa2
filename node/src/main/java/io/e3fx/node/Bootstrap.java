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
 * The questions of a member at its first start. A member that founds a cluster makes sure that it has not done so before,
 * with a data directory that is gone; a member that joins learns its ID. Problems are reported in etcd's words.
 *
 * @param ask asks peers for their knowledge of the cluster, each for so long at most
 */
record Bootstrap(BiFunction<Collection<MemberUrl>, Duration, List<ClusterInfo>> ask) {
    /** How long a busy member may take, as in etcd; a member that does not run refuses at once. */
    private static final Duration MOST = Duration.ofSeconds(10);

    static Bootstrap overTheNetwork(PeerQuestions questions) {
        return new Bootstrap(questions::tell);
    }

    /**
     * The first start of a founder.
     *
     * @throws RemovedException when it was removed since
     * @throws IOException when it has started before, with another data directory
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
            // Flags do not tell the ID of a member that has moved or joined later.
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
     * The first start of a member that was added.
     *
     * @param name its name
     * @param initial all members by their names, as {@code --initial-cluster} has them
     * @param data of its directory
     * @throws IOException when no member answers, when it was not added, or has started before with another data directory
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

    /** Each member must be named, and none that is not one. */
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

    /** Names of the same host are the same place, as in etcd. */
    private static Set<String> places(List<MemberUrl> urls) {
        return urls.stream().map(Bootstrap::place).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String place(MemberUrl url) {
        try {
            return InetAddress.getByName(url.host()).getHostAddress() + ":" + url.port();
        } catch (UnknownHostException e) {
            return url.text(); // Nothing else is the same then.
        }
    }
}
