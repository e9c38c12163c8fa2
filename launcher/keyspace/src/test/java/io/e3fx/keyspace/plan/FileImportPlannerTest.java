package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.tree.FileImportPlanner;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FileImportPlannerTest {

    private static final OperationLimits LIMITS = new OperationLimits(new ReadBounds(100, 1000), 1, 4, 10);

    @TempDir
    Path folder;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @ParameterizedTest
    @EnumSource
    void mapsFilesToKeysAndFoldersToDirectories(ApiVersion api) throws Exception {
        keys.use(api);
        Files.createDirectory(folder.resolve("d"));
        Files.writeString(folder.resolve("d/inside"), "\u00e9");
        Files.writeString(folder.resolve("a.json"), "{}");
        keys.put("/t/a.json", "old");
        Plan plan = plan("d", "a.json");
        assertThat(items(plan))
                .extracting(row -> row.target() + " " + row.targetState())
                .containsExactlyInAnyOrder("/t/d FREE", "/t/d/inside FREE", "/t/a.json TAKEN");
        assertThat(plan.unreadable().files()).isEmpty();
    }

    @Test
    void skipsAndListsBinaryOrOversizedFiles() throws Exception {
        Files.write(folder.resolve("bytes"), new byte[] {(byte) 0xff});
        Files.writeString(folder.resolve("ten"), "0123456789");
        Files.writeString(folder.resolve("eleven"), "0123456789x");
        Plan plan = plan("bytes", "ten", "eleven", "missing");
        assertThat(items(plan)).extracting(PlanItem::target).containsExactly(Key.of("/t/ten"));
        assertThat(plan.unreadable().files()).containsExactlyInAnyOrder("bytes", "eleven", "missing");
    }

    @Test
    void rejectsMoreDroppedFilesThanTheLimit() throws Exception {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            Files.writeString(folder.resolve(name), name);
        }
        assertThat(plan("a", "b", "c", "d").keyCount()).isEqualTo(4);
        assertThatThrownBy(() -> plan("a", "b", "c", "d", "e")).isInstanceOf(TooLargeException.class);
    }

    @Test
    void skipsAndReportsMetadataFiles() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("d/.git")).resolve("HEAD"), "ref");
        Files.writeString(folder.resolve("d/.DS_Store"), "");
        Plan plan = plan("d");
        assertThat(items(plan)).extracting(PlanItem::target).containsExactly(Key.of("/t/d"));
        assertThat(plan.unreadable().files()).containsExactlyInAnyOrder("d/.git", "d/.DS_Store");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void importsMountedConfigMapWithoutItsInternals() throws Exception {
        Path data = Files.createDirectories(folder.resolve("d/..2024_05_06_07_08_09.1"));
        Files.writeString(Files.createDirectory(data.resolve("db")).resolve("port"), "1");
        Files.createSymbolicLink(folder.resolve("d/..data"), data.getFileName());
        Files.createSymbolicLink(folder.resolve("d/db"), Path.of("..data/db"));
        Plan plan = plan("d");
        assertThat(items(plan))
                .map(row -> row.target().toString())
                .containsExactlyInAnyOrder("/t/d", "/t/d/db", "/t/d/db/port");
        assertThat(plan.unreadable().files()).isEmpty();
    }

    @Test
    void rejectsDifferentFilesWithTheSameName() {
        assertThat(fault("a/config.json", "b/config.json")).contains(Transfer.Fault.SAME_NAME);
        assertThat(fault("b", "a/config.json", "b/config.json")).contains(Transfer.Fault.SAME_NAME);
        assertThat(fault("a/config.json", "a/config.json")).isEmpty();
    }

    @Test
    void rejectsFolderThatExceedsTheFileLimit() throws Exception {
        Files.createDirectory(folder.resolve("d"));
        for (int i = 0; i < 4; i++) {
            Files.writeString(folder.resolve("d/" + i), "");
        }
        assertThatThrownBy(() -> plan("d")).isInstanceOf(TooLargeException.class);
    }

    private Optional<Transfer.Fault> fault(String... names) {
        FileImportPlanner files =
                new FileImportPlanner(Stream.of(names).map(folder::resolve).toList(), LIMITS);
        return Transfer.into(Plan.Kind.IMPORT, files.names(), TreePath.of("/t"), '/')
                .validate(_ -> false);
    }

    private Plan plan(String... names) throws Exception {
        List<Path> files = List.of(names).stream().map(folder::resolve).toList();
        FileImportPlanner planImport = new FileImportPlanner(files, LIMITS);
        Transfer transfer = Transfer.into(Plan.Kind.IMPORT, planImport.names(), TreePath.of("/t"), '/');
        return new TreePlanner(keys, LIMITS, kit.clock()).plan(transfer, planImport.read(transfer, _ -> {}));
    }

    /** The directories and the puts of a plan. */
    private static List<PlanItem<?>> items(Plan plan) {
        return Stream.<PlanItem<?>>concat(plan.targets().directories().stream(), plan.puts().stream())
                .toList();
    }
}
