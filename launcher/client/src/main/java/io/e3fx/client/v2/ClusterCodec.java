package io.e3fx.client.v2;

import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Reads and writes the bodies of {@code /v2/members}, {@code /v2/stats/self} and {@code /version}. */
public final class ClusterCodec {

    private ClusterCodec() {}

    public static List<Member> members(JsonObject json) {
        return json.list("members", JsonObject.class).stream()
                .map(ClusterCodec::member)
                .toList();
    }

    public static Member member(JsonObject json) {
        if (json.text("id").isEmpty()) {
            throw new IllegalArgumentException("a member has no ID");
        }
        return new Member(json.text("id"), json.text("name"), urls(json, "peerURLs"), urls(json, "clientURLs"));
    }

    private static List<URI> urls(JsonObject json, String name) {
        return json.list(name, String.class).stream().map(URI::create).toList();
    }

    static String peers(List<URI> peerUrls) {
        return JsonStyle.PLAIN.write(JsonObject.EMPTY.with("peerURLs", peerUrls));
    }

    static MemberStats stats(JsonObject json) {
        MemberStats.Role role = switch (json.get("state", String.class).orElse("StateFollower")) {
            case "StateLeader" -> MemberStats.Role.LEADER;
            case "StateFollower" -> MemberStats.Role.FOLLOWER;
            case "StateCandidate", "StatePreCandidate" -> MemberStats.Role.CANDIDATE;
            case String state -> throw new IllegalArgumentException("unknown state: " + state);
        };
        JsonObject leader = json.object("leaderInfo");
        // A member without a leader reports an empty leader ID or "0".
        Optional<String> leaderId = leader.get("leader", String.class).filter(id -> !id.isEmpty() && !id.equals("0"));
        return new MemberStats(json.text("id"), role, leaderId, Optional.empty());
    }

    static ServerVersion version(JsonObject json) {
        return new ServerVersion(json.text("etcdserver"), json.text("etcdcluster"));
    }
}
