package io.e3fx.app.session.maintenance;

import com.google.protobuf.ByteString;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Monitor;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.SnapshotCopy;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.files.SaveTarget;
import io.e3fx.files.TemporaryPath;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Implements {@link ClusterMaintenance#snapshot}. An etcd member sends its local database even if it lags behind the
 * cluster. If a snapshot turns out to be outdated, this class tries the next member.
 */
record SnapshotDownload(Maintenance maintenance, SaveTarget file, Monitor monitor) {

    Outcome run(MaintenanceMembers members) throws EtcdException, IOException, InterruptedException {
        OptionalLong required = clusterRevision();
        List<ObservedMember> sources = members.snapshotSources(required.isPresent());
        Outcome result = new Outcome.Unreachable(members.skipped());
        for (ObservedMember member : sources) {
            if (monitor.isCancelled()) {
                return new Outcome.Cancelled();
            }
            try {
                if (required.isPresent()) {
                    maintenance.catchUp(member.target());
                }
                result = save(member, required);
                if (!(result instanceof Outcome.Outdated)) {
                    return result;
                }
            } catch (UnavailableException failure) {
                if (member.equals(sources.getLast())) {
                    throw failure;
                }
            }
        }
        return result;
    }

    /**
     * Returns the cluster's revision, or empty if linearizable reads fail. Such a failure does not stop the download,
     * because an unhealthy cluster needs a backup most.
     */
    private OptionalLong clusterRevision() throws RejectedException, InterruptedException {
        try {
            return maintenance.revision();
        } catch (EtcdException failure) {
            if (failure instanceof RejectedException rejected && rejected.is(Reason.PERMISSION_DENIED)) {
                throw rejected;
            }
            return OptionalLong.empty();
        }
    }

    /** Downloads the member's snapshot, and replaces the target file only after the snapshot has been verified. */
    private Outcome save(ObservedMember member, OptionalLong required)
            throws EtcdException, IOException, InterruptedException {
        try (TemporaryPath temporary = file.temporary()) {
            Path unverified = temporary.path();
            SnapshotCopy copy = SnapshotCopy.download(maintenance, member.target(), unverified, fraction -> {
                monitor.onProgress(member.name(), fraction);
                return !monitor.isCancelled();
            });
            return switch (copy) {
                case SnapshotCopy.Cancelled _ -> new Outcome.Cancelled();
                case SnapshotCopy.Corrupt(String details) -> new Outcome.Corrupt(member.name(), details);
                case SnapshotCopy.Verified(long revision)
                when revision < required.orElse(0) ->
                    new Outcome.Outdated(member.name(), revision, required.orElseThrow());
                case SnapshotCopy.Verified(long revision) -> {
                    OptionalLong keyCount = countKeys(unverified, revision);
                    yield new Outcome.Saved(
                            file.moveFrom(unverified), member.name(), revision, keyCount, required.isPresent());
                }
            };
        } catch (ClosedByInterruptException _) {
            return new Outcome.Cancelled();
        }
    }

    /** Counts as a snapshot's tab does. A failure must not cost the user a verified backup. */
    private static OptionalLong countKeys(Path snapshot, long revision) throws InterruptedException {
        Runtime jvm = Runtime.getRuntime();
        long freeBytes = jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
        ByteString all = ByteString.copyFrom(new byte[] {0});
        try (SnapshotFile opened = SnapshotFile.open(snapshot, _ -> {})) {
            return OptionalLong.of(
                    SnapshotIndex.of(opened, freeBytes / 2, _ -> {}).count(all, all, revision));
        } catch (IOException _) {
            return OptionalLong.empty();
        }
    }
}
