package io.e3fx.launcher.cluster;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Changes the settings of a stopped cluster, or deletes its data. Each change takes the cluster's lock. Immutable. */
public final class StoppedCluster {

    /** How much of a cluster to delete. */
    public enum Extent {
        /**
         * Deletes the keys, member identities and logs. The member count, ports and secrets are preserved, unless
         * {@code cluster.json} is corrupt.
         */
        DATA,
        /** Deletes the whole directory, so that the cluster no longer exists. */
        EVERYTHING
    }

    private final KnownCluster cluster;
    private final ClusterFiles files;

    public StoppedCluster(KnownCluster cluster) {
        this.cluster = cluster;
        this.files = new ClusterFiles(cluster.folder());
    }

    /**
     * Stores the members' heap size, flags, ports and client address for the next start of a stopped cluster.
     *
     * @param memory empty for the default
     * @param firstPort the first member's preferred client port, which changes no port; its temporary one, which it then
     *     keeps; or the port of a {@link ClusterMove}
     * @param access the requested {@code --listen} and {@code --auth}; without an address, both stay as they are
     * @throws ClusterException if the cluster does not exist, is running, a flag is invalid, or its file cannot be written
     */
    public void configure(Optional<MemberMemory> memory, List<String> flags, int firstPort, ClusterSpec access)
            throws ClusterException, InterruptedException {
        var _ = ExtraFlags.check(flags);
        try (FileChannel _ = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, cluster.name());
            ClusterRecord record = files.recordWithRemovedLast();
            // The new address is stored last, so that a rejected port neither exposes the cluster nor resets its auth.
            ClusterSpec interim = access.listen().isPresent() ? ClusterSpec.ANY.unshared() : ClusterSpec.ANY;
            ClusterRecord changed = record.with(
                    record.settings().withMemory(memory).changedBy(interim.withMemberFlags(Optional.of(flags))));
            ClusterRecord.Entry first = changed.members().getFirst();
            if (first.preferredClientPort() == firstPort) {
                files.save(changed);
            } else if (first.ports().clientPort() == firstPort) {
                files.save(changed.with(first.preferringCurrentPort()));
            } else {
                ClusterMove.save(files, changed, firstPort);
            }
            if (access.listen().isPresent()) {
                storeAccess(access);
            }
        } catch (IOException e) {
            throw ClusterException.unusable(files.folder(), e);
        }
    }

    /** Like {@link #configure}, for only the client address and auth. */
    public void configureAccess(ClusterSpec access) throws ClusterException, InterruptedException {
        var _ = cluster.readStatus();
        try (FileChannel _ = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, cluster.name());
            storeAccess(access);
        } catch (IOException e) {
            throw ClusterException.unusable(files.folder(), e);
        }
    }

    private void storeAccess(ClusterSpec access) throws IOException, ClusterException {
        // A member of a crashed, detached cluster could be started alone, which would skip the setup of auth.
        files.clearDetached();
        ClusterRecord saved =
                ClusterOpening.changeSettings(files, files.record().orElseThrow(), access);
        new ClusterSecrets(ClusterLayout.of(files.folder(), saved).access()).prepare(Instant.now());
    }

    /**
     * Deletes the cluster's data, if any.
     *
     * @throws ClusterInUseException if the cluster has an owner that is not idle
     * @throws ClusterException if the cluster is running, or a file cannot be deleted
     */
    public void wipe(Extent extent) throws ClusterException, InterruptedException {
        if (!Files.isDirectory(files.folder())) {
            return;
        }
        try (FileChannel own = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, cluster.name());
            if (extent == Extent.DATA && files.isReadable()) {
                ClusterRecord stored = files.record().orElseThrow();
                ClusterRecord current = stored.withoutRemoved(files.folder());
                new DataReplacement(files).clear();
                if (!current.equals(stored)) {
                    files.save(current);
                }
                return;
            }
            for (Path child : DataReplacement.children(files.folder())) {
                if (!child.equals(files.lock())) {
                    Folders.delete(child);
                }
            }
            deleteFolder(own);
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + ClusterException.reason(e), e);
        }
    }

    /**
     * Deletes the cluster's lock file and directory. Holds the lock on the parent directory, so that no other process
     * can take ownership during the deletion. A process that opens the directory afterwards creates a new cluster.
     */
    private void deleteFolder(FileChannel own) throws IOException, ClusterException, InterruptedException {
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            own.close();
            Files.deleteIfExists(files.lock());
            Files.deleteIfExists(files.folder());
        }
    }
}
