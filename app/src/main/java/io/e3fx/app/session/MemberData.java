package io.e3fx.app.session;

import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.FanOut;
import io.e3fx.launcher.client.v3.V3Client;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys in one member's own store, which can be read without a quorum. They may lack committed writes, so they are only
 * for display: plans, exports and backups read {@link KeyspaceSession#keys}.
 *
 * @param endpoint the member
 * @param revision the revision that it had applied, at which all keys are read
 * @param keys reports no TTLs and rejects writes
 */
public record MemberData(Endpoint endpoint, long revision, KeyAccess keys) {

    /** Finds a member's data. */
    @FunctionalInterface
    public interface Source {

        /** The data of the responding member with the highest revision. Blocks. */
        Result<MemberData> newest() throws InterruptedException;
    }

    static Source source(V3Client client, ClusterAccess access, ClusterIdentity cluster) {
        return () -> {
            List<Result<MemberData>> results = FanOut.poll(
                    access.scheduler(), client.endpoints(), endpoint -> read(client.via(endpoint), access, cluster));
            return results.stream()
                    .flatMap(
                            result -> result instanceof Result.Done(MemberData data) ? Stream.of(data) : Stream.empty())
                    .max(Comparator.comparingLong(MemberData::revision))
                    .<Result<MemberData>>map(Result.Done::new)
                    .orElseGet(() -> results.stream()
                            .filter(result -> result instanceof Result.Failed(Problem.NoQuorum _))
                            .findFirst()
                            .orElse(results.getFirst()));
        };
    }

    private static Result<MemberData> read(V3Client member, ClusterAccess access, ClusterIdentity cluster)
            throws InterruptedException {
        return Result.of(() -> {
            long revision = Math.max(1, member.newestIndex(access.start()));
            ClusterClient reader = member.serializableAt(revision);
            return new MemberData(
                    member.endpoints().getFirst(), revision, new EtcdKeys(reader, access, cluster, () -> {}));
        });
    }
}
