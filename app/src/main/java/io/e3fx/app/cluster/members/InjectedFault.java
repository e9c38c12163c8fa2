package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.admin.ClientFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A fault that was injected into a local member.
 *
 * @param member the member's name
 * @param peerIds the IDs of the peers whose links to the member are affected; empty means all peers
 * @param isOneWay whether only the calls in one direction are affected
 * @param delay the added latency; zero for a partition
 * @param endsAt when the fault expires; for a one-time fault, when it happened
 * @param client the details of a {@link Kind#CLIENT} fault; empty for other kinds
 */
public record InjectedFault(
        String member,
        Kind kind,
        List<String> peerIds,
        boolean isOneWay,
        Duration delay,
        Instant endsAt,
        Optional<ClientFault> client) {

    public enum Kind {
        /** Messages are dropped or rejected. */
        PARTITION,
        /** Messages arrive late. */
        DELAY,
        /** Only the member's clients are affected. */
        CLIENT
    }

    public InjectedFault {
        peerIds = List.copyOf(peerIds);
    }

    public InjectedFault(
            String member, Kind kind, List<String> peerIds, boolean isOneWay, Duration delay, Instant endsAt) {
        this(member, kind, peerIds, isOneWay, delay, endsAt, Optional.empty());
    }

    public InjectedFault(String member, ClientFault fault, Instant endsAt) {
        this(member, Kind.CLIENT, List.of(), false, fault.delay(), endsAt, Optional.of(fault));
    }

    public static String name(ClientFault fault, Texts texts) {
        String name = texts.get("clientFault." + fault.kind().name())
                + (fault.delay().isZero()
                        ? ""
                        : " " + texts.get("fault.delay", fault.delay().toMillis()));
        return fault.prefix().isEmpty() ? name : name + " (" + fault.prefix() + ")";
    }

    /** Whether the fault has a duration, as opposed to being a one-time event. */
    public boolean hasDuration() {
        return client.map(fault -> fault.kind().hasDuration()).orElse(true);
    }

    /** Whether this fault cuts the member off from all its peers. */
    public boolean isolates() {
        return kind == Kind.PARTITION && peerIds.isEmpty() && !isOneWay;
    }
}
