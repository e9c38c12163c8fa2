package io.e3fx.node.api.v3;

import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.BidiStream;
import io.e3fx.node.api.http.Call;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Responder;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Permission;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A client's stream of renewals: one request is answered after the other. */
final class KeepAlive
        implements BidiStream<LeaseKeepAliveRequest, LeaseKeepAliveResponse>, Responder<LeaseKeepAliveResponse> {
    private final ServiceContext context;
    private final LeaseTimes times;
    private final Call call;
    private volatile @Nullable Next<LeaseKeepAliveResponse> answer;
    private boolean isAsked;
    private boolean heardAll;

    KeepAlive(ServiceContext context, LeaseTimes times, Call call) {
        this.context = context;
        this.times = times;
        this.call = call;
    }

    @Override
    public boolean takesRequests() {
        return !isAsked;
    }

    @Override
    public void receive(LeaseKeepAliveRequest request) {
        isAsked = true;
        RequiredPermission required = new RequiredPermission.KeysOf(V3Permission.Type.WRITE, request.getID());
        ServiceContext.whenDone(
                this,
                context.refusal(call, required),
                refusal -> refusal.ifPresentOrElse(this::refuse, () -> renew(request)));
    }

    private void renew(LeaseKeepAliveRequest request) {
        // The state from before the renewal, as in etcd.
        Applied before = context.member().consensus().applied();
        ResponseHeader header = context.header(before, before.state().v3().revision());
        context.whenReady(
                this,
                () -> times.renew(request.getID()),
                ttl -> send(LeaseKeepAliveResponse.newBuilder()
                        .setHeader(header)
                        .setID(request.getID())
                        .setTTL(ttl.map(Duration::toSeconds).orElse(0L))
                        .build()));
    }

    @Override
    public void receivedAll() {
        heardAll = true;
    }

    @Override
    public void send(LeaseKeepAliveResponse message) {
        give(new Next.Answer<>(message));
    }

    @Override
    public void refuse(CallStatus status) {
        give(new Next.End<>(status));
    }

    private void give(Next<LeaseKeepAliveResponse> next) {
        answer = next;
        call.wakeUp();
    }

    @Override
    public Next<LeaseKeepAliveResponse> next() {
        Next<LeaseKeepAliveResponse> ready = answer;
        if (ready != null) {
            answer = null;
            isAsked = false;
            return ready;
        }
        return heardAll ? new Next.End<>(CallStatus.OK) : new Next.Nothing<>();
    }
}
