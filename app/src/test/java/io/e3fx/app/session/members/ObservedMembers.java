package io.e3fx.app.session.members;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Creates {@code ObservedMember} instances for tests. Each member is reached at its advertised URL. */
public final class ObservedMembers {

    private ObservedMembers() {}

    public static ObservedMember of(
            String id,
            String name,
            Optional<URI> clientUrl,
            ObservedState observedState,
            OptionalLong raftTerm,
            OptionalLong raftIndex,
            OptionalLong etcdIndex,
            Optional<Duration> latency,
            Optional<Instant> downSince,
            boolean isLearner,
            Optional<Maintenance.Status> status) {
        return new ObservedMember(
                id,
                name,
                clientUrl,
                observedState,
                raftTerm,
                raftIndex,
                etcdIndex,
                latency,
                downSince,
                isLearner,
                status,
                new MemberRoute(MemberRoute.Kind.ADVERTISED, List.of(), List.of(), MemberRoute.Report.NONE));
    }

    /** Creates a voting member that has reported no status. */
    public static ObservedMember of(
            String id,
            String name,
            Optional<URI> clientUrl,
            ObservedState observedState,
            OptionalLong raftTerm,
            OptionalLong raftIndex,
            OptionalLong etcdIndex,
            Optional<Duration> latency,
            Optional<Instant> downSince) {
        return of(
                id,
                name,
                clientUrl,
                observedState,
                raftTerm,
                raftIndex,
                etcdIndex,
                latency,
                downSince,
                false,
                Optional.empty());
    }
}
