package io.e3fx.node.api.v3;

import io.e3fx.messages.MemberAddRequest;
import io.e3fx.messages.MemberAddResponse;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.MemberPromoteRequest;
import io.e3fx.messages.MemberPromoteResponse;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.MemberRemoveResponse;
import io.e3fx.messages.MemberUpdateRequest;
import io.e3fx.messages.MemberUpdateResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.MembershipChanges;
import io.e3fx.node.v3.RequiredPermission;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * etcd's Cluster service, which manages membership. An added member does not vote or count toward the quorum until it
 * has caught up.
 */
final class ClusterService {
    private static final Service SERVICE = new Service("/etcdserverpb.Cluster/", "cluster/member/");
    private static final CallStatus BAD_URLS =
            new CallStatus(StatusCode.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid");
    private static final CallStatus NOT_FOUND = new CallStatus(StatusCode.NOT_FOUND, "etcdserver: member not found");

    private final ServiceContext context;
    private final MembershipChanges changes;
    private final int maxLearners;

    ClusterService(ServiceContext context, MembershipChanges changes, int maxLearners) {
        this.context = context;
        this.changes = changes;
        this.maxLearners = maxLearners;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                SERVICE.unary("MemberAdd", "add", MemberAddRequest.getDefaultInstance(), this::add),
                SERVICE.unary("MemberRemove", "remove", MemberRemoveRequest.getDefaultInstance(), this::remove),
                SERVICE.unary("MemberUpdate", "update", MemberUpdateRequest.getDefaultInstance(), this::update),
                SERVICE.unary("MemberList", "list", MemberListRequest.getDefaultInstance(), this::list),
                SERVICE.unary("MemberPromote", "promote", MemberPromoteRequest.getDefaultInstance(), this::promote));
    }

    private void list(Call call, MemberListRequest request, Responder<MemberListResponse> responder) {
        context.read(
                call,
                request.getLinearizable()
                        ? ServiceContext.Consistency.LINEARIZABLE
                        : ServiceContext.Consistency.SERIALIZABLE,
                new RequiredPermission.AnyUser(),
                responder,
                applied -> responder.send(MemberListResponse.newBuilder()
                        .setHeader(header(applied))
                        .addAllMembers(members(applied, call))
                        .build()));
    }

    private void add(Call call, MemberAddRequest request, Responder<MemberAddResponse> responder) {
        Optional<List<MemberUrl>> peerUrls = urls(request.getPeerURLsList());
        if (peerUrls.isEmpty()) {
            responder.reject(BAD_URLS);
            return;
        }
        Instant now = context.member().clock().instant();
        MemberId id = MemberId.added(peerUrls.get(), now);
        change(
                call,
                request.getIsLearner()
                        ? new Command.AddLearner(id, peerUrls.get(), maxLearners, now)
                        : new Command.AddMember(id, peerUrls.get(), now),
                responder,
                applied -> MemberAddResponse.newBuilder()
                        .setHeader(header(applied))
                        .setMember(message(ClusterMember.unstarted(id, "", peerUrls.get()), call).toBuilder()
                                .setIsLearner(request.getIsLearner()))
                        .addAllMembers(members(applied, call))
                        .build());
    }

    private void remove(Call call, MemberRemoveRequest request, Responder<MemberRemoveResponse> responder) {
        change(
                call,
                new Command.RemoveMember(
                        new MemberId(request.getID()), context.member().clock().instant()),
                responder,
                applied -> MemberRemoveResponse.newBuilder()
                        .setHeader(header(applied))
                        .addAllMembers(members(applied, call))
                        .build());
    }

    private void update(Call call, MemberUpdateRequest request, Responder<MemberUpdateResponse> responder) {
        Optional<List<MemberUrl>> peerUrls = urls(request.getPeerURLsList());
        if (peerUrls.isEmpty()) {
            responder.reject(BAD_URLS);
            return;
        }
        change(
                call,
                new Command.MoveMember(
                        new MemberId(request.getID()),
                        peerUrls.get(),
                        context.member().clock().instant()),
                responder,
                applied -> MemberUpdateResponse.newBuilder()
                        .setHeader(header(applied))
                        .addAllMembers(members(applied, call))
                        .build());
    }

    private void promote(Call call, MemberPromoteRequest request, Responder<MemberPromoteResponse> responder) {
        change(
                call,
                new Command.PromoteMember(
                        new MemberId(request.getID()), context.member().clock().instant()),
                responder,
                applied -> MemberPromoteResponse.newBuilder()
                        .setHeader(header(applied))
                        .addAllMembers(members(applied, call))
                        .build());
    }

    private <M> void change(
            Call call, Command.MemberChange change, Responder<M> responder, Function<Applied, M> response) {
        context.readAsClusterRoot(
                call,
                ServiceContext.Consistency.LINEARIZABLE,
                responder,
                _ -> ServiceContext.whenDone(
                        responder,
                        changes.request(change),
                        rejection -> rejection.ifPresentOrElse(
                                problem -> responder.reject(status(problem)),
                                () -> responder.send(response.apply(applied())))));
    }

    private Applied applied() {
        return context.member().consensus().applied();
    }

    private static CallStatus status(Membership.Problem problem) {
        return switch (problem) {
            case ID_NOT_FOUND, ID_REMOVED -> NOT_FOUND;
            case ID_EXISTS -> rejected("member ID already exist");
            case PEER_URL_EXISTS -> rejected("Peer URLs already exists");
            case TOO_MANY_LEARNERS -> rejected("too many learner members in cluster");
            case NOT_LEARNER -> rejected("can only promote a learner member");
            case NO_LEARNER_IN_SYNC -> rejected("can only promote a learner member which is in sync with leader");
            case LAST_MEMBER, OTHER_DATA -> rejected("re-configuration failed due to not enough started members");
        };
    }

    private static CallStatus rejected(String reason) {
        return new CallStatus(StatusCode.FAILED_PRECONDITION, "etcdserver: " + reason);
    }

    /** Parses member URLs. Returns empty if there are none or any is invalid. */
    private static Optional<List<MemberUrl>> urls(List<String> texts) {
        boolean areValid = !texts.isEmpty()
                && texts.stream().allMatch(text -> MemberUrl.problem(text).isEmpty());
        return areValid ? Optional.of(texts.stream().map(MemberUrl::new).toList()) : Optional.empty();
    }

    /** Creates a header without a revision, as etcd does. */
    private ResponseHeader header(Applied applied) {
        return context.header(applied, 0);
    }

    private static List<io.e3fx.messages.Member> members(Applied applied, Call call) {
        return applied.state().membership().members().stream()
                .map(member -> message(member, call))
                .toList();
    }

    private static io.e3fx.messages.Member message(ClusterMember member, Call call) {
        return io.e3fx.messages.Member.newBuilder()
                .setID(member.id().value())
                .setName(member.name())
                .setIsLearner(member.isLearner())
                .addAllPeerURLs(texts(member.peerUrls()))
                .addAllClientURLs(texts(member.clientUrlsAt(call.sharedHost())))
                .build();
    }

    private static List<String> texts(List<MemberUrl> urls) {
        return urls.stream().map(MemberUrl::text).toList();
    }
}
