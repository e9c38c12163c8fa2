package io.e3fx.app.console;

import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.v2.ClusterCodec;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.launcher.cli.etcdctl.v2.Ctl;
import java.io.IOException;
import java.util.stream.Collectors;

/** etcdctl's {@code member list} in a tab that shows v2 keys. It is the only etcdctl command there, because it reads no keys. */
final class V2MemberList {

    static final String NAME = "member list";
    static final ApiRequest REQUEST = ApiRequest.of(Request.get("/v2/members"));

    private V2MemberList() {}

    /** Returns what etcdctl prints for the response to {@link #REQUEST}, or else its body. Blocks to read the leader. */
    static String output(RawReply members, RequestSender sender) throws EtcdException, InterruptedException {
        if (!members.isSuccess()) {
            return members.body();
        }
        RawReply leader = sender.send(ApiRequest.of(Request.get("/v2/members/leader")));
        if (!leader.isSuccess()) {
            return members.body();
        }
        try {
            String leaderId =
                    ClusterCodec.member(JsonObject.parse(leader.body())).id();
            return ClusterCodec.members(JsonObject.parse(members.body())).stream()
                    .map(member -> Ctl.memberLine(member, member.id().equals(leaderId)) + "\n")
                    .collect(Collectors.joining());
        } catch (IOException | IllegalArgumentException _) {
            return members.body();
        }
    }
}
