package io.e3fx.node.api.v3;

import io.e3fx.messages.CampaignRequest;
import io.e3fx.messages.CampaignResponse;
import io.e3fx.messages.LeaderKey;
import io.e3fx.messages.LeaderRequest;
import io.e3fx.messages.LeaderResponse;
import io.e3fx.messages.ProclaimRequest;
import io.e3fx.messages.ProclaimResponse;
import io.e3fx.messages.ResignRequest;
import io.e3fx.messages.ResignResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** etcd's Election service. The first key in a {@link LockQueue} is the leader and holds the proclaimed value. */
final class ElectionService {
    private static final Service SERVICE = new Service("/v3electionpb.Election/", "election/");
    private static final CallStatus NO_LEADER_GIVEN = LockSteps.error("\"leader\" field must be provided");

    private final LockWait.Waiting waiting;

    ElectionService(LockWait.Waiting waiting) {
        this.waiting = waiting;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                Rpc.longRunningUnary(
                        SERVICE.prefix() + "Campaign",
                        List.of("election/campaign"),
                        CampaignRequest.getDefaultInstance(),
                        this::campaign),
                SERVICE.unary("Proclaim", "proclaim", ProclaimRequest.getDefaultInstance(), this::proclaim),
                SERVICE.unary("Leader", "leader", LeaderRequest.getDefaultInstance(), this::leader),
                Rpc.serverStreaming(
                        SERVICE.prefix() + "Observe",
                        List.of("election/observe"),
                        LeaderRequest.getDefaultInstance(),
                        (call, request) -> new ObserveStream(waiting, new LockQueue(request.getName()), call).begin()),
                SERVICE.unary("Resign", "resign", ResignRequest.getDefaultInstance(), this::resign));
    }

    private ResponseStream<CampaignResponse> campaign(Call call, CampaignRequest request) {
        return new LockWait<>(
                        waiting,
                        new LockQueue(request.getName()),
                        call,
                        (place, _) -> CampaignResponse.newBuilder()
                                .setHeader(place.joinHeader())
                                .setLeader(LeaderKey.newBuilder()
                                        .setName(request.getName())
                                        .setKey(KvMessages.message(place.key()))
                                        .setRev(place.createRevision())
                                        .setLease(place.lease()))
                                .build())
                .join(request.getLease(), request.getValue());
    }

    private void proclaim(Call call, ProclaimRequest message, Responder<ProclaimResponse> responder) {
        if (!message.hasLeader()) {
            responder.reject(NO_LEADER_GIVEN);
            return;
        }
        LeaderKey leader = message.getLeader();
        V3Request.Put put = new V3Request.Put(
                KvMessages.bytes(leader.getKey()), KvMessages.bytes(message.getValue()), leader.getLease(), Set.of());
        waiting.steps()
                .propose(
                        call,
                        LockQueue.ifStillExists(put.key(), leader.getRev(), put),
                        responder::reject,
                        (done, header) -> {
                            if (done.succeeded()) {
                                responder.send(ProclaimResponse.newBuilder()
                                        .setHeader(header)
                                        .build());
                            } else {
                                responder.reject(LockSteps.error("election: not leader"));
                            }
                        });
    }

    private void leader(Call call, LeaderRequest message, Responder<LeaderResponse> responder) {
        LockQueue queue = new LockQueue(message.getName());
        waiting.steps().read(call, queue, responder::reject, applied -> {
            V3Store store = applied.state().v3();
            Optional<KeyValue> first = queue.first(store);
            if (first.isEmpty()) {
                responder.reject(LockSteps.error("election: no leader"));
                return;
            }
            responder.send(LeaderResponse.newBuilder()
                    .setHeader(waiting.steps().context().header(applied, store.revision()))
                    .setKv(KvMessages.pair(first.get()))
                    .build());
        });
    }

    /**
     * Gives up leadership by deleting the leader key. It is not an error if the caller is not the leader (recorded case
     * election-resign-nothing).
     */
    private void resign(Call call, ResignRequest message, Responder<ResignResponse> responder) {
        if (!message.hasLeader()) {
            responder.reject(NO_LEADER_GIVEN);
            return;
        }
        io.e3fx.node.v3.ByteString key = KvMessages.bytes(message.getLeader().getKey());
        V3Request.DeleteRange deletion = new V3Request.DeleteRange(KeyRange.of(key), Set.of());
        waiting.steps()
                .propose(
                        call,
                        LockQueue.ifStillExists(key, message.getLeader().getRev(), deletion),
                        responder::reject,
                        (_, header) -> responder.send(
                                ResignResponse.newBuilder().setHeader(header).build()));
    }
}
