package io.e3fx.keyspace.request;

import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.text.GoFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request that the user wrote by hand, parsed once as a member would decode it. Confirmations, the Kubernetes guard
 * and undo decide on this, and never on the text of a URL or a body. Immutable.
 */
public sealed interface ApiRequest {

    /** The request as it is shown and sent. */
    Request raw();

    /** A call of the v3 API. */
    record V3(GatewayCall call) implements ApiRequest {
        @Override
        public Request raw() {
            return call.raw();
        }
    }

    /** A GET or HEAD request outside the v3 API. */
    record Read(Request raw) implements ApiRequest {}

    /**
     * A write of a v2 key or directory.
     *
     * @param path the key's normalized path
     */
    record V2Write(Request raw, EventType type, String path, boolean isRecursive) implements ApiRequest {}

    /** A change of the membership through the v2 API. */
    record V2Members(Request raw) implements ApiRequest {}

    /** A change of v2's authentication, users or roles. */
    record V2Auth(Request raw, AuthChange change) implements ApiRequest {}

    /**
     * A request whose effect is unknown. It counts as a write, because a member may accept what e3fx cannot parse.
     *
     * @param route the v3 method that the path names, with an empty request
     */
    record Unparsed(Request raw, Optional<GatewayCall> route) implements ApiRequest {}

    /** What a {@link V2Auth} request changes. */
    enum AuthChange {
        ENABLE,
        DISABLE,
        ACCOUNT
    }

    static ApiRequest of(Request raw) {
        List<String> path = raw.segments();
        if (GatewayCall.isGatewayPath(path)) {
            Optional<GatewayCall> route = GatewayCall.route(path);
            // The gateway rejects other HTTP methods, and paths with extra slashes.
            boolean isServed = raw.method() == Method.POST && raw.path().equals("/" + String.join("/", path));
            Optional<GatewayCall> call = isServed
                    ? route.flatMap(empty -> empty.withJson(raw.bodyText().orElse("")))
                    : Optional.empty();
            return call.isPresent() ? new V3(call.get()) : new Unparsed(raw, route);
        }
        if (raw.method() == Method.GET || raw.method() == Method.HEAD) {
            return new Read(raw);
        }
        return path.size() > 1 && path.getFirst().equals("v2")
                ? ofV2Change(raw, path.get(1), String.join("/", path.subList(2, path.size())))
                : new Unparsed(raw, Optional.empty());
    }

    private static ApiRequest ofV2Change(Request raw, String resource, String name) {
        boolean isDelete = raw.method() == Method.DELETE;
        return switch (resource) {
            case "keys" -> new V2Write(raw, isDelete ? EventType.DELETE : EventType.PUT, "/" + name, isRecursive(raw));
            case "members" -> new V2Members(raw);
            case "auth" -> {
                AuthChange toggle = isDelete ? AuthChange.DISABLE : AuthChange.ENABLE;
                yield new V2Auth(raw, name.equals("enable") ? toggle : AuthChange.ACCOUNT);
            }
            default -> new Unparsed(raw, Optional.empty());
        };
    }

    /** Whether the query or the form has a {@code recursive} parameter that Go does not read as false. */
    private static boolean isRecursive(Request raw) {
        Map<String, String> form =
                raw.body().orElse(null) instanceof Request.Body.Form(var parameters) ? parameters : Map.of();
        return Stream.of(raw.query(), form)
                .map(given -> given.getOrDefault("recursive", ""))
                .anyMatch(value ->
                        !value.isEmpty() && GoFormat.parseBoolean(value).orElse(true));
    }
}
