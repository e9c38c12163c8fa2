package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.keyspace.syntax.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    void reportsNamesThatAFormatCannotHold() {
        FileEntry[] odd = {new FileEntry(BYTES, Bytes.of("1")), new FileEntry("\0a", "1")};
        assertThat(fit(FileFormat.YAML, odd).losses().counts()).isEqualTo(Map.of(Loss.BYTES, 2));
        assertThat(fit(FileFormat.ETCDCTL, odd).entries()).hasSize(2);

        FileEntry deepest = new FileEntry("a/".repeat(Formats.MAX_DEPTH - 2) + "k", "1");
        FileEntry tooDeep = new FileEntry("b/".repeat(Formats.MAX_DEPTH - 1) + "k", "1");
        assertThat(fit(FileFormat.YAML, deepest, tooDeep).entries()).containsExactly(deepest);
        assertThat(fit(FileFormat.FLAT_JSON, deepest, tooDeep).entries()).hasSize(2);
    }

    @Test
    void keyOfTheExportedDirectoryNeedsFullNames() {
        try (ExportSource source = new ExportSource(List.of(TreePath.of("/d")), '/')) {
            source.entry(row(TreePath.of("/d").asOwnKey(), "1"));
            source.entry(row(TreePath.of("/d/a"), "2"));
            try (Export relative =
                            ExportAdapter.adapt(source, FileFormat.YAML, KeyNames.RELATIVE, LeasedKeys.SKIP, '/');
                    Export full = ExportAdapter.adapt(source, FileFormat.YAML, KeyNames.FULL, LeasedKeys.SKIP, '/');
                    Export complete = ExportAdapter.adaptKeepingAllKeys(
                            source, KeyNames.RELATIVE, LeasedKeys.SKIP, '/', FileFormat.CSV)) {
                assertThat(relative.losses().names()).isEqualTo(Map.of(Loss.OWN_VALUE, List.of("/d")));
                assertThat(full.keyCount()).isEqualTo(2);
                assertThat(complete.keyCount()).isEqualTo(2);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NESTED_JSON", "FLAT_JSON", "YAML", "CSV"})
    void writesFullNamesOnRequest(FileFormat format) throws Exception {
        try (ExportSource source = new ExportSource(List.of(TreePath.of("/shop")), '/')) {
            source.entry(row(TreePath.of("/shop/a"), "1"));
            try (Export export = ExportAdapter.adapt(source, format, KeyNames.FULL, LeasedKeys.SKIP, '/')) {
                assertThat(export.preview()).contains("/shop");
            }
        }
    }

    @Test
    void defaultFormatKeepsAnotherSeparatorInFullNames() {
        try (ExportSource source = ExportSource.below(Bytes.EMPTY, ':')) {
            source.entry(row(TreePath.of(Bytes.of("a:b"), ':'), "1"));
            try (Export export =
                    ExportAdapter.adaptKeepingAllKeys(source, KeyNames.FULL, LeasedKeys.SKIP, ':', FileFormat.CSV)) {
                assertThat(export.format()).isEqualTo(FileFormat.FLAT_JSON);
            }
        }
    }

    @Test
    void reportsMarkersLostBytesAndKeysOfAnExpiringDirectory() {
        try (ExportSource source = new ExportSource(List.of(TreePath.ROOT), '/')) {
            source.entry(row(TreePath.of("/dir"), "etcdv3_dir_$2H#%gRe3*t"));
            source.entry(row(TreePath.of("/lost"), "\ufffd"));
            source.omitted(TreePath.of("/ttl"), TreeSink.Omission.DIRECTORY_TTL);
            source.entry(row(TreePath.of("/ttl/a"), "1"));
            try (Export export = ExportAdapter.adapt(source, FileFormat.CSV, KeyNames.FULL, LeasedKeys.SKIP, '/')) {
                assertThat(export.losses().names())
                        .isEqualTo(Map.of(
                                Loss.MARKER,
                                List.of("/dir"),
                                Loss.LOST_BYTES,
                                List.of("/lost"),
                                Loss.LEASED,
                                List.of("/ttl/a")));
            }
        }
    }

    private static KeyRow row(TreePath key, String value) {
        return new KeyRow(key, Optional.of(Bytes.of(value)), Optional.empty(), Optional.empty(), 1, 1);
    }

    @Test
    void sortsByNameWithTheKeysOfADirectoryBeforeItsMappings() throws Exception {
        try (ExportSource source = new ExportSource(List.of(TreePath.ROOT), '/')) {
            for (String name : List.of("!a", "/a-b/y", "/a", "/a/s/z", "/a/x", "/k10", "/k1", "foo", "zz/y")) {
                TreePath key = name.equals("/a") ? TreePath.of(name).asOwnKey() : TreePath.of(name);
                source.entry(row(key, "v"));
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
