package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that data that a format cannot represent is reported before anything is written. */
class ExportAdapterTest {

    private static final Bytes BYTES = Bytes.of(new byte[] {(byte) 0xff});

    private static FileContents fit(FileFormat format, FileEntry... entries) {
        return Exports.contents(Exports.of(List.of(entries), format));
    }

    private static List<String> names(FileContents contents) {
        return contents.entries().stream().map(entry -> entry.name().text()).toList();
    }

    @Test
    void renamesFileThatCollidesWithFolder() {
        FileContents fitted =
                fit(FileFormat.FOLDER, new FileEntry("a", "1"), new FileEntry("a/b", "2"), new FileEntry("a_", "3"));
        assertThat(names(fitted)).containsExactly("a__", "a/b", "a_");
        assertThat(fitted.losses().names()).isEqualTo(Map.of(Loss.RENAMED, List.of("a \u2192 a__")));
        assertThat(names(fit(FileFormat.FLAT_JSON, new FileEntry("a", "1"), new FileEntry("a/b", "2"))))
                .containsExactly("a", "a/b");
    }

    @Test
    void convertsKeysToValidVariableNames() {
        FileContents fitted = fit(
                FileFormat.ENV,
                new FileEntry("db/host", "1"),
                new FileEntry("db_host", "2"),
                new FileEntry("1st", "3"));
        assertThat(names(fitted)).containsExactly("_1st", "db_host_", "db_host");
        assertThat(fitted.losses().names().get(Loss.RENAMED)).hasSize(2);
    }

    @Test
    void reportsUnsupportedBinaryValuesAndTtls() {
        FileEntry bytes = new FileEntry(Bytes.of("bytes"), BYTES);
        FileEntry timed = new FileEntry(Bytes.of("timed"), Bytes.of("1"), Optional.of(Duration.ofSeconds(9)));
        assertThat(fit(FileFormat.PROPERTIES, bytes, timed).losses().names())
                .isEqualTo(Map.of(Loss.BYTES, List.of("bytes"), Loss.TTL, List.of("/d/timed")));
        assertThat(fit(FileFormat.CSV, bytes, timed).losses()).isEqualTo(Losses.NONE);
        assertThat(names(fit(FileFormat.ENV, new FileEntry("nul", "a\0b")))).isEmpty();
    }

    @Test
    void sortsByNameWithTheKeysOfADirectoryBeforeItsMappings() throws Exception {
        try (ExportSource source = new ExportSource(List.of(TreePath.ROOT), '/')) {
            for (String name : List.of("!a", "/a-b/y", "/a", "/a/s/z", "/a/x", "/k10", "/k1", "foo", "zz/y")) {
                TreePath key = name.equals("/a") ? TreePath.of(name).asOwnKey() : TreePath.of(name);
                source.entry(new KeyRow(key, Optional.of(Bytes.of("v")), Optional.empty(), Optional.empty(), 1, 1));
            }
            assertThat(names(Exports.contents(ExportAdapter.adapt(
                            source, FileFormat.FLAT_JSON, KeyNames.RELATIVE, LeasedKeys.INCLUDE, '/'))))
                    .hasSize(9)
                    .isSorted();
            assertThat(names(Exports.contents(ExportAdapter.adapt(
                            source, FileFormat.NESTED_JSON, KeyNames.RELATIVE, LeasedKeys.SKIP, '/'))))
                    .containsExactly("!a", "/a", "/a/x", "/k1", "/k10", "foo", "/a-b/y", "/a/s/z", "zz/y");
            assertThat(names(Exports.contents(ExportAdapter.adapt(
                            source, FileFormat.PROPERTIES, KeyNames.RELATIVE, LeasedKeys.INCLUDE, '/'))))
                    .isSorted();
            assertThat(ExportAdapter.adapt(source, FileFormat.YAML, KeyNames.RELATIVE, LeasedKeys.INCLUDE, '/')
                            .preview())
                    .isEqualTo("""
                    "!a": "v"
                    /a: "v"
                    /a/x: "v"
                    /k1: "v"
                    /k10: "v"
                    foo: "v"
                    /a-b:
                      "y": "v"
                    /a/s:
                      z: "v"
                    zz:
                      "y": "v"
                    """);
        }
    }

    /** Recorded with docker compose and bash. */
    @Test
    void quotesVariablesSoThatComposeAndShellsAgree() throws Exception {
        List<FileEntry> entries = List.of(
                new FileEntry("A", "C:\\data\\"),
                new FileEntry("B", "`id` $HOME\\\\"),
                new FileEntry("C", "it's $5"),
                new FileEntry("D", "it's `id`"),
                new FileEntry("E", "`id`\\"));
        try (Export export = Exports.of(entries, FileFormat.ENV)) {
            assertThat(export.preview().lines())
                    .containsExactly("A=\"C:\\\\data\\\\\"", "B='`id` $HOME\\\\'", "C=\"it's \\$5\"");
            assertThat(export.losses().names()).isEqualTo(Map.of(Loss.UNQUOTABLE, List.of("D", "E")));
        }
    }

    @Test
    void writesNoFileThatAnImportTakesForMacMetadata() {
        assertThat(UserFiles.isMetadata("._host")).isTrue();
        assertThat(names(fit(FileFormat.FOLDER, new FileEntry("._host", "1")))).containsExactly("_._host");
    }

    @Test
    void exportsKeyNamedSlashAsFileNamedUnderscore() {
        assertThat(names(fit(FileFormat.FOLDER, new FileEntry("/", "1")))).containsExactly("_");
    }

    @Test
    void makesFileNamesUniqueIgnoringCase() {
        FileContents fitted =
                fit(FileFormat.FOLDER, new FileEntry("A", "1"), new FileEntry("a", "2"), new FileEntry("x:y/..", "3"));
        assertThat(names(fitted)).containsExactly("A", "a_", "x_y/_");
    }
}
