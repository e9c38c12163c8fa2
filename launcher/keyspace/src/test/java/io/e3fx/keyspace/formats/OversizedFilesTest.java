package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input that would exhaust the heap or the disk is rejected with the limit that it exceeds. */
class OversizedFilesTest {

    private static final int MAX_ENTRY_BYTES = FileLimits.MAX_ENTRY_BYTES;

    @TempDir
    private Path folder;

    private long count(String name, String text) throws Exception {
        try (SpooledFile keys =
                new SpooledFile(Files.writeString(folder.resolve(name), text), "", '/', ReadOptions.DEFAULT)) {
            return keys.keyCount();
        }
    }

    /** A tilde stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x.json       | {"a":"       | x          | "}
            x.yaml       | 'a: '        | x          | ~
            x.env        | a=           | x          | ~
            x.properties | a=           | x          | ~
            x.csv        | key,value~a, | x          | ~
            """)
    void rejectsOversizedEntry(String name, String start, String part, String end) {
        String text = start + part.repeat((MAX_ENTRY_BYTES + (1 << 20)) / part.length()) + end;
        assertThatThrownBy(() -> count(name, text.replace('~', '\n'))).hasMessage("ENTRY_TOO_LARGE");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x.json       | {"           | x          | ":1}
            x.yaml       | 'a: >~'      | ' xxxxxx~' | ~
            x.env        | a="          | xxxxxxx~   | "
            x.properties | a=           | xxxxxx\\~  | ~
            x.csv        | key,value~a," | xxxxxxx~  | "
            """)
    void rejectsOversizedNameOrMultilineValue(String name, String start, String part, String end) {
        rejectsOversizedEntry(name, start, part, end);
    }

    @Test
    void acceptsEntryAtTheLimit() throws Exception {
        String value = "x".repeat(MAX_ENTRY_BYTES - 1);
        assertThat(count("x.json", "{\"a\":\"" + value + "\"}")).isOne();
        assertThatThrownBy(() -> count("x.json", "{\"ab\":\"" + value + "\"}")).hasMessage("ENTRY_TOO_LARGE");
    }

    @Test
    void rejectsWhatExpandsFarBeyondItsFile() throws Exception {
        Path aliases = Files.writeString(
                folder.resolve("x.yaml"), "a: &a " + "x".repeat(1 << 20) + "\nb: [" + "*a,".repeat(100) + "]");
        assertThatThrownBy(() -> KeyFiles.read(ImportSource.of(aliases), '/', ReadOptions.DEFAULT))
                .hasMessage("TOTAL_TOO_LARGE");
        assertThatThrownBy(() -> count("x.json", "{\"" + "x".repeat(1 << 16) + "\":[" + "null,".repeat(9000) + "1]}"))
                .hasMessage("TOTAL_TOO_LARGE");
        assertThatThrownBy(() -> count("x.yaml", "a: &a [" + "~,".repeat(200_001) + "]"))
                .hasMessage("ALIASES");
    }

    @Test
    void boundsTheKeysThatListsBecome() throws Exception {
        String items = "1,".repeat(FileLimits.MAX_LIST_KEYS - 1);
        assertThat(count("x.json", "{\"a\":[" + items + "1]}")).isEqualTo(FileLimits.MAX_LIST_KEYS);
        assertThatThrownBy(() -> count("x.json", "{\"a\":[" + items + "1,1]}")).hasMessage("LONG_LISTS");
    }

    @Test
    void rejectsKeyThatIsTooDeepToPreview() throws Exception {
        Path file = Files.writeString(folder.resolve("x.env"), "a/".repeat(100_000) + "a=1");
        assertThatThrownBy(() -> KeyFiles.read(ImportSource.of(file), '/', ReadOptions.DEFAULT))
                .hasMessage("LONG_PATHS");
    }

    @Test
    void rejectsTooManyColumnsAndLevels() {
        assertThatThrownBy(() -> count("x.csv", "key,value\na,b" + ",".repeat(20_000)))
                .hasMessage("TOO_WIDE");
        for (String name : new String[] {"x.json", "x.yaml"}) {
            assertThatThrownBy(() -> count(name, "{\"a\":" + "[".repeat(5000) + "]".repeat(5000) + "}"))
                    .hasMessage("TOO_DEEP");
        }
    }
}
