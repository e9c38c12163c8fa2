package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceDirectoryTest {
    private static final ReadOptions RECEIVED =
            ReadOptions.DEFAULT.replacingSource(new SourceDirectory.Hints(Optional.empty(), Optional.empty()));
    private static final ReadOptions REMEMBERED = ReadOptions.DEFAULT.replacingSource(
            new SourceDirectory.Hints(Optional.of(KeyNames.FULL), Optional.empty()));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "/, /staging, /production, / //odd /db/0 /db/1 /port",
        "/, /staging, /production, /db/host",
        "/, /env/staging, /env/production, /db/host /db/port",
        "/, /staging, /env/production, /db/host /db/port",
        "/, /staging/db, /production/db, /host /port",
        "., env.staging, env.production, .db.host .db.port",
        "/, staging, production, /db/host /port",
        ":, env:staging, env:production, :db:host :port"
    })
    void fullNamesReturnToTheirDirectoryOrMoveToAnother(char separator, String from, String to, String names)
            throws Exception {
        List<String> original = Stream.of(names.split(" ")).map(from::concat).toList();
        List<String> moved = Stream.of(names.split(" ")).map(to::concat).toList();
        for (FileFormat format : Stream.of(FileFormat.values())
                .filter(FileFormat::offersFullNames)
                .toList()) {
            Path file = folder.resolve("keys." + format.extension());
            try (ExportSource source = ExportSource.below(Bytes.of(from + separator), separator)) {
                original.forEach(key -> source.entry(new KeyRow(
                        TreePath.of(Bytes.of(key), separator),
                        Optional.of(Bytes.of("1")),
                        Optional.empty(),
                        Optional.empty(),
                        1,
                        1)));
                try (Export export = ExportLists.apply(ExportAdapter.adapt(source, format, KeyNames.FULL, separator))) {
                    export.write(file, _ -> {});
                }
            }
            assertThat(List.of(
                            keys(file, "", separator, ReadOptions.DEFAULT),
                            keys(file, "", separator, RECEIVED),
                            keys(file, from, separator, RECEIVED)))
                    .as("%s", format)
                    .allMatch(original::equals);
            assertThat(keys(file, to, separator, from.startsWith("/") && format.isTree() ? RECEIVED : REMEMBERED))
                    .as("%s", format)
                    .isEqualTo(moved);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.yaml | db: {host: 1} | /app | /app/db/host",
                "a.yaml | db: {host: 1} | app | app/db/host",
                "a.yaml | /db/host: 1 | /app | /app/db/host",
                "a.yaml | /db: {host: 1} | / | /db/host",
                "a.yaml | /env/staging: {host: 1} | /live | /live/host",
                "a.json | {\"//db/host\": 1} | /app | /app//db/host",
                "a.json | {\"/a/x\": 1, \"/b/x\": 1} | /app | /app/a/x /app/b/x",
                "a.json | {\"/a\": 1, \"/a/x\": 1} | /app | /app/a /app/a/x",
                "a.json | {\"/db/host\": 1, \"/db/port\": 1} | /app | /app/db/host /app/db/port"
            })
    void replacesOnlyWhatLooksLikeAnExportedDirectory(String name, String text, String destination, String expected)
            throws Exception {
        assertThat(keys(Files.writeString(folder.resolve(name), text), destination, '/', RECEIVED))
                .containsExactly(expected.split(" "));
    }

    private static List<String> keys(Path file, String destination, char separator, ReadOptions options)
            throws InvalidFileException {
        try (SpooledFile keys = new SpooledFile(file, destination, separator, options)) {
            return keys.entries(Instant.EPOCH)
                    .map(entry -> entry.key().bytes().text())
                    .toList();
        }
    }
}
