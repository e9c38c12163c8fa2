package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports keys that have keys below them in the nested formats. */
class NestedExportTest {

    private static final List<String> SEGMENTS = List.of("a", "a", "a-b", "a_", "0", "0", "1", "2", "");

    @TempDir
    private Path folder;

    @Test
    void writesTheKeysBelowAKeyBesideIt() throws Exception {
        List<FileEntry> entries = List.of(
                new FileEntry("db", "postgres"), new FileEntry("db/host", "a"), new FileEntry("db/pool/size", "5"));
        try (Export export = Exports.of(entries, FileFormat.YAML)) {
            assertThat(export.preview()).isEqualTo("""
                    db: "postgres"
                    db/host: "a"
                    db/pool:
                      size: "5"
                    """);
        }
    }

    @ParameterizedTest
    @CsvSource({"YAML, /, FULL", "YAML, :, RELATIVE", "NESTED_JSON, /, RELATIVE", "NESTED_JSON, _, FULL"})
    void importsAsTheSameKeys(FileFormat format, char separator, KeyNames names) throws Exception {
        String directory = separator + "shop";
        for (int seed = 0; seed < 100; seed++) {
            Map<Bytes, Bytes> keys = keys(new Random(seed), directory, separator);
            if (names == KeyNames.FULL && seed % 3 == 0) {
                keys.put(Bytes.of(directory), Bytes.of("own"));
            }
            Path file = folder.resolve("keys." + format.extension());
            try (ExportSource source = source(keys, directory, separator);
                    Export export = ExportLists.apply(
                            ExportAdapter.adapt(source, format, names, LeasedKeys.INCLUDE, separator))) {
                assertThat(export.losses()).as("seed %d", seed).isEqualTo(Losses.NONE);
                export.write(file, _ -> {});
            }

            assertThat(Imports.of(file, names == KeyNames.FULL ? "" : directory, separator))
                    .as("seed %d", seed)
                    .isEqualTo(keys);
        }
    }

    private static Map<Bytes, Bytes> keys(Random random, String directory, char separator) {
        Map<Bytes, Bytes> keys = new TreeMap<>();
        for (int i = 0; i < 12; i++) {
            String name = random.ints(random.nextInt(1, 4), 0, SEGMENTS.size())
                    .mapToObj(index -> separator + SEGMENTS.get(index))
                    .collect(Collectors.joining());
            keys.put(Bytes.of(directory + name), Bytes.of("v" + i));
        }
        return keys;
    }

    private static ExportSource source(Map<Bytes, Bytes> keys, String directory, char separator) {
        ExportSource source = ExportSource.below(Bytes.of(directory + separator), separator);
        keys.forEach((key, value) -> source.entry(
                new KeyRow(TreePath.of(key, separator), Optional.of(value), Optional.empty(), Optional.empty(), 1, 1)));
        return source;
    }
}
