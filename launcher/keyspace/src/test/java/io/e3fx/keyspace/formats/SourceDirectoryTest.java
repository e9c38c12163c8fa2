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
        ReadOptions remembered = remembering(from + separator);
        for (FileFormat format : Stream.of(FileFormat.values())
                .filter(one -> one.writesFullNames(KeyNames.FULL))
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
                try (Export export = ExportLists.apply(
                        ExportAdapter.adapt(source, format, KeyNames.FULL, LeasedKeys.INCLUDE, separator))) {
                    export.write(file, _ -> {});
                }
            }
            assertThat(List.of(
                            keys(file, "", separator, ReadOptions.DEFAULT),
                            keys(file, "", separator, RECEIVED),
                            keys(file, from, separator, remembered)))
                    .as("%s", format)
                    .allMatch(original::equals);
            assertThat(keys(file, to, separator, remembered)).as("%s", format).isEqualTo(moved);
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
                "a.yaml | /env/staging: {host: 1} | /live | /live/env/staging/host",
                "a.yaml | {/app/x: 1, /web/x: 1} | /app | /app/web/x /app/x",
                "a.yaml | /apple/x: 1 | /app | /app/apple/x",
                "a.env | /app/x=1 | /app | /app/x",
                "a.json | {\"//db/host\": 1} | /app | /app//db/host",
                "a.json | {\"/a/x\": 1, \"/b/x\": 1} | /app | /app/a/x /app/b/x",
                "a.json | {\"/a\": 1, \"/a/x\": 1} | /app | /app/a /app/a/x",
                "a.json | {\"/db/host\": 1, \"/db/port\": 1} | /app | /app/db/host /app/db/port"
            })
    void infersNoDirectoryFromAReceivedFile(String name, String text, String destination, String expected)
            throws Exception {
        assertThat(keys(Files.writeString(folder.resolve(name), text), destination, '/', RECEIVED))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/apps/pay/ | /apps/pay/x: 1 | /apps | /apps/pay/x",
                "/app/ | {/app/db/x: 1, /app/y: 1} | /app/db | /app/db/db/x /app/db/y",
                "/app/ | {/app/x: 1, /web/x: 1} | /live | /live/app/x /live/web/x",
                "/ | /app/x: 1 | /live | /live/app/x",
                "/ | {/x: 1, /copy/x: 1} | /copy | /copy/copy/x /copy/x",
                "'' | /app/x: 1 | /live | /live/app/x",
                "'' | app/x: 1 | app | app/x"
            })
    void replacesNoMoreThanTheRememberedDirectory(String exported, String yaml, String destination, String expected)
            throws Exception {
        assertThat(keys(Files.writeString(folder.resolve("a.yaml"), yaml), destination, '/', remembering(exported)))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /env/   | /env/x: 1               | /app/x
            /env/x/ | /env/x: 1               | /app/env/x
            /env/   | {/env/x: 1, /web/x: 1}  | /app/env/x /app/web/x
            ''      | /app/x: 1               | /app/app/x
            """)
    void replacesTheSelectedDirectoryOnlyIfAllNamesAreInIt(String selected, String yaml, String expected)
            throws Exception {
        ReadOptions options = ReadOptions.DEFAULT.replacingSource(
                new SourceDirectory.Hints(Optional.empty(), Optional.of(Bytes.of(selected))));

        assertThat(keys(Files.writeString(folder.resolve("a.yaml"), yaml), "/app", '/', options))
                .containsExactly(expected.split(" "));
    }

    private static ReadOptions remembering(String prefix) {
        return ReadOptions.DEFAULT.replacingSource(
                new SourceDirectory.Hints(Optional.of(Bytes.of(prefix)), Optional.empty()));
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
