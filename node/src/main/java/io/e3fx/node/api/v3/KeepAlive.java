package io.e3fx.node.api.v3;

import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Permission;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A client's stream of lease renewals. Renewals that arrive together share one leadership check, and their responses
 * share one socket write. Responses are sent in request order.
 */
final class KeepAlive implements BidiStream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> {
    /** The maximum number of pending renewals. At this limit, HTTP/2 flow control holds back further requests. */
    static final int MAX_PENDING = 256;

    private final ServiceContext context;
    private final LeaseTimes times;
    private final Call call;
    private final Deque<Renewal> pending = new ArrayDeque<>();
    private boolean isHalfClosed;

    KeepAlive(ServiceContext context, LeaseTimes times, Call call) {
        this.context = context;
        this.times = times;
        this.call = call;
    }

    @Override
    public boolean acceptsRequests() {
        return pending.size() < MAX_PENDING;
    }

    @Override
    public void receive(LeaseKeepAliveRequest request) {
        Renewal renewal = new Renewal();
        pending.add(renewal);
        RequiredPermission required = new RequiredPermission.LeaseKeys(V3Permission.Type.WRITE, request.getID());
        ServiceContext.whenDone(
                renewal,
                context.rejection(call, required),
                rejection -> rejection.ifPresentOrElse(renewal::reject, () -> renew(request, renewal)));
    }

    private void renew(LeaseKeepAliveRequest request, Renewal renewal) {
        // As in etcd, the response header reflects the state before the renewal.
        Applied before = context.member().consensus().applied();
        ResponseHeader header = context.header(before, before.state().v3().revision());
        context.whenReady(
                renewal,
                () -> times.renew(request.getID()),
                ttl -> renewal.send(LeaseKeepAliveResponse.newBuilder()
                        .setHeader(header)
                        .setID(request.getID())
                        .setTTL(ttl.map(Duration::toSeconds).orElse(0L))
                        .build()));
    }

    @Override
    public void onHalfClose() {
        isHalfClosed = true;
    }

    @Override
    public Next<LeaseKeepAliveResponse> next() {
        Renewal oldest = pending.peek();
        if (oldest == null) {
            return isHalfClosed ? new Next.End<>(CallStatus.OK) : new Next.Nothing<>();
        }
        Next<LeaseKeepAliveResponse> result = oldest.result;
        if (!(result instanceof Next.Nothing)) {
            pending.remove();
        }
        return result;
    }

    private final class Renewal implements Responder<LeaseKeepAliveResponse> {
        private volatile Next<LeaseKeepAliveResponse> result = new Next.Nothing<>();

        @Override
        public void send(LeaseKeepAliveResponse message) {
            result = new Next.Response<>(message);
            call.wakeUp();
        }

        @Override
        public void reject(CallStatus status) {
            result = new Next.End<>(status);
            call.wakeUp();
        }
    }
}
