package io.e3fx.app.awkward;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.changes.TasksViewModel;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.JournalDriver;
import io.e3fx.testkit.AwkwardCluster;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every bulk-read, write and maintenance feature against every {@link AwkwardCluster}. Add one row to the feature
 * table for each new feature. A row never refers to a specific cluster: it derives the expected result from the
 * cluster's committed state. It also bounds the feature's sequential round trips on a far cluster with a {@link Crowd}.
 */
class AwkwardClustersTest {

    private static final List<Feature> FEATURES = List.of(
            read("tree listing", 25, ReadFeatures::tree),
            rows("directory counts", 4, RowFeatures::directoryCounts),
            rows("values and TTLs of rows", 16, RowFeatures::valuesAndTtls),
            read("search names", 5, ReadFeatures::searchNames),
            read("search values", 5, ReadFeatures::search),
            read("keys expiring soon", 12, ReadFeatures::expiringSoon),
            read("export", 6, ReadFeatures::export),
            read("export with TTLs", 12, ReadFeatures::exportWithTtls),
            read("export a selection", 15, ReadFeatures::exportSelection),
            read("count", 4, ReadFeatures::count),
            read("storage scan", 15, ReadFeatures::storageScan),
            read("activity", 10, ReadFeatures::activity),
            read("history", 4, ReadFeatures::history),
            read("deleted keys", 5, ReadFeatures::deletedKeys),
            read("compare members", 4, ReadFeatures::compareMembers),
            read("leases", 8, ReadFeatures::leases),
            read("TTLs of a past revision", 16, ReadFeatures::pastTtls),
            read("users and roles", 8, ReadFeatures::accounts),
            write("save", 7, WriteFeatures::save),
            write("create", 3, WriteFeatures::create),
            write("preview a delete", 10, WriteFeatures::onlyPreviewDeletion),
            write("delete a directory", 25, writes -> writes.delete("/app"), PlanRun.class),
            write("delete a subdirectory", 25, writes -> writes.delete("/app/dir"), PlanRun.class),
            write("delete a selection", 40, WriteFeatures::deleteSelection, PlanRun.class),
            write("move", 16, WriteFeatures::move, PlanRun.class),
            write("preview a copy", 10, WriteFeatures::onlyPreviewCopy),
            write("copy", 15, WriteFeatures::copy, PlanRun.class),
            write("copy a selection", 16, WriteFeatures::copySelection, PlanRun.class),
            write("import with TTLs", 16, WriteFeatures::importWithTtls),
            write("import", 16, WriteFeatures::importFile),
            write("restore", 12, WriteFeatures::restore),
            write("compare and apply", 20, WriteFeatures::compareAndApply),
            write("set TTL", 20, WriteFeatures::setTtl, TtlRun.class),
            write("undo a delete", 8, WriteFeatures::undoDelete, JournalDriver.UNDO_JOB),
            write("undo a move", 10, WriteFeatures::undoMove, JournalDriver.UNDO_JOB),
            write("revoke lease", 12, WriteFeatures::revokeLease),
            maintenance("snapshot", 4, MaintenanceFeatures::snapshot),
            maintenance("compact", 3, MaintenanceFeatures::compact),
            maintenance("defragment", 15, MaintenanceFeatures::defragment),
            maintenance("reclaim space", 32, MaintenanceFeatures::reclaimSpace),
            maintenance("move leader", 3, MaintenanceFeatures::moveLeader),
            maintenance("disarm alarm", 3, MaintenanceFeatures::disarmAlarm));

    /** @param maxRoundTrips how long the user may wait for the feature on a {@linkplain Cell#far far cluster} */
    record Feature(String name, int maxRoundTrips, ThrowingConsumer<Cell> check, List<Class<?>> jobs) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Arguments> sampledCells() {
        return cells(AwkwardClustersTest::isSampled);
    }

    static Stream<Arguments> remainingCells() {
        return cells((feature, cluster) -> !isSampled(feature, cluster));
    }

