package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyNamingTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.csv | key,value;/db/host,1;note,2",
                "a.env | /db/host=1;note=2",
                "a.yaml | /db/host: 1;note: 2",
                "a.json | {\"/db\": {\"host\": 1}, \"note\": 2}"
            })
    void keyDoesNotDependOnOtherRows(String name, String lines) throws Exception {
        assertThat(keys(write(name, lines.replace(';', '\n')), "/staging"))
                .containsExactly("/staging/db/host", "/staging/note");
    }

    @Test
    void wholeKeyInsideTheDirectoryKeepsItsNameWhateverTheOtherRows() throws Exception {
        Path file = write(
                "a.json",
                "{\"kvs\":[{\"key\":\"%s\",\"value\":\"MQ==\"},{\"key\":\"%s\",\"value\":\"MQ==\"}]}"
                        .formatted(
                                Bytes.of("/app/a").base64(), Bytes.of("/db/b").base64()));

        assertThat(keys(file, "/app")).containsExactly("/app/a", "/app/db/b");
        assertThat(warnings(file, "/app")).containsOnlyKeys(Loss.ALREADY_INSIDE);
    }

    @Test
    void rejectsTwoNamesOfOneKey() throws Exception {
        Path file = write("a.env", "/a=1\nB=2\na=3\n");

        assertThatExceptionOfType(InvalidFileException.class)
                .isThrownBy(() -> keys(file, "/app"))
                .satisfies(e -> {
                    assertThat(e.fault()).isEqualTo(Fault.DUPLICATE_KEY);
                    assertThat(e.arguments()).containsExactly("/app/a", 3);
                });
    }

    @Test
    void wholeKeyspaceExportHasNoEmptyName() throws Exception {
        Map<Bytes, Bytes> keys = new TreeMap<>(Map.of(Bytes.of("/db/host"), Bytes.of("1")));
        try (Export export = Exports.below(Bytes.EMPTY, keys, FileFormat.YAML, '/')) {
            assertThat(export.preview()).isEqualTo("/db:\n  host: \"1\"\n");
        }
    }

    /** The files were written by release 1.0, with and without {@code --prefix /services}. */
    @ParameterizedTest
    @ValueSource(strings = {"nested.json", "flat.json", "keys.yaml", "keys.properties", "keys.csv", "etcdctl.json"})
    void earlierExportsImportToTheKeysTheyCameFrom(String name) throws Exception {
        List<String> original = List.of("/services//greeter/a", "/services/db/host", "/services/port");

        assertThat(keys(recorded("prefix-" + name), "/services")).isEqualTo(original);
        assertThat(keys(recorded("all-" + name), "")).isEqualTo(original);
        assertThat(keys(recorded("all-" + name), "/staging"))
                .isEqualTo(original.stream().map(key -> "/staging" + key).toList());
    }

    @Test
    void warnsWhereAnEarlierExportIsAmbiguous() throws Exception {
        assertThat(warnings(recorded("prefix-flat.json"), "/services"))
                .isEqualTo(Map.of(Loss.DOUBLED_SEPARATOR, List.of("/services//greeter/a")));
        assertThat(warnings(recorded("all-keys.yaml"), "/staging")).containsOnlyKeys(Loss.EMPTY_TOP);
        assertThat(warnings(recorded("all-keys.yaml"), "")).isEmpty();
        assertThat(keys(write("a.yaml", "'': {a: 1}"), "/services//")).containsExactly("/services//a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yaml | b: 1                                                             | /app
            a.yaml | {a: null, b: 1}                                                  | /app /app/a /app/a/x
            a.json | [{"key":"/app/b","value":"1"}]                                   | ''
            a.json | {"kvs":[{"key":"L2FwcC9h","value":"MQ==","lease":7}],"count":1}  | /app/a
            """)
    void absenceProvesNothingAboutASkippedKey(String name, String text, String expected) throws Exception {
        assertThat(mayOmit(ImportSource.of(write(name, text)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "LINE", "UNFOLLOWED", "PARTIAL", "NO_VALUE", "LIST", "LEASED"})
    void absenceProvesNothingIfSkippedKeysAreNotNamed(Loss loss) throws Exception {
        Losses losses = new Losses(Map.of(loss, List.of("/app/other")), Map.of(loss, Losses.MAX_NAMES + 1));

        assertThat(mayOmit(new ImportSource.Parsed(List.of(), losses))).isEqualTo("/app /app/a /app/a/x /app/c");
    }

    /** Returns which of the destination's keys an import into /app must not offer to delete. */
    private static String mayOmit(ImportSource source) throws Exception {
        try (SpooledFile file = new SpooledFile(source, "/app", '/', ReadOptions.DEFAULT)) {
            return Stream.of("/app", "/app/a", "/app/a/x", "/app/c")
                    .filter(key -> file.mayOmit(TreePath.of(key)))
                    .collect(Collectors.joining(" "));
        }
    }

    @Test
    void namesTheKeysWhoseValuesReferToAVariable() throws Exception {
        Path file = write("a.env", """
                HOST=db
                BRACES=${OTHER}
                PLAIN=$HOST:80
                QUOTED="$HOST:80"
                LITERAL='${HOST}'
                ESCAPED="\\${HOST}"
                PASSWORD=pa$Word
                """);

        try (SpooledFile keys = new SpooledFile(file, "/app", '/', ReadOptions.DEFAULT)) {
            assertThat(keys.traits().unexpanded())
                    .containsExactlyInAnyOrder(Key.of("/app/BRACES"), Key.of("/app/PLAIN"), Key.of("/app/QUOTED"));
        }
    }

    @Test
    void skipsAndReportsTheEmptyKey() throws Exception {
        Path file = write("a.json", "{\"\": 1, \"a\": 2}");

        assertThat(keys(file, "")).containsExactly("a");
        assertThat(warnings(file, "")).containsOnlyKeys(Loss.NAME);
        assertThat(warnings(write("a.json", "{}"), "")).containsOnlyKeys(Loss.NO_KEYS);
    }

    @Test
    void twoLeadingSeparatorsInAFlatFileStayTwo() throws Exception {
        assertThat(keys(write("a.json", "{\"//a\": 1, \"b\": 2}"), "/app")).containsExactly("/app//a", "/app/b");
    }

    @Test
    void keyBelongsOnlyToTheOutermostListAboveIt() {
        FileLists lists = new FileLists(List.of(Key.of("/a/0"), Key.of("/a"), Key.of("/b")), '/');

        assertThat(lists.isEmpty()).isFalse();
        assertThat(lists.prefixes()).map(Bytes::text).containsExactly("/a/", "/b/");
        assertThat(lists.prefixOf(Key.of("/a/1"))).contains(Bytes.of("/a/"));
        assertThat(lists.prefixOf(Key.of("/ab"))).isEmpty();
    }

    @Test
    void warnsIfEveryNameRepeatsTheDirectory() throws Exception {
        assertThat(warnings(write("a.yaml", "app: {a: 1, b: 2}"), "app"))
                .isEqualTo(Map.of(Loss.REPEATED_DIRECTORY, List.of("app/app/a")));
        assertThat(warnings(write("a.yaml", "{app: {a: 1}, b: 2}"), "app")).isEmpty();
    }

    private static Path recorded(String name) throws Exception {
        return Path.of(KeyNamingTest.class.getResource("earlier/" + name).toURI());
    }

    private Path write(String name, String text) throws Exception {
        return Files.writeString(folder.resolve(name), text);
    }

    private static List<String> keys(Path file, String directory) throws Exception {
        return Imports.of(file, directory, '/').keySet().stream()
                .map(Bytes::text)
                .toList();
    }

    private static Map<Loss, List<String>> warnings(Path file, String directory) throws Exception {
        try (SpooledFile keys = new SpooledFile(file, directory, '/', ReadOptions.DEFAULT)) {
            return keys.losses().names();
        }
    }
}
