package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExportTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @EnumSource
    void cancelledExportLeavesTargetUnchanged(FileFormat format) throws Exception {
        Path file = Files.writeString(home.resolve("old"), "before");
        Export export = Exports.of(List.of(new FileEntry("a", "1"), new FileEntry("b", "2")), format);
        Path place = format == FileFormat.FOLDER ? home.resolve("new") : file;
        try {
            assertThatIOException()
                    .isThrownBy(() ->
                            export.write(place, _ -> Thread.currentThread().interrupt()));
        } finally {
            var _ = Thread.interrupted();
        }
        assertThat(file).hasContent("before");
        assertThat(home.toFile().list()).containsExactly("old");
    }

    /** No write notices this interruption, because none follows it. */
    @Test
    void folderExportCancelledBetweenFilesLeavesNoFolder() {
        try (Export export = Exports.of(List.of(new FileEntry("a", "1")), FileFormat.FOLDER)) {
            Thread.currentThread().interrupt();
            assertThatIOException().isThrownBy(() -> export.write(home.resolve("new"), _ -> {}));
        } finally {
            var _ = Thread.interrupted();
        }
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void skipsLeasedKeyWhoseTtlIsUnknown() {
        try (ExportSource source = new ExportSource(List.of(TreePath.ROOT), '/')) {
            source.entry(new KeyRow(
                    TreePath.of("/a"),
                    new KeyEntry(
                            TreePath.of("/a").key(),
                            Optional.of(Bytes.of("v")),
                            Optional.empty(),
                            Optional.empty(),
                            1,
                            1,
                            7,
                            1)));
            assertThat(ExportAdapter.adapt(source, FileFormat.CSV, KeyNames.FULL, LeasedKeys.SKIP, '/')
                            .losses()
                            .names())
                    .containsEntry(Loss.LEASED, List.of("/a"));
        }
    }
}