    /** Selects every third cluster for each feature. Adding a feature does not change the selection of the others. */
    private static boolean isSampled(Feature feature, AwkwardCluster cluster) {
        return Math.floorMod(feature.name().hashCode(), 3) == cluster.ordinal() % 3;
    }

    private static Stream<Arguments> cells(BiPredicate<Feature, AwkwardCluster> isSelected) {
        return FEATURES.stream()
                .flatMap(feature -> Stream.of(AwkwardCluster.values())
                        .filter(cluster -> isSelected.test(feature, cluster))
                        .map(cluster -> Arguments.of(feature, cluster)));
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("sampledCells")
    void featureIsCorrectOrReportsFailure(Feature feature, AwkwardCluster cluster, @TempDir Path folder) {
        try (Cell cell = new Cell(cluster, folder)) {
            feature.check().accept(cell);
        } catch (Throwable failure) {
            // Name the feature and the cluster, because Surefire identifies a test case only by its index.
            throw new AssertionError(feature + " on " + cluster, failure);
        }
    }

    @Tag("long")
    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("remainingCells")
    void featureIsCorrectOnRemainingClusters(Feature feature, AwkwardCluster cluster, @TempDir Path folder) {
        featureIsCorrectOrReportsFailure(feature, cluster, folder);
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @FieldSource("FEATURES")
    void featureStaysWithinItsRoundTrips(Feature feature, @TempDir Path folder) {
        assertThat(feature.maxRoundTrips())
                .as("the bound of %s, which must rule out a round trip per key, lease or row", feature)
                .isBetween(1, Crowd.SIZE / 2);
        try (Cell cell = Cell.far(folder)) {
            feature.check().accept(cell);
            assertThat(cell.roundTrips()).as("sequential round trips").isBetween(1L, (long) feature.maxRoundTrips());
        } catch (Throwable failure) {
            throw new AssertionError(feature + " on a far cluster", failure);
        }
    }

    /**
     * Checks that every class that implements {@link Job} appears in {@code FEATURES}. Jobs written as lambdas are not
     * detected.
     */
    @Test
    void featureTableCoversEveryJob() throws Exception {
        List<String> jobs = new ArrayList<>();
        for (Class<?> inModule : List.of(Job.class, TasksViewModel.class)) {
            Path location = Path.of(
                    inModule.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(location)) {
                jobs.addAll(jobsIn(location));
            } else {
                try (var jar = FileSystems.newFileSystem(location)) {
                    jobs.addAll(jobsIn(jar.getPath("/")));
                }
            }
        }

        assertThat(jobs)
                .hasSameElementsAs(FEATURES.stream()
                        .flatMap(feature -> feature.jobs().stream())
                        .map(Class::getName)
                        .toList());
    }

    private static List<String> jobsIn(Path classes) throws IOException {
        List<String> jobs = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                var type = ClassFile.of().parse(file);
                if (type.interfaces().stream().anyMatch(each -> className(each).equals(Job.class.getName()))) {
                    jobs.add(className(type.thisClass()));
                }
            }
        }
        return jobs;
    }

    private static String className(ClassEntry entry) {
        return entry.asInternalName().replace('/', '.');
    }

    private static Feature read(String name, int maxRoundTrips, ThrowingConsumer<Cell> check) {
        return new Feature(name, maxRoundTrips, check, List.of());
    }

    private static Feature rows(String name, int maxRoundTrips, ThrowingConsumer<RowFeatures> check) {
        return new Feature(name, maxRoundTrips, cell -> check.accept(new RowFeatures(cell)), List.of());
    }

    private static Feature write(
            String name, int maxRoundTrips, ThrowingConsumer<WriteFeatures> check, Class<?>... jobs) {
        return new Feature(name, maxRoundTrips, cell -> check.accept(new WriteFeatures(cell)), List.of(jobs));
    }

    private static Feature maintenance(String name, int maxRoundTrips, ThrowingConsumer<MaintenanceFeatures> check) {
        return new Feature(name, maxRoundTrips, cell -> check.accept(new MaintenanceFeatures(cell)), List.of());
    }
}
