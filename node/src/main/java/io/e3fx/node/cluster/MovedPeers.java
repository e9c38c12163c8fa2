package io.e3fx.node.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;

/**
 * The peer URLs to which members have moved while the cluster was stopped. Members connect to these URLs, elect a
 * leader, and then register them through the log. A wrong URL cannot affect a quorum, because a member rejects messages
 * that are addressed to another ID. Immutable.
 */
public record MovedPeers(Map<MemberId, MemberUrl> urls) {

    public static final MovedPeers NONE = new MovedPeers(Map.of());

    public MovedPeers {
        urls = Map.copyOf(urls);
    }

    /** Resolves each key, which is the name of an initial member or a member ID. Skips any other key. */
    public static MovedPeers of(Map<String, MemberUrl> configured, InitialMembers initial) {
        Map<MemberId, MemberUrl> urls = new HashMap<>();
        configured.forEach((key, url) -> {
            if (initial.peerUrlsByName().containsKey(key)) {
                urls.put(initial.id(key), url);
            } else {
                MemberId.parse(key).ifPresent(id -> urls.put(id, url));
            }
        });
        return new MovedPeers(urls);
    }

    /** Returns the membership with the URLs at which its members are now. */
    public Membership applyTo(Membership registered) {
        PSortedMap<MemberId, ClusterMember> members = registered.byId();
        for (ClusterMember member : registered.members()) {
            MemberUrl url = urls.get(member.id());
            if (url != null) {
                members = members.plus(member.id(), member.withPeerUrls(List.of(url)));
            }
        }
        return new Membership(registered.clusterId(), members, registered.removed());
    }

    /** Returns the next member to update, with the URL to register; empty if no update is left. */
    public Optional<ClusterMember> nextUpdate(Membership registered) {
        List<ClusterMember> outdated = applyTo(registered).members().stream()
                .filter(member -> !registered.byId().containsValue(member))
                .toList();
        return firstAccepted(outdated, registered)
                .or(() ->
                        firstAccepted(outdated.stream().map(MovedPeers::atAlias).toList(), registered));
    }

    /** Two members cannot register the same URL. If they swap ports, one first takes another name for its new address. */
    private static ClusterMember atAlias(ClusterMember member) {
        String url = member.peerUrls().getFirst().text();
        return member.withPeerUrls(List.of(new MemberUrl(url.replace("//127.0.0.1:", "//localhost:"))));
    }

    private static Optional<ClusterMember> firstAccepted(List<ClusterMember> updates, Membership registered) {
        for (ClusterMember update : updates) {
            Membership.Change change = registered.updatePeerUrls(update.id(), update.peerUrls());
            if (change instanceof Membership.Change.Done(Membership next) && !next.equals(registered)) {
                return Optional.of(update);
            }
        }
        return Optional.empty();
    }
}
