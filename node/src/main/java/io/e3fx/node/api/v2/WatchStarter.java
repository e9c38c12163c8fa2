package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.StreamingResponse;
import io.e3fx.node.faults.ClientFault;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.stats.Metrics;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.WatchScope;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Handles a watch request by responding from the history, registering a watcher or rejecting the request. Thread-safe.
 */
final class WatchStarter {
    private final WatchHub hub;
    private final Metrics metrics;

    WatchStarter(WatchHub hub, Metrics metrics) {
        this.hub = hub;
        this.metrics = metrics;
    }

    /**
     * Starts a watch. The response's Raft headers come from {@code applied}, and its etcd index comes from the
     * {@code WatchHub}.
     */
    void start(ServerExchange exchange, KeyPath key, KeyParameters parameters, Applied applied) {
        metrics.watchRequested();
        WatchScope.Depth depth = parameters.isRecursive() ? WatchScope.Depth.RECURSIVE : WatchScope.Depth.NODE;
        V2Watcher.Span span = parameters.isStream() ? V2Watcher.Span.STREAM : V2Watcher.Span.ONCE;
        StreamingResponse response = exchange.streamingResponse();
        WatchRegistration registration =
                hub.register(new WatchScope(key, depth), parameters.waitIndex(), span, response::wakeUp);
        Supplier<Optional<CompletableFuture<Void>>> stall =
                () -> KeysEndpoint.hold(ClientFault.Kind.STALL_WATCHES, exchange, parameters);
        switch (registration) {
            case WatchRegistration.Outdated(var error) -> ErrorResponse.send(exchange, error);
            case WatchRegistration.Full() -> exchange.respondPlainText(503, "too many watchers");
            case WatchRegistration.Found(var event, long etcdIndex)
            when span == V2Watcher.Span.ONCE -> {
                V2Headers.addState(exchange, etcdIndex, applied);
                exchange.afterHold(
                        stall.get(),
                        () -> exchange.respond(
                                200, ContentType.JSON, KeyJson.event(event).toBuffer()));
            }
            // As in etcd, a streaming watch that finds an event in the history receives only that event (recorded case
            // watch-stream-past).
            case WatchRegistration.Found(var event, long etcdIndex) -> {
                V2Headers.addState(exchange, etcdIndex, applied);
                response.begin(ContentType.JSON, new WatchBody.OnlyEvent(event), stall);
            }
            case WatchRegistration.Waiting(V2Watcher watcher, long etcdIndex) -> {
                V2Headers.addState(exchange, etcdIndex, applied);
                response.begin(ContentType.JSON, new WatchBody.Events(watcher), stall);
            }
        }
    }
}
