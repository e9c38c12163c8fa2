package io.e3fx.app.session.maintenance;

import static io.e3fx.app.session.maintenance.ClusterMaintenance.endpoint;

import io.e3fx.app.session.maintenance.ClusterMaintenance.Monitor;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.SaveTarget;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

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
                    maintenance.catchUp(endpoint(member));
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
        Path unverified = file.temporary();
        try {
            if (!download(member, unverified)) {
                return new Outcome.Cancelled();
            }
            long revision;
            try (SnapshotFile snapshot = SnapshotFile.open(unverified, _ -> {})) {
                if (!snapshot.hasHash()) {
                    return new Outcome.Corrupt(member.name(), "no SHA-256");
                }
                revision = snapshot.info().revision();
            }
            if (revision < required.orElse(0)) {
                return new Outcome.Outdated(member.name(), revision, required.orElseThrow());
            }
            return new Outcome.Saved(file.moveFrom(unverified), member.name(), revision, required.isPresent());
        } catch (SnapshotException corrupt) {
            return new Outcome.Corrupt(member.name(), String.valueOf(corrupt.getMessage()));
        } catch (ClosedByInterruptException _) {
            return new Outcome.Cancelled();
        } finally {
            Files.deleteIfExists(unverified);
        }
    }

    /** Downloads the member's snapshot to {@code target}. Returns false if the download was cancelled. */
    private boolean download(ObservedMember member, Path target)
            throws EtcdException, IOException, InterruptedException {
        try (AtomicFile partial = AtomicFile.open(target)) {
            OutputStream out = partial.out();
            AtomicLong written = new AtomicLong();
            maintenance.snapshot(endpoint(member), (bytes, remaining) -> {
                out.write(bytes);
                long size = written.addAndGet(bytes.length);
                monitor.onProgress(member.name(), (double) size / Math.max(1, size + remaining));
                return !monitor.isCancelled();
            });
            if (monitor.isCancelled()) {
                return false;
            }
            partial.commit();
            return true;
        }
    }
}
