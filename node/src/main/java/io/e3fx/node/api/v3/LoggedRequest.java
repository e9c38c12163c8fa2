package io.e3fx.node.api.v3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.Fields;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A request in etcd's WAL, in the terms of our stores. The log also holds the requests that failed. Immutable. */
public sealed interface LoggedRequest {

    record Store(V3Request<?> request, Caller caller) implements LoggedRequest {}

    /** An auth change. It is built on demand, because a password in the log of etcd 3.4 must be hashed. */
    record Auth(Supplier<V3AuthChange> change, Caller caller) implements LoggedRequest {}

    record AlarmChange(Alarm alarm, boolean isActive) implements LoggedRequest {}

    /** The remaining TTLs of leases, in seconds, by ID. */
    record Checkpoints(Map<Long, Long> remaining) implements LoggedRequest {}

    enum Other implements LoggedRequest {
        /** It changes no key, lease, account or alarm. */
        NO_EFFECT,
        /** A member has started, and publishes its attributes through the v2 store, as it does before etcd 3.6. */
        MEMBER_START,
        V2_WRITE,
        UNKNOWN
    }

    static LoggedRequest of(WalRun.Entry entry) {
        return entry.isRequest() ? decode(entry.data()) : Other.NO_EFFECT;
    }

    /** Decodes the data of a normal entry: an {@code InternalRaftRequest}, whose field numbers are used here. */
    private static LoggedRequest decode(ByteString data) {
        try {
            Fields request = Fields.parse(data);
            if (request.has(2)) {
                // A v2 request, which is wrapped unless it has a path of its own. Clients' keys are below /1.
                Fields v2 = request.has(3) ? request : Fields.parse(request.bytes(2));
                if (text(v2, 3).startsWith("/0/members/")) {
                    return Other.MEMBER_START;
                }
                boolean isWrite = !v2.bytes(2).toStringUtf8().endsWith("GET")
                        && v2.bytes(3).toStringUtf8().startsWith("/1");
                return isWrite ? Other.V2_WRITE : Other.NO_EFFECT;
            }
            Fields header = Fields.parse(request.bytes(100));
            Caller caller = header.bytes(2).isEmpty()
                    ? new Caller.Anonymous()
                    : new Caller.User(text(header, 2), header.number(3));
            for (Fields.Field field : request.all()) {
                if (field.id() != 1 && field.id() != 100) {
                    return decode(field.id(), field.bytes(), caller);
                }
            }
            return Other.NO_EFFECT;
        } catch (IOException _) {
            return Other.UNKNOWN;
        }
    }

    /** Whether the entry is an alarm request or a lease grant. This is much faster than decoding it. */
    static boolean isAlarmOrGrant(WalRun.Entry entry) throws IOException {
        Fields request = Fields.parse(entry.isRequest() ? entry.data() : ByteString.EMPTY);
        return (request.has(8) || request.has(10)) && !request.has(2);
    }

    private static LoggedRequest decode(int field, ByteString body, Caller caller) throws IOException {
        return switch (field) {
            case 4 -> new Store(KvMessages.put(PutRequest.parseFrom(body)), caller);
            case 5 -> new Store(KvMessages.deleteRange(DeleteRangeRequest.parseFrom(body)), caller);
            case 6 -> {
                TxnRequest txn = TxnRequest.parseFrom(body);
                yield KvMessages.isComplete(txn) ? new Store(KvMessages.txn(txn), caller) : Other.UNKNOWN;
            }
            case 7 -> new Store(new V3Request.Compact(Fields.parse(body).number(1)), caller);
            case 8 -> {
                Fields grant = Fields.parse(body);
                yield new Store(new V3Request.LeaseGrant(grant.number(2), grant.number(1)), caller);
            }
            case 9 -> new Store(new V3Request.LeaseRevoke(Fields.parse(body).number(1)), caller);
            case 10 -> alarmChange(AlarmRequest.parseFrom(body));
            case 11 -> checkpoints(Fields.parse(body));
            case 3, 1012, 1013, 1102, 1106, 1107, 1202, 1300, 1301, 1302, 9900 -> Other.NO_EFFECT;
            case 1100, 1103 ->
                passwordChange(field == 1100, Fields.parse(body))
                        .<LoggedRequest>map(change -> new Auth(change, caller))
                        .orElse(Other.UNKNOWN);
            default ->
                authChange(field, body)
                        .<LoggedRequest>map(change -> new Auth(() -> change, caller))
                        .orElse(Other.UNKNOWN);
        };
    }

