package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the files that are written when keys are dragged out of the app. */
class OutgoingFilesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys cluster = new KitKeys(kit, ApiVersion.V3);

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void writesKeysAsFilesAndDirectoriesAsFolders(ApiVersion api) throws Exception {
        cluster.use(api);
        cluster.put("/app/motd", "be kind\r\n\u00e4");
        cluster.put("/app/db/url", "postgres");
        List<Path> files = write("/app", "/app/motd");
        assertThat(files).containsExactly(folder.resolve("app"), folder.resolve("motd"));
        assertThat(folder.resolve("app/motd")).hasContent("be kind\r\n\u00e4");
        assertThat(Files.readString(folder.resolve("app/db/url"))).isEqualTo("postgres");
    }

    @Test
    void sanitizesNamesAndStaysInFolder() throws Exception {
        cluster.put("/d/a:b", "1");
        cluster.put("/d/a_b", "2");
        cluster.put("/d/..\\x", "3");
        write("/d");
        try (var inside = Files.list(folder.resolve("d"))) {
            assertThat(inside.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder("a_b", "a_b_", ".._x");
        }
        try (var beside = Files.list(folder)) {
            assertThat(beside).hasSize(1);
        }
    }

    @Test
    void replacesReservedWindowsNames() {
        assertThat(Stream.of("nul", "CON.txt", "aux .tar.gz", "com1", "a.", "a ", "...", "console", "com10", "a.nul")
                        .map(UserFiles::fileName))
                .containsExactly(
                        "nul_", "CON_.txt", "aux_ .tar.gz", "com1_", "a._", "a _", "..._", "console", "com10", "a.nul");
    }

    @Test
    void writesBinaryValueToFileNamedAfterKey() throws Exception {
        cluster.put("plain", Bytes.parse("\"\\xff\\x00a\""));
        assertThat(write("plain")).containsExactly(folder.resolve("plain"));
        assertThat(folder.resolve("plain")).hasBinaryContent(new byte[] {-1, 0, 'a'});
    }

    @Test
    void writesNoFilesUnlessWholeSelectionCanBeReadIntact() throws Exception {
        cluster.use(ApiVersion.V2);
        cluster.putMany(OutgoingFiles.BOUNDS.maxNodes() + 1, number -> "/many/" + number, "1");
        cluster.put("/lost", "\ufffd");
        assertThat(write("/many")).isEmpty();
        assertThat(write("/lost")).isEmpty();
        assertThat(write("/missing")).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    private List<Path> write(String... paths) throws Exception {
        Optional<OutgoingFiles> files =
                OutgoingFiles.read(cluster, Stream.of(paths).map(TreePath::of).toList(), folder);
        if (files.isPresent()) {
            files.get().write();
        }
        return files.map(OutgoingFiles::roots).orElse(List.of());
    }
}
