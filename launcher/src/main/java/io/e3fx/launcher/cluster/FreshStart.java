package io.e3fx.launcher.cluster;

import io.e3fx.files.Revisions;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.text.Sizes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Replaces the data of an existing cluster, for {@code up --fresh} and the app's reset. It exists only once its checks have passed. */
public final class FreshStart {

    /** What a new member writes besides its keys, mostly a preallocated log segment. */
    private static final long MEMBER_FILES_BYTES = 8L << 20;

    private final KnownCluster cluster;
    private final ClusterSpec spec;

    private FreshStart(KnownCluster cluster, ClusterSpec spec) {
        this.cluster = cluster;
        this.spec = spec;
    }

    /** Checks the spec against the disk, and the settings that outlast the data. Changes nothing, so the cluster may be running. */
    public static FreshStart check(KnownCluster cluster, ClusterSpec spec)
            throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(cluster.folder());
        Optional<ClusterRecord> stored = files.isReadable() ? files.record() : Optional.empty();
        ClusterSettings settings =
                stored.map(ClusterRecord::settings).orElse(ClusterSettings.NONE).changedBy(spec);
        int members = spec.initialRecord(stored).members().size();
        if (spec.snapshot().isPresent()) {
            SavedCluster snapshot = spec.snapshot().get();
            long dataBytes = snapshot.dataBytes();
            var _ = MemberQuota.fitting(snapshot, dataBytes, settings, members, revisions(cluster));
            requireOutside(cluster, snapshot.file());
            requireDiskSpace(cluster, snapshot, members * (dataBytes + MEMBER_FILES_BYTES));
            if (settings.listen().isPresent()) {
                settings.listen().get().requirePresent();
            }
        } else if (spec.seed().isPresent()) {
            MemberQuota.of(settings).requireFits(spec.seed().get());
        }
        return new FreshStart(cluster, spec);
    }

    private static Revisions revisions(KnownCluster cluster) throws ClusterException {
        try {
            return InitialRevisions.afterReset(new ClusterFiles(cluster.folder()));
        } catch (IOException e) {
            throw ClusterException.unusable(cluster.folder(), e);
        }
    }

    /** The copy of the snapshot must fit beside the old data, and the members' own files in place of it. */
    private static void requireDiskSpace(KnownCluster cluster, SavedCluster snapshot, long membersBytes)
            throws ClusterException, InterruptedException {
        try {
            long needed =
                    Files.size(SnapshotFile.locate(snapshot.file())) + Math.max(0, membersBytes - cluster.sizeBytes());
            File disk = cluster.folder().toFile();
            // A file system that does not report its size reports no free space either.
            if (disk.getTotalSpace() > 0 && disk.getUsableSpace() < needed) {
                throw new ClusterException(ClusterRejection.of(
                        ClusterRejection.Reason.DISK_SPACE,
                        Sizes.text(needed),
                        cluster.folder(),
                        Sizes.text(disk.getUsableSpace())));
            }
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    /** Rejects a backup that would be deleted with the data. */
    public static void requireOutside(KnownCluster cluster, Path backup) throws ClusterException {
        try {
            if (cluster.exists()
                    && backup.toRealPath().startsWith(cluster.folder().toRealPath())) {
                throw new ClusterException(ClusterRejection.of(ClusterRejection.Reason.BACKUP_INSIDE, backup));
            }
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    /** Whether the cluster may have v2 keys, which the snapshot's format cannot bring back. Asks the members. */
    public boolean mayLoseV2Keys() throws InterruptedException {
        boolean hasOnlyV3 = spec.snapshot().filter(saved -> !saved.isSaveFile()).isPresent();
        return hasOnlyV3 && OmittedKeys.mayHaveV2Keys(cluster);
    }

    /** Replaces the data of the stopped cluster, and takes ownership of it. */
    public LocalCluster open(LocalCluster.Tenure tenure, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException, InterruptedException {
        if (spec.snapshot().isPresent()) {
            return LocalCluster.open(ClusterOpening.replacing(cluster.folder(), spec), spec, tenure, runtime, listener);
        }
        replaceData();
        return LocalCluster.open(cluster.folder(), spec, tenure, runtime, listener);
    }

    /** Replaces the data of the stopped cluster with a copy of the snapshot, or with nothing, for its next start. */
    public void replaceData() throws ClusterException, InterruptedException {
        if (spec.snapshot().isPresent()) {
            ClusterOpening.replacing(cluster.folder(), spec).release();
        } else {
            new StoppedCluster(cluster).wipe(StoppedCluster.Extent.DATA);
        }
    }
}
