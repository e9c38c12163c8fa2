package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.v3.V3Client;
import io.e3fx.files.AtomicFile;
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
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Imports a seed file into a new cluster. A marker file prevents a partially seeded cluster from being opened again.
 */
final class Seeding {

    private Seeding() {}

    /**
     * If the spec has a seed file, writes the marker file that flags the import as unfinished. Call this before saving
     * the new cluster's record.
     */
    static void begin(ClusterFiles files, ClusterSpec spec) throws IOException {
        Files.deleteIfExists(files.seedingMarker());
        if (spec.seed().isPresent()) {
            AtomicFile.write(files.seedingMarker(), "Delete this file to start the cluster with an incomplete seed.\n");
        }
    }

    static void requireFinished(ClusterFiles files) throws ClusterException {
        if (Files.exists(files.seedingMarker())) {
            throw new ClusterException("this cluster's seed was not imported completely: recreate it with '"
                    + ClusterName.commandLine(
                            "up", String.valueOf(files.folder().getFileName()))
                    + " --fresh --seed FILE', which deletes its data");
        }
    }

    static void run(SpooledFile seed, ClusterLayout layout, BooleanSupplier isCancelled)
            throws ClusterException, InterruptedException {
        List<TaskFailure> failures = new ArrayList<>();
        try (seed;
                V3Client client =
                        new V3Client(layout.endpoints(), layout.access().options())) {
            if (!new FileImport(
                            seed, Plan.Kind.FROM_FILE, client, () -> !failures.isEmpty() || isCancelled.getAsBoolean())
                    .apply(_ -> {}, failures::add)) {
                throw new ClusterException("the seed is incomplete: "
                        + (failures.isEmpty() ? "the members stopped" : TransferTexts.describe(failures.getFirst())));
            }
            Files.deleteIfExists(new ClusterFiles(layout.folder()).seedingMarker());
            AtomicFile.sync(layout.folder());
        } catch (EtcdException | IOException | UncheckedIOException e) {
            throw new ClusterException("the seed is incomplete: " + FailureText.of(e));
        }
    }
}
