package io.e3fx.app.session;

import static io.e3fx.app.session.ClusterMaintenance.endpoint;

import io.e3fx.app.session.ClusterMaintenance.Monitor;
import io.e3fx.app.session.ClusterMaintenance.Result;
import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Maintenance;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** The steps of {@link ClusterMaintenance#snapshot}. etcd sends a member's own database, however old it is. */
record SnapshotDownload(Maintenance maintenance, Path file, Monitor monitor) {

    Result run(MaintenanceMembers members) throws EtcdException, IOException, InterruptedException {
        OptionalLong required = clusterRevision();
        List<MemberView> sources = members.snapshotSources(required.isPresent());
        Result result = new Result.Unreachable(members.skipped());
        for (MemberView member : sources) {
            if (monitor.isEnded()) {
                return new Result.Ended();
            }
            try {
                if (required.isPresent()) {
                    maintenance.catchUp(endpoint(member));
                }
                result = save(member, required);
                if (!(result instanceof Result.Outdated)) {
                    return result;
                }
            } catch (UnavailableException failure) {
                result = new Result.Failed(Problem.of(failure));
            }
        }
        return result;
    }

    /** Absent if the cluster serves no linearizable read, which is when a backup is needed most. */
    private OptionalLong clusterRevision() throws RefusedException, InterruptedException {
        try {
            return maintenance.revision();
        } catch (EtcdException failure) {
            if (failure instanceof RefusedException rejected && rejected.error().is(ErrorCode.UNAUTHORIZED)) {
                throw rejected;
            }
            return OptionalLong.empty();
        }
    }

    /** Replaces the file only with a verified snapshot. */
    private Result save(MemberView member, OptionalLong required)
            throws EtcdException, IOException, InterruptedException {
        Path unverified = file.resolveSibling("e3fx-" + UUID.randomUUID() + ".part");
        try {
            if (!download(member, unverified)) {
                return new Result.Ended();
            }
            long revision;
            try (SnapshotFile snapshot = SnapshotFile.open(unverified, _ -> {})) {
                if (!snapshot.hasHash()) {
                    return new Result.Corrupt(member.name(), "no SHA-256");
                }
                revision = snapshot.info().revision();
            }
            if (revision < required.orElse(0)) {
                return new Result.Outdated(member.name(), revision, required.orElseThrow());
            }
            AtomicFile.rename(unverified, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return new Result.Saved(file, member.name(), revision, required.isPresent());
        } catch (SnapshotException corrupt) {
            return new Result.Corrupt(member.name(), String.valueOf(corrupt.getMessage()));
        } catch (ClosedByInterruptException _) {
            return new Result.Ended();
        } finally {
            Files.deleteIfExists(unverified);
        }
    }

    /** Returns false if the download was cancelled. */
    private boolean download(MemberView member, Path target) throws EtcdException, IOException, InterruptedException {
        try (AtomicFile partial = AtomicFile.open(target)) {
            OutputStream out = partial.out();
            AtomicLong written = new AtomicLong();
            maintenance.snapshot(endpoint(member), (bytes, remaining) -> {
                out.write(bytes);
                long size = written.addAndGet(bytes.length);
                monitor.at(member.name(), (double) size / Math.max(1, size + remaining));
                return !monitor.isEnded();
            });
            if (monitor.isEnded()) {
                return false;
            }
            partial.commit();
            return true;
        }
    }
}
