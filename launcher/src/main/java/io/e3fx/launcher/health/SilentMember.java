package io.e3fx.launcher.health;

import io.e3fx.client.Attempt;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import java.util.Optional;

/**
 * An address that accepts connections, but serves none. After a start, etcd behaves so until it has joined a quorum, and responds only at its metrics listener.
 *
 * @param leaderlessAt the metrics URL, if the member there reports that it has no leader. Otherwise the cause is not known, because a frozen process looks the same.
 */
public record SilentMember(Endpoint address, Optional<Endpoint> leaderlessAt) {

    /** Diagnoses an address that has accepted a connection and then timed out. Blocks. */
    public static SilentMember at(Endpoint address, FactsReader reader) throws InterruptedException {
        return new SilentMember(address, reader.leaderlessMetricsUrl());
    }

    /** Diagnoses the first address of a failed request that timed out although it accepts connections. Blocks. */
    public static Optional<SilentMember> find(UnavailableException failure, FactsReader reader)
            throws InterruptedException {
        for (Attempt attempt : failure.attempts()) {
            if (attempt.kind() == Attempt.Kind.TIMED_OUT && reader.acceptsConnections(attempt.endpoint())) {
                return Optional.of(at(attempt.endpoint(), reader));
            }
        }
        return Optional.empty();
    }

    /** Identifies the problem, like {@link FindingText#cause}. */
    public String cause() {
        return leaderlessAt.isPresent() ? "waitingForQuorum" : "notServing";
    }

    public String title(FindingText.Texts texts) {
        return texts.get("health." + cause(), address.authority());
    }

    public String remedy(FindingText.Texts texts) {
        return texts.get(
                "health." + cause() + ".remedy",
                address.authority(),
                leaderlessAt.map(Endpoint::toString).orElse(""));
    }
}
