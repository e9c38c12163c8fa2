package io.e3fx.node.api.admin;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.RequestParameters;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.ClientFault;
import io.e3fx.node.faults.Countdown;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Effect;
import io.e3fx.node.faults.Fault;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.faults.SharedCountdowns;
import io.e3fx.node.faults.ShiftedClock;
import io.e3fx.text.LeaseIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles fault injection requests. Responds with 409 unless the member was started with {@code --fault-injection}
 * (docs/members.md). Thread-safe and non-blocking.
 */
final class AdminFaults {
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);
    private static final String TOO_MANY_FAULTS = "the limit of " + Faults.MAX_ACTIVE + " active faults is reached";
    private static final Logger LOG = LoggerFactory.getLogger(AdminFaults.class);

    private final Optional<FaultInjection> injection;

    private final StoreFaults store;

    /** The most recent one-time faults, such as disconnects, which the app shows in its timeline. */
    private final Queue<JsonObject> history = new ConcurrentLinkedQueue<>();

    AdminFaults(Optional<FaultInjection> injection, StoreFaults store) {
        this.store = store;
        this.injection = injection;
    }

    /** An invalid request; the message says what is expected. */
    private static final class BadRequestException extends Exception {
        BadRequestException(String message) {
            super(message);
        }
    }

    /** Handles {@code faults}: GET lists the active faults, POST injects a fault, DELETE clears all faults. */
    void faults(ServerExchange exchange) {
        if (injection.isEmpty()) {
            exchange.respondMessage(409, "this member was started without --fault-injection");
            return;
        }
        FaultInjection faults = injection.get();
        switch (exchange.method()) {
            case "GET" -> show(exchange, faults);
            case "POST" -> inject(exchange, faults);
            case "DELETE" -> {
                faults.traffic().heal();
                if (exchange.target().query().equals("only=peers")) {
                    LOG.info("injected peer faults cleared");
                } else {
                    faults.clients().heal();
                    LOG.info("all injected faults cleared");
                }
                show(exchange, faults);
            }
            default -> exchange.respondMethodNotAllowed("GET,POST,DELETE");
        }
    }

    /** Handles {@code clock}: POST sets the clock skew. */
    void clock(ServerExchange exchange) {
        if (injection.isEmpty()) {
            exchange.respondMessage(409, "this member was started without --fault-injection");
            return;
        }
        if (!exchange.method().equals("POST")) {
            exchange.respondMethodNotAllowed("POST");
            return;
        }
        FaultInjection faults = injection.get();
        try {
            long max = ShiftedClock.MAX_SHIFT.toMillis();
            long shift = number(form(exchange), "shiftMillis", -max, max);
            faults.clock().shiftBy(Duration.ofMillis(shift));
            LOG.info("clock skew injected shiftMillis={}", shift);
            show(exchange, faults);
        } catch (BadRequestException e) {
            exchange.respondMessage(400, String.valueOf(e.getMessage()));
        }
    }

    private void inject(ServerExchange exchange, FaultInjection faults) {
        try {
            RequestParameters form = form(exchange);
            if (form.first("kind").isPresent()) {
                injectForClients(exchange, form, faults);
                return;
            }
            Fault fault = new Fault(peer(form), directions(form), effect(form));
            Duration duration = duration(form);
            if (faults.traffic().inject(fault, duration)) {
                LOG.info(
                        "fault injected effect={} delayMillis={} direction={} peer={} durationMillis={}",
                        form.firstText("effect").orElseThrow(),
                        fault.effect() instanceof Effect.Delay(Duration by) ? by.toMillis() : 0,
                        form.firstText("direction").orElse("both"),
                        fault.peer().map(MemberId::text).orElse("all"),
                        duration.toMillis());
                show(exchange, faults);
            } else {
                exchange.respondMessage(409, TOO_MANY_FAULTS);
            }
        } catch (BadRequestException e) {
            exchange.respondMessage(400, String.valueOf(e.getMessage()));
        }
    }

    private void injectForClients(ServerExchange exchange, RequestParameters form, FaultInjection faults)
            throws BadRequestException {
        if (!exchange.header("Content-Length").orElse("0").equals("0") || exchange.hasHeader("Transfer-Encoding")) {
            throw new BadRequestException("pass all parameters in the query string, not in the body");
        }
        ClientFault fault = clientFault(form);
        Consumer<CompletableFuture<String>> once = work -> exchange.whenDone(
                work,
                result -> {
                    LOG.info("fault injected kind={} result={}", fault.kind().text(), result);
                    Instant now = faults.clock().instant().minus(faults.clock().shift());
                    history.add(json(fault).with("atMillis", now.toEpochMilli()));
                    if (history.size() > Faults.MAX_ACTIVE) {
                        history.remove();
                    }
                    exchange.respondMessage(200, result);
                },
                failure -> AdminEndpoint.respondFailure(exchange, failure));
        switch (fault.kind()) {
            case DISCONNECT ->
                once.accept(CompletableFuture.completedFuture(
                        "client connections closed: " + exchange.disconnectClients()));
            case COMPACT -> once.accept(faults.clients().disconnectWatchesAfter(store::compact));
            case EXPIRE_LEASES ->
                once.accept(store.expireLeases(
                        lease(form), fault.prefix(), exchange.resources().pool()));
            case LOSE_RESPONSES, DELAY, STALL_WATCHES -> {
                Duration duration = duration(form);
                exchange.whenDone(
                        countdown(form, faults, exchange.resources().pool()),
                        countdown -> {
                            if (faults.clients().inject(fault, duration, countdown)) {
                                LOG.info(
                                        "fault injected kind={} durationMillis={} count={}",
                                        fault.kind().text(),
                                        duration.toMillis(),
                                        form.firstText("count").orElse("unlimited"));
                                show(exchange, faults);
                            } else {
                                exchange.respondMessage(409, TOO_MANY_FAULTS);
                            }
                        },
                        failure -> AdminEndpoint.respondFailure(exchange, failure));
            }
        }
    }

    /** Returns the countdown for {@code count}. Members that receive the same {@code countId} share it. */
    private static CompletableFuture<Optional<Countdown>> countdown(
            RequestParameters form, FaultInjection faults, Executor pool) throws BadRequestException {
        if (form.first("count").isEmpty() && form.first("countId").isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        int count = (int) number(form, "count", 1, Countdown.MAX_COUNT);
        if (form.first("countId").isEmpty()) {
            return CompletableFuture.completedFuture(Optional.of(Countdown.of(count)));
        }
        long id = number(form, "countId", 1, Countdown.MAX_ID);
        SharedCountdowns shared = faults.countdowns()
                .orElseThrow(() -> new BadRequestException("countId applies only to members of a local cluster"));
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return Optional.of(shared.join(id, count));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                pool);
    }

    /**
     * Parses a client fault. Rejects unknown parameters, because ignoring a misspelt {@code lease} or {@code prefix}
     * would expire all leases.
     */
    private static ClientFault clientFault(RequestParameters form) throws BadRequestException {
        List<String> kinds =
                Stream.of(ClientFault.Kind.values()).map(ClientFault.Kind::text).toList();
        String name = form.firstText("kind").orElseThrow();
        ClientFault.Kind kind = Stream.of(ClientFault.Kind.values())
                .filter(one -> one.text().equals(name))
                .findAny()
                .orElseThrow(() -> new BadRequestException("kind must be one of " + String.join(", ", kinds)));
        Set<String> allowed = switch (kind) {
            case LOSE_RESPONSES -> Set.of("kind", "prefix", "lastingMillis", "count", "countId");
            case STALL_WATCHES -> Set.of("kind", "prefix", "lastingMillis");
            case DELAY -> Set.of("kind", "prefix", "lastingMillis", "count", "countId", "delayMillis");
            case DISCONNECT, COMPACT -> Set.of("kind");
            case EXPIRE_LEASES -> Set.of("kind", "prefix", "lease");
        };
        for (RequestParameters.Parameter given : form.parameters()) {
            if (!allowed.contains(given.name())) {
                throw new BadRequestException(given.name() + " does not apply to " + kind.text());
            }
        }
        // Reject an empty prefix. It may come from an unset shell variable, and would affect all keys and leases.
        if (form.firstText("prefix").filter(String::isEmpty).isPresent()) {
            throw new BadRequestException("prefix must not be empty");
        }
        return new ClientFault(
                kind,
                form.firstText("prefix").orElse(""),
                kind == ClientFault.Kind.DELAY ? delay(form) : Duration.ZERO);
    }

    private static Optional<String> lease(RequestParameters form) throws BadRequestException {
        Optional<String> id = form.firstText("lease");
        if (id.isPresent() && LeaseIds.readings(id.get()).isEmpty()) {
            throw new BadRequestException("lease must be a hexadecimal or decimal lease ID");
        }
        return id;
    }

    private static Duration duration(RequestParameters form) throws BadRequestException {
        return Duration.ofMillis(number(form, "lastingMillis", 1, Faults.MAX_DURATION.toMillis()));
    }

    private static Duration delay(RequestParameters form) throws BadRequestException {
        return Duration.ofMillis(number(form, "delayMillis", 1, MAX_DELAY.toMillis()));
    }

    private static RequestParameters form(ServerExchange exchange) throws BadRequestException {
        return exchange.target().parameters().orElseThrow(() -> new BadRequestException("invalid query string"));
    }

    private static Optional<MemberId> peer(RequestParameters form) throws BadRequestException {
        Optional<String> named = form.firstText("peer");
        if (named.isEmpty()) {
            return Optional.empty();
        }
        Optional<MemberId> peer = MemberId.parse(named.get());
        if (peer.isEmpty()) {
            throw new BadRequestException("peer must be a member ID");
        }
        return peer;
    }

    private static Set<Direction> directions(RequestParameters form) throws BadRequestException {
        return switch (form.firstText("direction").orElse("both")) {
            case "in" -> EnumSet.of(Direction.IN);
            case "out" -> EnumSet.of(Direction.OUT);
            case "both" -> EnumSet.allOf(Direction.class);
            default -> throw new BadRequestException("direction must be in, out or both");
        };
    }

    private static Effect effect(RequestParameters form) throws BadRequestException {
        return switch (form.firstText("effect").orElse("")) {
            case "drop" -> new Effect.Drop();
            case "refuse" -> new Effect.Refuse();
            case "delay" -> new Effect.Delay(delay(form));
            default -> throw new BadRequestException("effect must be drop, delay or refuse");
        };
    }

    private static long number(RequestParameters form, String name, long min, long max) throws BadRequestException {
        String text = form.firstText(name).orElse("");
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            // An invalid value is reported below.
        }
        throw new BadRequestException("%s must be a number from %d to %d".formatted(name, min, max));
    }

    private void show(ServerExchange exchange, FaultInjection faults) {
        List<JsonObject> active =
                faults.traffic().active().stream().map(AdminFaults::json).toList();
        long shiftMillis = faults.clock().shift().toMillis();
        List<JsonObject> clients = faults.clients().active().stream()
                .map(one -> json(one.fault())
                        .with("remainingMillis", one.remaining().toMillis())
                        .with("remainingCount", one.remainingCount())
                        .withoutNulls())
                .toList();
        JsonObject json = JsonObject.EMPTY.with("faults", active).with("clockShiftMillis", shiftMillis);
        json = clients.isEmpty() ? json : json.with("clientFaults", clients);
        exchange.respondJson(200, history.isEmpty() ? json : json.with("pastFaults", List.copyOf(history)));
    }

    private static JsonObject json(ClientFault fault) {
        return JsonObject.EMPTY
                .with("kind", fault.kind().text())
                .with("prefix", fault.prefix())
                .with("delayMillis", fault.delay().toMillis());
    }

    private static JsonObject json(Faults.Active active) {
        Fault fault = active.fault();
        JsonObject effect = switch (fault.effect()) {
            case Effect.Drop() -> JsonObject.EMPTY.with("effect", "drop");
            case Effect.Refuse() -> JsonObject.EMPTY.with("effect", "refuse");
            case Effect.Delay(Duration by) ->
                JsonObject.EMPTY.with("effect", "delay").with("delayMillis", by.toMillis());
        };
        Set<Direction> directions = fault.directions();
        return effect.with("peer", fault.peer().map(MemberId::text))
                .with(
                        "direction",
                        directions.size() == 2 ? "both" : directions.iterator().next())
                .with("remainingMillis", active.remaining().toMillis())
                .withoutNulls();
    }
}
