package io.e3fx.app.console;

import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a typed request for the connection's log. It uses the decoded request, because the text has values and passwords. */
final class RequestLogLine {

    /** The fields of v3 requests that name a user, role, lease or revision. */
    private static final List<String> NAMING_FIELDS = List.of("name", "user", "role", "ID", "revision");

    private RequestLogLine() {}

    static String subject(RunPlan.Ready ready, char separator) {
        if (!(ready.request() instanceof ApiRequest.V3(GatewayCall call))) {
            return ready.request().raw().method() + " " + ready.request().raw().path();
        }
        Stream<String> keys = GatewayCall.writes(call.message()).stream()
                .map(write ->
                        write.key().toString(separator) + (write.rangeEnd().isEmpty() ? "" : "…"));
        Stream<String> names = call.message().getAllFields().entrySet().stream()
                .filter(field -> NAMING_FIELDS.contains(field.getKey().getName()))
                .map(field -> field.getKey().getName().equals("ID") && field.getValue() instanceof Long id
                        ? Long.toHexString(id)
                        : String.valueOf(field.getValue()));
        String name = ready.command().isPresent() ? ready.name() : call.method().gatewayPath();
        return (name + " " + Stream.concat(keys, names).distinct().collect(Collectors.joining(", "))).strip();
    }

    static ChangeResult.Outcome ofStatus(int httpStatus) {
        if (httpStatus >= 500) {
            // A timeout has such a status, and its write may still commit.
            return ChangeResult.Outcome.UNKNOWN;
        }
        return httpStatus < 300 ? ChangeResult.Outcome.APPLIED : ChangeResult.Outcome.FAILED;
    }

    /** Returns the result of a request with this response. A successful request may still have written no key. */
    static ChangeResult result(ApiRequest request, ChangeResult.Outcome response, RequestSender sender) {
        if (response != ChangeResult.Outcome.APPLIED) {
            return ChangeResult.of(response);
        }
        if (sender.isJournaled(request)) {
            WrittenKeys written = sender.keys().written();
            return ChangeResult.of(written.lastRevision() == 0 ? ChangeResult.Outcome.UNCHANGED : response, written);
        }
        boolean isUnread = request instanceof ApiRequest.Unparsed
                || (request instanceof ApiRequest.V3(GatewayCall call)
                        && !GatewayCall.writes(call.message()).isEmpty());
        return ChangeResult.of(isUnread ? ChangeResult.Outcome.SENT : response);
    }
}
