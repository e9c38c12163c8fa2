package io.e3fx.launcher.cluster;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.V3Client;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Digests;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.transfer.FileImport;
import io.e3fx.launcher.transfer.TransferTexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Imports a seed file into a new cluster, once. A marker file prevents a partially seeded cluster from being opened
 * again, except to finish importing the same seed.
 */
public final class Seeding {

    /** Why a seed is not imported. */
    public enum Skip {
        SAME_SEED,
        OTHER_SEED,
        /** The cluster was created without a seed, or by a release that did not record it. */
        NO_RECORD
    }

    private Seeding() {}

    /**
     * If the spec has a seed file, writes the marker file that flags the import as unfinished. Call this before saving
     * the new cluster's record.
     */
    static void begin(ClusterFiles files, ClusterSpec spec) throws IOException {
        Files.deleteIfExists(files.seedingMarker());
        Files.deleteIfExists(files.seedDigest());
        if (spec.seed().isPresent()) {
            AtomicFile.write(
                    files.seedingMarker(),
                    "Delete this file to start the cluster with an incomplete seed.\n"
                            + digest(spec.seed().get()) + "\n");
        }
    }

    /** Rejects a partially seeded cluster, unless the spec has its seed. No client can have written to such a cluster. */
    static void requireFinishable(ClusterFiles files, ClusterSpec spec) throws ClusterException, IOException {
        if (!Files.exists(files.seedingMarker())) {
            return;
        }
        List<String> lines = Files.readAllLines(files.seedingMarker());
        if (spec.seed().isEmpty() || !lines.contains(digest(spec.seed().get()))) {
            String up =
                    ClusterName.commandLine("up", String.valueOf(files.folder().getFileName()));
            throw new ClusterException("this cluster's seed was not imported completely: "
                    + (lines.size() > 1 ? "finish it with '" + up + " --seed FILE' and the same keys, or " : "")
                    + "recreate it with '" + up + " --fresh --seed FILE', which deletes its data");
        }
    }

    /** Rejects a partially seeded cluster, unless this is its seed. */
    public static void requireSeedOf(Path folder, SpooledFile seed) throws ClusterException, IOException {
        requireFinishable(new ClusterFiles(folder), ClusterSpec.ANY.withSeed(Optional.of(seed)));
    }

    /** Rejects a partially seeded cluster. */
    public static void requireFinished(Path folder) throws ClusterException, IOException {
        requireFinishable(new ClusterFiles(folder), ClusterSpec.ANY);
    }

    /** Returns why the seed will not be imported into the cluster that was opened with it; empty if it will be. */
    public static Optional<Skip> skip(Path folder, SpooledFile seed) throws IOException {
        ClusterFiles files = new ClusterFiles(folder);
        if (Files.exists(files.seedingMarker())) {
            return Optional.empty();
        }
        if (!Files.exists(files.seedDigest())) {
            return Optional.of(Skip.NO_RECORD);
        }
        return Optional.of(
                Files.readAllLines(files.seedDigest()).contains(digest(seed)) ? Skip.SAME_SEED : Skip.OTHER_SEED);
    }

    /** Hashes what the import writes, so that the file's name, format and comments do not count, but its prefix does. */
    private static String digest(SpooledFile seed) {
        MessageDigest digest = Digests.sha256();
        seed.entries(Instant.EPOCH).forEachOrdered(entry -> {
            Bytes value = entry.value().orElse(Bytes.EMPTY);
            digest.update(ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
                    .putInt(entry.key().bytes().size())
                    .putInt(value.size())
                    .putLong(entry.ttl().map(Duration::toSeconds).orElse(-1L))
                    .array());
            digest.update(entry.key().bytes().toArray());
            digest.update(value.toArray());
        });
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Imports the seed unless the cluster needs none, and closes it. */
    static void run(SpooledFile seed, ClusterLayout layout, BooleanSupplier isCancelled)
            throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(layout.folder());
        if (!Files.exists(files.seedingMarker())) {
            seed.close();
            return;
        }
        List<TaskFailure> failures = new ArrayList<>();
        try (seed;
                V3Client client = new V3Client(
                        new KnownCluster(layout.folder()).endpoints(),
                        new ClusterSetup(layout.folder())
                                .admitted(layout.access().options()));
                FileImport run = new FileImport(seed, Plan.Kind.FROM_FILE, client, isCancelled)) {
            if (!run.apply(_ -> {}, failures::add)) {
                throw new ClusterException("the seed is incomplete: "
                        + (failures.isEmpty() ? "the members stopped" : TransferTexts.describe(failures.getFirst())));
            }
            AtomicFile.write(
                    files.seedDigest(),
                    Files.readAllLines(files.seedingMarker()).getLast() + "\n");
            Files.deleteIfExists(files.seedingMarker());
            AtomicFile.sync(layout.folder());
        } catch (InvalidFileException e) {
            throw new ClusterException("the seed was not imported: " + e.describe(TransferTexts.ENGLISH), e);
        } catch (EtcdException | IOException | UncheckedIOException e) {
            throw new ClusterException("the seed is incomplete: " + StoredPassword.explain(layout.access(), e));
        }
    }
}
