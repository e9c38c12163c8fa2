package io.e3fx.app.session;

import com.google.protobuf.ByteString;
import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ConnectionWriteRule;
import io.e3fx.app.session.history.EtcdRevisions;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.ValueSample;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.recovery.RecoveryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * A read-only session on a snapshot file. It has no members, watch or threads. It has no cluster ID either, so the app
 * saves no per-cluster state for it. Thread-safe.
 */
public final class SnapshotSession implements KeyspaceSession {

    /** The part of the progress that a recovery takes. */
    private static final double RECOVERY_SHARE = 0.8;

    private final Backup backup;
    private final SnapshotIndex index;
    private final SnapshotSummary summary;
    private final ConnectionSettings access;
    private final ConnectionWriteRule writeRule;
    private final V3Client client;
    private final KeyAccess keys;
    private volatile Consumer<? super WatchUpdate> feed = _ -> {};

    private SnapshotSession(
            Path path,
            long requestedRevision,
            Backup backup,
            SnapshotIndex index,
            char separator,
            Scheduler scheduler) {
        this.backup = backup;
        this.index = index;
        access = ConnectionSettings.of(List.of(V3Client.SNAPSHOT))
                .with(ApiVersion.V3)
                .withSeparator(separator)
                .withEnvironment(new Environment(scheduler, Optional.empty()));
        writeRule = new ConnectionWriteRule(ConnectionWriteRule.State.SNAPSHOT);
        client = Clients.ofSnapshot(index, access.optionsForAnyCluster().withWriteRule(writeRule));
        keys = client.keys();
        SnapshotFile file = index.file();
        long revision = file.info().revision();
        ByteString all = ByteString.copyFrom(new byte[1]);
        summary = new SnapshotSummary(
                path,
                requestedRevision,
                revision,
                file.info().compactedRevision(),
                backup.report()
                        .map(report -> requestedRevision == Backup.NEWEST ? report.databaseBytes() : 0)
                        .orElse(file.databaseBytes()),
                index.count(all, all, revision),
                isKubernetes(client),
                file.hasHash(),
                file.laterWrites(),
                backup.report(),
                backup.refusal());
    }

    private static boolean isKubernetes(V3Client client) {
        KubernetesGuard guard = new KubernetesGuard(Optional.of(bounds -> new ValueSample(client, bounds)), () -> {});
        try {
            guard.prepare();
        } catch (InterruptedException _) {
            // The file is open by now, so the caller must get the session in order to close it.
            Thread.currentThread().interrupt();
        }
        return guard.state() == KubernetesGuard.State.GUARDING;
    }

    /**
     * Recovers a data directory, and verifies and indexes a file, using at most half of the free heap. This method blocks;
     * interrupt the thread to cancel it.
     *
     * @param path a snapshot, a member's database or a data directory
     * @param revision where the recovery stops, or {@link Backup#NEWEST}
     * @param progress receives the progress from 0 to 1; called very often, on the calling thread
     * @throws SnapshotException if the file is not a usable snapshot
     * @throws RecoveryException if a data directory cannot be recovered, and its database cannot stand in
     */
    public static SnapshotSession open(
            Path path, long revision, char separator, Scheduler scheduler, DoubleConsumer progress)
            throws IOException, InterruptedException {
        if (!Files.exists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        // A recovered file is deleted as soon as it is open, so that it is not left behind if the app is killed.
        try (Backup backup = Backup.recover(path, revision, share -> progress.accept(RECOVERY_SHARE * share))) {
            double done = backup.report().isPresent() ? RECOVERY_SHARE : 0;
            SnapshotIndex index = index(backup, scheduler, share -> progress.accept(done + (1 - done) * share));
            return new SnapshotSession(path, revision, backup, index, separator, scheduler);
        }
    }

    private static SnapshotIndex index(Backup backup, Scheduler scheduler, DoubleConsumer progress)
            throws IOException, InterruptedException {
        Runtime jvm = Runtime.getRuntime();
        long freeBytes = jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
        try {
            return SnapshotIndex.open(
                    backup.file(), freeBytes / 2, task -> scheduler.start("snapshot-hash", task), progress);
        } catch (SnapshotException e) {
            // A refusal that names the damage explains more than the database's error.
            Optional<RecoveryException> refusal =
                    backup.refusal().filter(found -> !found.damage().isEmpty());
            throw refusal.isPresent() ? refusal.get() : e;
        }
    }

    /** Returns an opener that passes this session to a single page, which is then responsible for closing it. */
    public Opener opener() {
        return (updates, _, _) -> {
            feed = updates;
            return this;
        };
    }

    public SnapshotSummary summary() {
        return summary;
    }

    @Override
    public Optional<SnapshotIndex> snapshot() {
        return Optional.of(index);
    }

    @Override
    public Optional<SnapshotSummary> snapshotSummary() {
        return Optional.of(summary);
    }

    @Override
    public ConnectionSettings access() {
        return access;
    }

    @Override
    public Optional<String> clusterId() {
        return Optional.empty();
    }

    @Override
    public boolean hasSameKeys(KeyspaceSession other) {
        return equals(other);
    }

    @Override
    public KeyAccess keys() {
        return keys;
    }

    @Override
    public ConnectionWriteRule writeRule() {
        return writeRule;
    }

    @Override
    public OptionalLong revision() {
        return OptionalLong.of(summary.revision());
    }

    @Override
    public Optional<PastRevisions> pastRevisions() {
        return Optional.of(new EtcdRevisions(client, V3Client::keys));
    }

    @Override
    public Optional<PastKeys> past() {
        return Optional.of(new PastKeys(keys, client));
    }

    @Override
    public Optional<ClusterLeases> leases() {
        return Optional.of(new ClusterLeases(client.leases(), client.leases(), access.scheduler()));
    }

    @Override
    public Optional<ClusterAccounts> accounts() {
        return Optional.of(new ClusterAccounts(
                client.accounts(), client.accounts(), Optional.empty(), AccountsVersion.Unneeded::new));
    }

    /** Reports the session as up to date immediately, because a snapshot never changes. */
    @Override
    public void start() {
        feed.accept(new WatchUpdate.Reload(summary.revision()));
        feed.accept(new WatchUpdate.Live(V3Client.SNAPSHOT, summary.revision()));
    }

    @Override
    public void reconnect() {
        // There is no connection.
    }

    @Override
    public void close() {
        client.close();
        try {
            index.file().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            backup.close();
        }
    }
}
