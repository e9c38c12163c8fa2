package io.e3fx.app.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.messages.JsonReader;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.Permission;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes one typed command for the connection's log. It uses the decoded requests and responses, because the text has
 * values and passwords. Used by one thread at a time.
 */
final class RequestLogLine {

    /** The fields of a v2 user or role that say what it may do. */
    private static final Set<String> V2_GRANTS = Set.of("roles", "permissions", "grant", "revoke");

    /** A request, and those of its operations that have run. */
    private record Executed(GatewayCall call, List<Message> operations) {}

    private final RunPlan.Ready ready;
    private final char separator;
    private final Texts texts;
    private final List<Executed> executed = new ArrayList<>();
    private Outcome outcome = Outcome.UNCHANGED;

    RequestLogLine(RunPlan.Ready ready, char separator, Texts texts) {
        this.ready = ready;
        this.separator = separator;
        this.texts = texts;
    }

    /** Names all that the command may change. */
    String attempted() {
        if (ready.request() instanceof ApiRequest.V3(GatewayCall call)) {
            return describe(new Executed(call, GatewayCall.operations(call.message())), true);
        }
        Request raw = ready.request().raw();
        String grants = ready.request() instanceof ApiRequest.V2Auth ? v2Grants(raw) : "";
        return join(Stream.of(raw.method().name(), raw.path(), grants), " ");
    }

    /** Notes the response to one of the requests of an etcdctl command. */
    void responded(GatewayCall call, Message response) {
        if (!call.isRead()) {
            executed.add(new Executed(call, operations(call.message(), response)));
            boolean writesKeys = !GatewayCall.writes(call.message()).isEmpty();
            outcome = writesKeys && GatewayCall.writtenAt(response).isEmpty() ? Outcome.UNCHANGED : Outcome.APPLIED;
        }
    }

    /** Notes the response to a curl command or a resent request. */
    void responded(RawReply reply) {
        if (reply.status() >= 300) {
            // A timeout has a status from 500, and its write may still commit.
            outcome = reply.status() >= 500 ? Outcome.UNKNOWN : Outcome.FAILED;
        } else if (ready.request() instanceof ApiRequest.V3(GatewayCall call)) {
            outcome = Outcome.SENT;
            decode(call, reply).ifPresent(response -> responded(call, response));
        } else {
            outcome = ready.request() instanceof ApiRequest.Unparsed ? Outcome.SENT : Outcome.APPLIED;
        }
    }

    private static Optional<Message> decode(GatewayCall call, RawReply reply) {
        try {
            return JsonReader.parse(reply.body(), call.method().parser().parseFrom(ByteString.EMPTY));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void failed(EtcdException failure) {
        boolean isUnknown = failure.is(EtcdException.Reason.OUTCOME_UNKNOWN);
        outcome = isUnknown ? Outcome.UNKNOWN : executed.isEmpty() ? Outcome.FAILED : Outcome.PARTIAL;
    }

    ChangeResult result(WrittenKeys written) {
        ChangeResult result = ChangeResult.of(outcome, written);
        // The line lists the written keys by itself.
        boolean needsKeys = written.count() == 0;
        if (executed.isEmpty()) {
            return needsKeys ? result : result.naming(ready.name());
        }
        return result.naming(join(executed.stream().map(one -> describe(one, needsKeys)), "; "));
    }

    private static List<Message> operations(Message request, Message response) {
        if (request instanceof LeaseGrantRequest grant && response instanceof LeaseGrantResponse granted) {
            return List.of(grant.toBuilder().setID(granted.getID()).build());
        }
        if (!(request instanceof TxnRequest txn && response instanceof TxnResponse ran)) {
            return List.of(request);
        }
        var branch = ran.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
        List<Message> operations = new ArrayList<>();
        for (int i = 0; i < Math.min(branch.size(), ran.getResponsesCount()); i++) {
            for (Object operation : branch.get(i).getAllFields().values()) {
                operations.addAll(
                        operations((Message) operation, ran.getResponses(i).getResponseTxn()));
            }
        }
        return List.copyOf(operations);
    }

    private String describe(Executed request, boolean withKeys) {
        // "auth enable" may first add and grant the root role.
        boolean isNamedByCommand = ready.command().isPresent()
                && ready.request() instanceof ApiRequest.V3(GatewayCall main)
                && main.method().gatewayPath().equals(request.call().method().gatewayPath());
        String name = isNamedByCommand ? ready.name() : request.call().method().gatewayPath();
        Stream<String> names = request.operations().stream()
                .filter(operation -> !(operation instanceof RangeRequest))
                .map(operation -> names(operation, withKeys));
        return join(Stream.of(name, join(names.distinct(), ", ")), " ");
    }

    private String names(Message request, boolean withKeys) {
        List<String> names = new ArrayList<>();
        request.getAllFields()
                .forEach((field, value) -> names.add(
                        switch (field.getName()) {
                            case "name", "user", "role", "alarm", "version" -> value.toString();
                            case "ID" -> Lease.hexId((Long) value);
                            case "memberID" -> Long.toHexString((Long) value);
                            case "lease" -> "(" + texts.get("clientFault.oneLease", Lease.hexId((Long) value)) + ")";
                            case "revision" -> texts.get("changeLog.upToRevision", value.toString());
                            case "perm" ->
                                ((Permission) value).getPermType().name().toLowerCase(Locale.ROOT) + " "
                                        + range((Message) value);
                            case "key" -> withKeys ? range(request) : "";
                            default -> "";
                        }));
        return join(names.stream(), " ");
    }

    private String range(Message request) {
        Bytes from = bytes(request, "key");
        Bytes end = bytes(request, "range_end");
        if (end.isEmpty()) {
            return new Key(from).toString(separator);
        }
        KeyRange range = new KeyRange(from, end.equals(Bytes.of(new byte[1])) ? Bytes.EMPTY : end);
        return range.equals(KeyRange.withPrefix(from)) ? from + "…" : range.toString();
    }

    private static Bytes bytes(Message request, String name) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
        return field == null ? Bytes.EMPTY : Bytes.of(((ByteString) request.getField(field)).toByteArray());
    }

    private static String v2Grants(Request raw) {
        try {
            var fields = new LinkedHashMap<>(
                    JsonObject.parse(raw.bodyText().orElse("")).fields());
            // Go ignores the case of a field's name.
            fields.keySet().removeIf(name -> !V2_GRANTS.contains(name.toLowerCase(Locale.ROOT)));
            return fields.isEmpty() ? "" : new JsonObject(fields).toString();
        } catch (IOException _) {
            return "";
        }
    }

    private static String join(Stream<String> parts, String delimiter) {
        return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(delimiter));
    }
}
