package io.e3fx.testkit;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Routing;
import java.util.List;
import java.util.Optional;

/** A round-robin load balancer that skips the members that are not running. Thread-safe. */
public final class Balancer {
    private final Endpoint endpoint;
    private final List<TestMember> members;
    private volatile Routing routing;
    private int turn;
    private int firstWeight = 1;

    Balancer(Endpoint endpoint, List<TestMember> members, Routing routing) {
        this.endpoint = endpoint;
        this.members = List.copyOf(members);
        this.routing = routing;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** With {@link Routing#ONE_MEMBER}, the first running member gets all connections, as with a virtual IP. */
    public void setRouting(Routing next) {
        routing = next;
    }

    /** Selects the first running member this many times in a row. */
    public synchronized void setFirstWeight(int weight) {
        firstWeight = weight;
    }

    boolean selectsPerRequest() {
        return routing == Routing.PER_REQUEST;
    }

    synchronized Optional<TestMember> next() {
        List<TestMember> running =
                members.stream().filter(TestMember::isRunning).toList();
        if (running.isEmpty()) {
            return Optional.empty();
        }
        int slot = routing == Routing.ONE_MEMBER ? 0 : turn++ % (running.size() + firstWeight - 1);
        return Optional.of(running.get(Math.max(0, slot - firstWeight + 1)));
    }
}
