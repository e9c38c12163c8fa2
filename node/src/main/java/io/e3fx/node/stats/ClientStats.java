package io.e3fx.node.stats;

import io.e3fx.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The activity of a member's clients, in bounded memory. Thread-safe; finding a known client takes no lock. */
public final class ClientStats {
    static final int MAX_CLIENTS = 128;
    private static final int MAX_NAME_CHARS = 200;

    /** The shared entry under which all clients beyond {@link #MAX_CLIENTS} are counted. */
    private static final Id OTHERS = new Id(new Origin(null, "(other clients)"), "");

    /**
     * The address and user agent of a request's sender. The port is omitted, so that all connections of one program
     * count as one client.
     *
     * @param address null for a Unix socket
     */
    public record Origin(@Nullable InetAddress address, String userAgent) {
        public static final Origin UNKNOWN = new Origin(null, "");

        public static Origin of(@Nullable SocketAddress remote, @Nullable String userAgent) {
            return new Origin(
                    remote instanceof InetSocketAddress socket ? socket.getAddress() : null,
                    userAgent == null ? "" : truncated(userAgent));
        }
    }

    private record Id(Origin origin, String user) {
        JsonObject json() {
            InetAddress address = origin.address();
            return JsonObject.EMPTY
                    .with("address", address == null ? "" : address.getHostAddress())
                    .with("user", user)
                    .with("userAgent", origin.userAgent());
        }
    }

    private final Map<Id, ClientActivity> clients = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private long sweptAtSecond;

    ClientStats(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Starts to record a request or a stream. To keep memory bounded, {@code method} must come from a fixed set of
     * names.
     */
    public RecordedCall begin(Origin origin, String method) {
        return new RecordedCall(this, origin, method);
    }

    long second() {
        return clock.millis() / 1000;
    }

    ClientActivity find(Origin origin, String user) {
        Id id = new Id(origin, truncated(user));
        ClientActivity known = clients.get(id);
        return known == null ? admit(id) : known;
    }

    private synchronized ClientActivity admit(Id id) {
        long second = second();
        if (clients.size() >= MAX_CLIENTS && second != sweptAtSecond) {
            sweptAtSecond = second;
            clients.values().removeIf(client -> client.isIdle(second));
        }
        return clients.computeIfAbsent(clients.size() < MAX_CLIENTS ? id : OTHERS, _ -> new ClientActivity(second));
    }

    /** Returns the response body of {@code /e3fx/v1/admin/clients} (docs/members.md). */
    public JsonObject report(LongPredicate leaseExists) {
        long second = second();
        return JsonObject.EMPTY.with(
                "clients",
                clients.entrySet().stream()
                        .map(client ->
                                client.getKey().json().withAll(client.getValue().report(second, leaseExists)))
                        .toList());
    }

    private static String truncated(String name) {
        return name.length() > MAX_NAME_CHARS ? name.substring(0, MAX_NAME_CHARS) : name;
    }
}
