package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.RequestTarget;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.faults.ClientFault;
import io.e3fx.node.faults.ClientFaults.Traffic;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.stats.ReadCounts;
import io.e3fx.node.stats.RecordedKeys;
import io.e3fx.node.v2.AccessRequest;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.Lookup;
import io.e3fx.node.v2.TreeNode;
import io.e3fx.node.v2.V2Event;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code /v2/keys}: reads, writes and watches of keys. Thread-safe and non-blocking. */
final class KeysEndpoint {
    static final String PREFIX = "/v2/keys";
    private static final String ALLOWED_METHODS = "HEAD,GET,PUT,POST,DELETE";
    private static final byte[] NO_BODY = new byte[0];
    private static final int SMALL_LISTING = 2 << 10;

    private final EndpointContext context;
    private final WatchStarter watches;
    private final ReadCounts reads;

    KeysEndpoint(EndpointContext context, WatchStarter watches, ReadCounts reads) {
        this.context = context;
        this.watches = watches;
        this.reads = reads;
    }

    void handle(ServerExchange exchange) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> {
                addClusterId(exchange);
                handle(exchange, NO_BODY);
            }
            case "DELETE" -> {
                addClusterId(exchange);
                exchange.afterBody(() -> handle(exchange, NO_BODY));
            }
            case "PUT", "POST" -> {
                addClusterId(exchange);
                handleWithForm(exchange);
            }
            default -> exchange.respondMethodNotAllowed(ALLOWED_METHODS);
        }
    }

    private void handleWithForm(ServerExchange exchange) {
        String contentType = exchange.header("Content-Type").orElse("");
        try {
            boolean hasForm =
                    !contentType.isEmpty() && MediaType.of(contentType).equals(MediaType.FORM);
            if (hasForm) {
                context.readForm(exchange, body -> handle(exchange, body));
            } else {
                exchange.afterBody(() -> handle(exchange, NO_BODY));
            }
        } catch (MalformedRequestException e) {
            ErrorResponse.send(exchange, e.error());
        }
    }

    private void handle(ServerExchange exchange, byte[] body) {
        KeyParameters parameters;
        try {
            parameters = KeyParameters.parse(body, exchange.target().queryBytes(), exchange.method());
        } catch (MalformedRequestException e) {
            ErrorResponse.send(exchange, e.error());
            return;
        }
        String name = switch (exchange.method()) {
            case "PUT" -> "v2 PUT";
            case "POST" -> "v2 POST";
            case "DELETE" -> "v2 DELETE";
            default -> parameters.isWait() && !parameters.isQuorum() ? "v2 watch" : "v2 GET";
        };
        describe(
                exchange,
                name,
                parameters.isRecursive()
                        && (parameters.isWait() || exchange.method().equals("DELETE")));
        if (context.access().areKeysOpen()) {
            serve(exchange, parameters);
        } else {
            context.access().requireKey(exchange, keyAccess(exchange, parameters), () -> serve(exchange, parameters));
        }
    }

    private static AccessRequest keyAccess(ServerExchange exchange, KeyParameters parameters) {
        return new AccessRequest(
                exchange.target().path().substring(PREFIX.length()),
                switch (exchange.method()) {
                    case "GET", "HEAD" -> AccessRequest.Kind.READ;
                    default -> AccessRequest.Kind.WRITE;
                },
                parameters.isRecursive() ? AccessRequest.Depth.RECURSIVE : AccessRequest.Depth.NODE);
    }

    /**
     * If an injected fault of this kind affects the request, returns a future that completes when the request may
     * continue.
     */
    static Optional<CompletableFuture<Void>> hold(
            ClientFault.Kind kind, ServerExchange exchange, KeyParameters parameters) {
        Traffic traffic = exchange.method().equals("GET") && parameters.isWait() ? Traffic.BACKGROUND : Traffic.REQUEST;
        return exchange.faults()
                .flatMap(faults -> faults.hold(kind, traffic, prefix -> {
                    String key = new String(exchange.target().bytesAfter(PREFIX), UTF_8);
                    boolean isDirectory =
                            parameters.isRecursive() || exchange.method().equals("POST");
                    return key.startsWith(prefix)
                            || (isDirectory && prefix.startsWith(key.endsWith("/") ? key : key + "/"));
                }));
    }

    private void serve(ServerExchange exchange, KeyParameters parameters) {
        exchange.afterHold(hold(ClientFault.Kind.DELAY, exchange, parameters), () -> execute(exchange, parameters));
    }

    private void execute(ServerExchange exchange, KeyParameters parameters) {
        KeyPath key = key(exchange.target());
        Instant now = context.clock().instant();
        switch (exchange.method()) {
            case "PUT" -> write(exchange, parameters, KeyCommandParser.put(key, parameters, now), now);
            case "POST" -> write(exchange, parameters, KeyCommandParser.post(key, parameters, now), now);
            case "DELETE" -> write(exchange, parameters, KeyCommandParser.delete(key, parameters), now);
            case "GET" -> get(exchange, key, parameters);
            default -> read(exchange, key, parameters, context.consensus().applied());
        }
    }

    /** The key that a path below {@code /v2/keys} names. */
    static KeyPath key(RequestTarget target) {
        return KeyPath.parse(target.bytesAfter(PREFIX));
    }

    /**
     * Records the request's key in the per-client statistics; a directory is recorded as a prefix range. The query is
     * never recorded, because it may contain a value.
     */
    private static void describe(ServerExchange exchange, String method, boolean isDirectory) {
        exchange.recorded()
                .ifPresent(call -> call.describe(method, () -> {
                    String path = exchange.target().path().substring(PREFIX.length());
                    String name = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
                    return RecordedKeys.of(
                            ISO_8859_1.encode(isDirectory ? name + "/" : path),
                            ISO_8859_1.encode(isDirectory ? name + "0" : ""),
                            false);
                }));
    }

    private void addClusterId(ServerExchange exchange) {
        V2Headers.addClusterId(exchange, context.clusterId());
    }

    private void get(ServerExchange exchange, KeyPath key, KeyParameters parameters) {
        if (parameters.isQuorum()) {
            exchange.whenDone(
                    context.consensus().readBarrier(),
                    applied -> read(exchange, key, parameters, applied),
                    failure -> ConsensusFailure.respond(exchange, failure));
        } else if (parameters.isWait()) {
            watches.start(exchange, key, parameters, context.consensus().applied());
        } else {
            read(exchange, key, parameters, context.consensus().applied());
        }
    }

    private void read(ServerExchange exchange, KeyPath key, KeyParameters parameters, Applied applied) {
        switch (applied.state().v2().store().get(key)) {
            case Lookup.Missing(var error) -> {
                reads.missed(depth(parameters));
                ErrorResponse.send(exchange, error);
            }
            case Lookup.Found(TreeNode node) -> {
                reads.found(depth(parameters));
                if (!(node instanceof TreeNode.File)) {
                    describe(exchange, "v2 GET (list)", true);
                }
                V2Headers.addState(exchange, applied.state().v2().store().etcdIndex(), applied);
                KeyListing listing = new KeyListing(
                        key, node, parameters.isRecursive(), context.clock().instant());
                int capacity = node instanceof TreeNode.File file ? file.value().length() : SMALL_LISTING;
                listing.respond(
                        exchange,
                        capacity + key.textLength() + 256,
                        context.limits().chunkBytes());
            }
        }
    }

    private static ReadCounts.Depth depth(KeyParameters parameters) {
        return parameters.isRecursive() ? ReadCounts.Depth.TREE : ReadCounts.Depth.NODE;
    }

    private void write(ServerExchange exchange, KeyParameters parameters, KeyCommand command, Instant now) {
        exchange.whenDone(
                context.consensus().propose(new Command.V2Write(command, now)),
                committed -> respondToWrite(exchange, parameters, committed),
                failure -> ConsensusFailure.respond(exchange, failure));
    }

    private static void respondToWrite(
            ServerExchange exchange, KeyParameters parameters, Consensus.Committed<KeyOutcome> committed) {
        switch (committed.outcome()) {
            case KeyOutcome.Rejected(var error) -> ErrorResponse.send(exchange, error);
            case KeyOutcome.Done(V2Event event) -> {
                var lost = hold(ClientFault.Kind.LOSE_RESPONSES, exchange, parameters);
                if (lost.isPresent()) {
                    exchange.afterHold(
                            lost,
                            () -> ConsensusFailure.respond(exchange, new CommitUnknownException("injected fault")));
                    return;
                }
                V2Headers.addState(exchange, event.etcdIndex(), committed.applied());
                JsonBytes json = parameters.isNoValueOnSuccess() && !event.isRemoval()
                        ? KeyJson.actionOnly(event.action())
                        : KeyJson.event(event);
                exchange.respond(isCreation(event) ? 201 : 200, ContentType.JSON, json.toBuffer());
            }
        }
    }

    private static boolean isCreation(V2Event event) {
        return switch (event.action()) {
            case CREATE -> true;
            case SET -> event.prevNode().isEmpty();
            case UPDATE, COMPARE_AND_SWAP, DELETE, COMPARE_AND_DELETE, EXPIRE -> false;
        };
    }
}