    private static LoggedRequest alarmChange(AlarmRequest request) {
        Optional<Alarm> alarm = alarm(AlarmMember.newBuilder()
                .setMemberID(request.getMemberID())
                .setAlarmValue(request.getAlarmValue())
                .build());
        return switch (request.getAction()) {
            case ACTIVATE, DEACTIVATE ->
                alarm.<LoggedRequest>map(found ->
                                new AlarmChange(found, request.getAction() == AlarmRequest.AlarmAction.ACTIVATE))
                        .orElse(Other.NO_EFFECT);
            case GET, UNRECOGNIZED -> Other.NO_EFFECT;
        };
    }

    /** Converts an alarm of a request or a database; empty if it has no known type. */
    static Optional<Alarm> alarm(AlarmMember alarm) {
        return Alarms.kind(alarm.getAlarm()).map(kind -> new Alarm(alarm.getMemberID(), kind));
    }

    private static LoggedRequest checkpoints(Fields request) throws IOException {
        Map<Long, Long> remaining = new HashMap<>();
        for (Fields.Field field : request.all()) {
            Fields checkpoint = Fields.parse(field.bytes());
            remaining.put(checkpoint.number(1), Math.max(0, checkpoint.number(2)));
        }
        return new Checkpoints(remaining);
    }

    private static Optional<V3AuthChange> authChange(int field, ByteString body) throws IOException {
        Fields request = Fields.parse(body);
        String name = text(request, 1);
        return switch (field) {
            case 1000 -> Optional.of(new V3AuthChange.Enable());
            case 1011 -> Optional.of(new V3AuthChange.Disable());
            case 1101 -> Optional.of(new V3AuthChange.DeleteUser(name));
            case 1104 -> Optional.of(new V3AuthChange.GrantRole(name, text(request, 2)));
            case 1105 -> Optional.of(new V3AuthChange.RevokeRole(name, text(request, 2)));
            case 1200 -> Optional.of(new V3AuthChange.AddRole(name));
            case 1201 -> Optional.of(new V3AuthChange.DeleteRole(name));
            case 1203 ->
                AuthMessages.permission(AuthRoleGrantPermissionRequest.parseFrom(body))
                        .map(permission -> new V3AuthChange.GrantPermission(name, permission));
            case 1204 ->
                Optional.of(
                        new V3AuthChange.RevokePermission(name, KvMessages.keys(request.bytes(2), request.bytes(3))));
            default -> Optional.empty();
        };
    }

    private static Optional<Supplier<V3AuthChange>> passwordChange(boolean isNewUser, Fields request)
            throws IOException {
        String name = text(request, 1);
        if (isNewUser && Fields.parse(request.bytes(3)).number(1) != 0) {
            return Optional.of(() -> new V3AuthChange.AddUser(name, Optional.empty()));
        }
        return password(request, isNewUser ? 4 : 3)
                .map(hash -> () -> isNewUser
                        ? new V3AuthChange.AddUser(name, Optional.of(hash.get()))
                        : new V3AuthChange.ChangePassword(name, hash.get()));
    }

    /** etcd 3.4 logs the password itself, in field 2. Later releases log its hash. */
    private static Optional<Supplier<V3PasswordHash>> password(Fields request, int hashField) {
        return request.bytes(2).isEmpty() || request.has(hashField)
                ? PasswordHashing.decode(text(request, hashField)).map(hash -> () -> hash)
                : Optional.of(
                        () -> new V3PasswordHash(Bcrypt.hashNow(request.bytes(2).toByteArray())));
    }

    private static String text(Fields fields, int id) {
        return fields.bytes(id).toString(UTF_8);
    }
}
