package io.e3fx.node.api.admin;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.RequestParameters;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Effect;
import io.e3fx.node.faults.Fault;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.faults.ShiftedClock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles fault injection requests. Responds with 409 unless the member was started with {@code --fault-injection}
 * (docs/administration.md). Thread-safe and non-blocking.
 */
final class AdminFaults {
    private static final byte[] NO_BODY = new byte[0];
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(AdminFaults.class);

    private final Optional<FaultInjection> injection;

    AdminFaults(Optional<FaultInjection> injection) {
        this.injection = injection;
    }

    /** An invalid request; the message says what is expected. */
    private static final class BadRequestException extends Exception {
        private static final long serialVersionUID = 1;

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
                LOG.info("all injected faults cleared");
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

    private static void inject(ServerExchange exchange, FaultInjection faults) {
        try {
            RequestParameters form = form(exchange);
            Fault fault = new Fault(peer(form), directions(form), effect(form));
            Duration duration = Duration.ofMillis(number(form, "lastingMillis", 1, Faults.MAX_DURATION.toMillis()));
            if (faults.traffic().begin(fault, duration)) {
                LOG.info(
                        "fault injected effect={} delayMillis={} direction={} peer={} durationMillis={}",
                        form.firstText("effect").orElseThrow(),
                        fault.effect() instanceof Effect.Delay(Duration by) ? by.toMillis() : 0,
                        form.firstText("direction").orElse("both"),
                        fault.peer().map(MemberId::text).orElse("all"),
                        duration.toMillis());
                show(exchange, faults);
            } else {
                exchange.respondMessage(409, "the limit of " + Faults.MAX_ACTIVE + " active faults is reached");
            }
        } catch (BadRequestException e) {
            exchange.respondMessage(400, String.valueOf(e.getMessage()));
        }
    }

    private static RequestParameters form(ServerExchange exchange) throws BadRequestException {
        try {
            return RequestParameters.parse(NO_BODY, exchange.target().queryBytes());
        } catch (RequestParameters.MalformedException _) {
            throw new BadRequestException("invalid query string");
        }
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
            case "delay" -> new Effect.Delay(Duration.ofMillis(number(form, "delayMillis", 1, MAX_DELAY.toMillis())));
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

    private static void show(ServerExchange exchange, FaultInjection faults) {
        List<JsonObject> active =
                faults.traffic().active().stream().map(AdminFaults::json).toList();
        long shiftMillis = faults.clock().shift().toMillis();
        exchange.respondJson(200, JsonObject.EMPTY.with("faults", active).with("clockShiftMillis", shiftMillis));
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
