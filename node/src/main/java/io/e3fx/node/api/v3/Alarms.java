package io.e3fx.node.api.v3;

import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AlarmType;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The Alarm method of etcd's Maintenance service. */
final class Alarms {
    private final ServiceContext context;

    Alarms(ServiceContext context) {
        this.context = context;
    }

    /** Formats an alarm for the {@code Status} response, as etcd does: with a trailing space, and without ID 0. */
    static String text(Alarm alarm) {
        String member = alarm.member() == 0 ? "" : "memberID:" + Long.toUnsignedString(alarm.member()) + " ";
        return member + "alarm:" + alarm.kind() + " ";
    }

    Rpc<AlarmRequest, AlarmResponse> method() {
        return MaintenanceService.SERVICE.unary("Alarm", "alarm", AlarmRequest.getDefaultInstance(), this::handle);
    }

    static Optional<Alarm.Kind> kind(AlarmType type) {
        return switch (type) {
            case NOSPACE -> Optional.of(Alarm.Kind.NOSPACE);
            case CORRUPT -> Optional.of(Alarm.Kind.CORRUPT);
            case NONE, UNRECOGNIZED -> Optional.empty();
        };
    }

    private void handle(Call call, AlarmRequest request, Responder<AlarmResponse> responder) {
        Optional<Alarm.Kind> kind = kind(request.getAlarm());
        if (request.getAction() == AlarmRequest.AlarmAction.GET) {
            list(call, responder, alarm -> kind.orElse(alarm.kind()) == alarm.kind());
        } else {
            // As in etcd, check the permission before proposing. If it were checked at apply time, alarm entries that
            // are already in the log could be rejected when they are replayed.
            context.readAsClusterRoot(
                    call,
                    ServiceContext.Consistency.LINEARIZABLE,
                    responder,
                    _ -> change(call, request, kind, responder));
        }
    }

    private void change(
            Call call, AlarmRequest request, Optional<Alarm.Kind> kind, Responder<AlarmResponse> responder) {
        if (kind.isEmpty()) {
            // As in etcd, a request without an alarm type changes nothing and returns no alarms.
            list(call, responder, _ -> false);
            return;
        }
        long member = request.getMemberID();
        switch (request.getAction()) {
            case ACTIVATE -> propose(call, new V3Request.Arm(new Alarm(member, kind.get())), responder);
            case DEACTIVATE -> propose(call, new V3Request.Disarm(member, kind.get()), responder);
            case GET, UNRECOGNIZED -> list(call, responder, _ -> false);
        }
    }

    private void propose(Call call, V3Request<V3Response.Alarms> request, Responder<AlarmResponse> responder) {
        context.propose(call, request, responder, (changed, header) -> message(changed.alarms(), header));
    }

    /** As in etcd, the request goes through the Raft log. Health checks rely on that to see that proposals commit. */
    private void list(Call call, Responder<AlarmResponse> responder, Predicate<Alarm> isRequested) {
        Consumer<Applied> respond = applied -> responder.send(message(
                applied.state().v3().spaceQuota().alarms().stream()
                        .filter(isRequested)
                        .toList(),
                context.header(applied)));
        context.read(
                call,
                ServiceContext.Consistency.SERIALIZABLE,
                new RequiredPermission.AnyUser(),
                responder,
                _ -> context.whenReady(responder, context::commitBarrier, respond));
    }

    private static AlarmResponse message(Collection<Alarm> alarms, ResponseHeader header) {
        return AlarmResponse.newBuilder()
                .setHeader(header)
                .addAllAlarms(alarms.stream().map(Alarms::message).toList())
                .build();
    }

    private static AlarmMember message(Alarm alarm) {
        AlarmType type = switch (alarm.kind()) {
            case NOSPACE -> AlarmType.NOSPACE;
            case CORRUPT -> AlarmType.CORRUPT;
        };
        return AlarmMember.newBuilder()
                .setMemberID(alarm.member())
                .setAlarm(type)
                .build();
    }
}
