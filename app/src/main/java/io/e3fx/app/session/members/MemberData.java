package io.e3fx.app.session.members;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.v3.V3Client;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys in one member's own store, which can be read without a quorum. They may lack committed writes, so they are
 * only for display. Plans, exports and backups use {@code KeyspaceSession.keys} instead.
 *
 * @param endpoint the member
 * @param revision the revision that the member had applied, at which all keys are read
 * @param keys read-only access to the keys, without TTLs
 */
public record MemberData(Endpoint endpoint, long revision, KeyAccess keys) {

    @FunctionalInterface
    public interface Source {

        /** Queries the members, and returns the data of the one that reports the highest revision. Blocks. */
        MemberData newest() throws EtcdException, InterruptedException;
    }

    public static MemberData newest(V3Client client, ConnectionSettings access)
            throws EtcdException, InterruptedException {
        List<Endpoint> endpoints = client.endpoints();
        Map<Endpoint, EtcdException> failures = new ConcurrentHashMap<>();
        List<Optional<MemberData>> responses = FanOut.poll(access.scheduler(), endpoints, endpoint -> {
            try {
                V3Client member = client.via(endpoint);
                long revision = Math.max(1, member.newestIndex(access.start().range()));
                return Optional.of(new MemberData(
                        endpoint,
                        revision,
                        member.serializableAt(revision).keys().startingAt(access.start(), () -> {})));
            } catch (EtcdException failure) {
                failures.put(endpoint, failure);
                return Optional.empty();
            }
        });
        return responses.stream()
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(MemberData::revision))
                .orElseThrow(() -> failures.values().stream()
                        .filter(failure -> failure.is(Reason.NO_QUORUM))
                        .findFirst()
                        .orElseGet(() -> Objects.requireNonNull(failures.get(endpoints.getFirst()))));
    }
}
