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

    boolean selectsPerRequest() {
        return routing == Routing.PER_REQUEST;
    }

    synchronized Optional<TestMember> next() {
        List<TestMember> running =
                members.stream().filter(TestMember::isRunning).toList();
        int index = routing == Routing.ONE_MEMBER ? 0 : turn++;
        return running.isEmpty() ? Optional.empty() : Optional.of(running.get(index % running.size()));
    }
}
