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
        assertThat(names(fitted)).containsExactly("a__", "a_", "a/b");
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
        assertThat(names(fitted)).containsExactly("db_host", "_1st", "db_host_");
        assertThat(fitted.losses().names().get(Loss.RENAMED)).hasSize(2);
    }

    @Test
    void reportsUnsupportedBinaryValuesAndTtls() {
        FileEntry bytes = new FileEntry(Bytes.of("bytes"), BYTES);
        FileEntry timed = new FileEntry(Bytes.of("timed"), Bytes.of("1"), Optional.of(Duration.ofSeconds(9)));
        assertThat(fit(FileFormat.PROPERTIES, bytes, timed).losses().names())
                .isEqualTo(Map.of(Loss.BYTES, List.of("bytes"), Loss.TTL, List.of("timed")));
        assertThat(fit(FileFormat.CSV, bytes, timed).losses()).isEqualTo(Losses.NONE);
        assertThat(names(fit(FileFormat.ENV, new FileEntry("nul", "a\0b")))).isEmpty();
    }

    @Test
    void keepsTheOrderOfEarlierReleasesExceptForYamlDirectories() throws Exception {
        try (ExportSource source = new ExportSource(List.of(TreePath.ROOT), '/', true)) {
            for (String name : List.of("!a", "/a-b/y", "/a", "/a/s/z", "/a/x", "/k10", "/k1", "foo", "zz/y")) {
                TreePath key = name.equals("/a") ? TreePath.of(name).asOwnKey() : TreePath.of(name);
                source.entry(new KeyRow(key, Optional.of(Bytes.of("v")), Optional.empty(), Optional.empty(), 1, 1));
            }
            assertThat(names(Exports.contents(
                            ExportAdapter.adapt(source, FileFormat.FLAT_JSON, KeyNames.RELATIVE, '/'))))
                    .containsExactly("!a", "/k10", "/k1", "foo", "zz/y", "/a/x", "/a", "/a/s/z", "/a-b/y");
            assertThat(names(Exports.contents(
                            ExportAdapter.adapt(source, FileFormat.PROPERTIES, KeyNames.RELATIVE, '/'))))
                    .isSorted();
            assertThat(ExportAdapter.adapt(source, FileFormat.YAML, KeyNames.RELATIVE, '/')
                            .preview())
                    .isEqualTo("""
                    "!a": "v"
                    /k10: "v"
                    /k1: "v"
                    foo: "v"
                    /a/x: "v"
                    /a: "v"
                    /a-b:
                      "y": "v"
                    /a/s:
                      z: "v"
                    zz:
                      "y": "v"
                    """);
        }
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
