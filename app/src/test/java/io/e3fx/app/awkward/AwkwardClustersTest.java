package io.e3fx.app.awkward;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.undo.TasksViewModel;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every bulk-read, write and maintenance feature against every {@link AwkwardCluster}. Add one row to the feature
 * table for each new feature. A row never refers to a specific cluster: it derives the expected result from the
 * cluster's committed state.
 */
class AwkwardClustersTest {

    private static final List<Feature> FEATURES = List.of(
            read("tree listing", ReadFeatures::tree),
            read("search", ReadFeatures::search),
            read("keys expiring soon", ReadFeatures::expiringSoon),
            read("export", ReadFeatures::export),
            read("count", ReadFeatures::count),
            read("storage scan", ReadFeatures::storageScan),
            read("activity", ReadFeatures::activity),
            read("history", ReadFeatures::history),
            read("deleted keys", ReadFeatures::deletedKeys),
            read("compare members", ReadFeatures::compareMembers),
            read("leases", ReadFeatures::leases),
            write("save", WriteFeatures::save),
            write("create", WriteFeatures::create),
            write("delete a directory", writes -> writes.delete("/app"), PlanRun.class),
            write("delete a subdirectory", writes -> writes.delete("/app/dir"), PlanRun.class),
            write("move", WriteFeatures::move, PlanRun.class),
            write("copy", WriteFeatures::copy, PlanRun.class),
            write("import", WriteFeatures::importFile),
            write("restore", WriteFeatures::restore),
            write("compare and apply", WriteFeatures::compareAndApply),
            write("set TTL", WriteFeatures::setTtl, TtlRun.class),
            write("undo a delete", WriteFeatures::undoDelete, JournalDriver.UNDO_JOB),
            write("undo a move", WriteFeatures::undoMove, JournalDriver.UNDO_JOB),
            write("revoke lease", WriteFeatures::revokeLease),
            maintenance("snapshot", MaintenanceFeatures::snapshot),
            maintenance("compact", MaintenanceFeatures::compact),
            maintenance("defragment", MaintenanceFeatures::defragment),
            maintenance("reclaim space", MaintenanceFeatures::reclaimSpace),
            maintenance("move leader", MaintenanceFeatures::moveLeader),
            maintenance("disarm alarm", MaintenanceFeatures::disarmAlarm));

    record Feature(String name, ThrowingConsumer<Cell> check, List<Class<?>> jobs) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Arguments> cells() {
        return FEATURES.stream()
                .flatMap(feature -> Stream.of(AwkwardCluster.values()).map(cluster -> Arguments.of(feature, cluster)));
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("cells")
    void featureIsCorrectOrReportsFailure(Feature feature, AwkwardCluster cluster, @TempDir Path folder) {
        try (Cell cell = new Cell(cluster, folder)) {
            feature.check().accept(cell);
        } catch (Throwable failure) {
            // Name the feature and the cluster, because Surefire identifies a test case only by its index.
            throw new AssertionError(feature + " on " + cluster, failure);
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

    private static Feature read(String name, ThrowingConsumer<Cell> check) {
        return new Feature(name, check, List.of());
    }

    private static Feature write(String name, ThrowingConsumer<WriteFeatures> check, Class<?>... jobs) {
        return new Feature(name, cell -> check.accept(new WriteFeatures(cell)), List.of(jobs));
    }

    private static Feature maintenance(String name, ThrowingConsumer<MaintenanceFeatures> check) {
        return new Feature(name, cell -> check.accept(new MaintenanceFeatures(cell)), List.of());
    }
}
