package io.e3fx.client.v3.rpc;

import com.google.protobuf.ByteString;
import io.e3fx.client.Reply;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Identifies a member without a login. etcd's alert rules count none of these rejections as failed. */
final class GuestIdentity {

    private GuestIdentity() {}

    /** Returns the cluster ID; empty if the server does not reveal it. */
    static Optional<String> read(V3Transport transport, Endpoint member)
            throws IOException, GrpcException, InterruptedException {
        try {
            return idIn(transport
                    .call(member, V3Method.MEMBERS, MemberListRequest.getDefaultInstance(), Optional.empty(), () -> {})
                    .getHeader());
        } catch (GrpcException rejection) {
            if (rejection.is(FailureCause.LEARNER)) {
                throw rejection;
            }
            return readFromWatch(transport, member);
        }
    }

    /** Since 3.4.42, 3.5.28 and 3.6.9, the member list needs a login. A rejected watch still has a header. */
    private static Optional<String> readFromWatch(V3Transport transport, Endpoint member)
            throws IOException, InterruptedException {
        try {
            return watchHeader(transport, member).flatMap(GuestIdentity::idIn);
        } catch (GrpcException _) {
            return Optional.empty();
        }
    }

    private static Optional<ResponseHeader> watchHeader(V3Transport transport, Endpoint member)
            throws IOException, GrpcException, InterruptedException {
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("_e3fx")))
                .build();
        try (var responses = transport.open(member, V3Method.WATCH, List.of(request), Optional.empty())) {
            return responses.next().map(WatchResponse::getHeader);
        }
    }

    /** Reads who responds, and whether it has a leader. A member with one does not reveal its own role. */
    static Reply<V3Calls.GuestStatus> status(V3Transport transport, Endpoint member)
            throws IOException, GrpcException, InterruptedException {
        ResponseHeader header =
                watchHeader(transport, member).orElseThrow(() -> new IOException("the response is empty"));
        boolean hasLeader = true;
        try {
            if (!transport.requireLeader(member)) {
                throw new IOException("the member has stopped responding");
            }
        } catch (GrpcException _) {
            hasLeader = false;
        }
        return new Reply<>(
                new V3Calls.GuestStatus(Long.toHexString(header.getMemberId()), hasLeader),
                OptionalLong.of(header.getRevision()),
                OptionalLong.empty(),
                OptionalLong.of(header.getRaftTerm()),
                idIn(header),
                member);
    }

    /** Cluster ID 0 means that the response has no header. */
    static Optional<String> idIn(ResponseHeader header) {
        return Optional.of(header.getClusterId()).filter(id -> id != 0).map(Long::toHexString);
    }
}
