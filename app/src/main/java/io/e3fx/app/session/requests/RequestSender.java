package io.e3fx.app.session.requests;

import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseRevokeResponse;
import io.e3fx.messages.MessageJson;
import java.util.List;
import java.util.Optional;

/**
 * Sends the requests that the user wrote by hand: the Kubernetes guard checks them, {@link CommandCalls} limits them,
 * and the journal records what they change in the tab's keyspace. Sending blocks the caller. Thread-safe.
 *
 * <p>A v3 request is sent as it was decoded. Its changes are read from the previous revision, because that read can be
 * paged and {@code prev_kv} cannot.
 *
 * @param calls present if the tab shows v3 keys
 */
public record RequestSender(RawRequests http, Optional<CommandCalls> calls, KubernetesGuard guard, JournaledKeys keys) {

    private static final int OK = 200;

    /** Returns a sender whose writes form one journal entry. */
    public RequestSender asOneEntry() {
        return new RequestSender(http, calls, guard, keys.asOneEntry(new TaskLabel(TaskLabel.Activity.REQUEST, "")));
    }

    /** Whether a sender from {@link #asOneEntry} has recorded a change that can be undone. */
    public boolean isUndoable() {
        return keys.isUndoable(keys.entryNumber());
    }

    /** Whether the request writes keys of the tab's keyspace, which are the only ones that its journal can restore. */
    public boolean isJournaled(ApiRequest request) {
        return calls.isPresent()
                ? request instanceof ApiRequest.V3(GatewayCall call)
                        && !GatewayCall.writes(call.message()).isEmpty()
                : request instanceof ApiRequest.V2Write;
    }

    /**
     * Sends a request. A v3 tab sends a v3 call over gRPC, because the gateway may be disabled and cannot authenticate
     * users by client certificate. Of a stream, only the first response is returned.
     */
    public RawReply send(ApiRequest request) throws EtcdException, InterruptedException {
        if (calls.isPresent() && request instanceof ApiRequest.V3(GatewayCall call)) {
            Reply<? extends Message> reply = send(call.method(), call.message());
            return new RawReply(reply.endpoint(), OK, MessageJson.text(reply.value()));
        }
        guard.check(request);
        return request instanceof ApiRequest.V2Write write && isJournaled(write)
                ? keys.run(write, () -> http.run(write.raw()))
                : http.run(request.raw());
    }

    /** Sends a call over gRPC. The tab must show v3 keys. */
    public <A extends Message> Reply<A> send(V3Method<A> method, Message request)
            throws EtcdException, InterruptedException {
        GatewayCall call = new GatewayCall(method, request);
        guard.check(new ApiRequest.V3(call));
        List<Key> attached = request instanceof LeaseRevokeRequest revoke ? attachedKeys(revoke) : List.of();
        Reply<A> reply =
                keys.run(call, () -> calls.orElseThrow().send(call.isRead() ? method.asRead() : method, request));
        if (reply.value() instanceof LeaseRevokeResponse revoked) {
            keys.deletedWithLease(attached, revoked.getHeader().getRevision());
        }
        return reply;
    }

    /** The response to a revoke does not name its keys. They are only for the log, so a failure does not stop it. */
    private List<Key> attachedKeys(LeaseRevokeRequest revoke) throws InterruptedException {
        try {
            return calls.orElseThrow().attachedKeys(revoke.getID());
        } catch (EtcdException _) {
            return List.of();
        }
    }
}
