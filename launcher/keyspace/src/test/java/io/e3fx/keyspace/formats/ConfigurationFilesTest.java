package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.task.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFilesTest {

    private static final Messages TEXTS = (_, arguments) -> Arrays.toString(arguments);

    @TempDir
    private Path folder;

    private SpooledFile read(String name, String text, String documents) throws Exception {
        return new SpooledFile(
                Files.writeString(folder.resolve(name), text), "", '/', ReadOptions.parse(ListMode.KEYS, documents));
    }

    private List<String> keys(String name, String text, String documents) throws Exception {
        try (SpooledFile file = read(name, text, documents)) {
            return file.entries(Instant.EPOCH)
                    .map(entry -> entry.key().bytes() + "="
                            + entry.value().orElseThrow().text())
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.json", "x.jsonc"})
    void readsJsonWithCommentsAndTrailingCommas(String name) throws Exception {
        assertThat(keys(name, "// top\n{\"a\": \"x://y/*z*/\", /* b */ \"b\": [1,],} // end", ""))
                .containsExactly("a=x://y/*z*/", "b/0=1");
        assertThatThrownBy(() -> keys(name, "{\"b\": [1,,2]}", "")).hasMessage("SYNTAX");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{domains: []}", "{domains: null}", "{domains: [null], options: null}"})
    void keepsMappingThatGivesNoOtherKey(String tls) throws Exception {
        assertThat(keys("x.yml", "a: {tls: " + tls + "}", "")).containsExactly("a/tls=");
        assertThat(keys("x.yml", "a: {tls: " + tls + "}\n---\nb: [{}, {}]", ""))
                .containsExactly("a/tls=", "b/0=", "b/1=");
    }

    @Test
    void emptyMappingGivesNoKeyIfAnotherDocumentFillsIt() throws Exception {
        String text = "tls: {}\ntls-a: 1\nx: {}\n---\ntls: {a: null, b: 1}\nx: {y: {}}\n";
        assertThat(keys("x.yml", text, "")).containsExactly("tls-a=1", "tls/b=1", "x/y=");
        assertThat(keys("x.yml", "tls: {a: null}\n---\ntls: 1", "1,2")).containsExactly("tls=1");
    }

    @Test
    void mergeKeepsEmptyMappingsListsAndLosses() throws Exception {
        String text = "a: {}\nb: {}\n---\nlist: [1]\nnone: null\n";
        assertThat(keys("x.yml", text, "")).containsExactly("a=", "b=", "list/0=1");
        try (SpooledFile file = read("x.yml", text, "")) {
            assertThat(file.lists().prefixes()).map(Bytes::text).containsExactly("list/");
            assertThat(file.losses().names()).containsOnlyKeys(Loss.EMPTY_MAPPING, Loss.NO_VALUE, Loss.MERGED);
        }
    }

    @Test
    void mergesDocumentsThatAgree() throws Exception {
        String text =
                "---\n---\na: {b: 1}\nl: [{x: 1, y: 2}]\n---\n# none\n---\na: {b: 1, c: 2}\nl: [{y: 2, x: 1}]\n---\n";
        assertThat(keys("x.yml", text, "")).containsExactly("a/b=1", "a/c=2", "l/0/x=1", "l/0/y=2");
        assertThat(Imports.of(folder.resolve("x.yml"), "", '/')).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1]", "[2, 1]", "[]", "1", "null", "[3]\n---\na: [1, 2]"})
    void rejectsDocumentsThatDisagree(String value) {
        assertThatThrownBy(() -> keys("x.yml", "a: [1, 2]\n---\na: " + value, ""))
                .hasMessage("DOCUMENTS");
    }

    @Test
    void laterSelectedDocumentReplacesValuesAndWholeLists() throws Exception {
        String text = "a: 1\nb: 1\nl: [x, y]\n---\na: 2\nc: 2\n---\n---\na: 3\nl: [z]\n";
        assertThat(keys("x.yml", text, "1, 3")).containsExactly("a=3", "b=1", "l/0=z");
        assertThat(keys("x.yml", text, "3,2")).containsExactly("a=2", "c=2", "l/0=z");
        assertThat(keys("x.yml", "z: 1\n---\na: 2\nb: 2\nz: 2", "1,2")).contains("z=2");
        try (SpooledFile file = read("x.yml", text, "1,3")) {
            assertThat(file.losses().names())
                    .isEqualTo(Map.of(Loss.DOCUMENT, List.of("2"), Loss.OVERRIDDEN, List.of("a", "l")));
        }
        assertThatThrownBy(() -> keys("x.yml", text, "4")).hasMessage("NO_DOCUMENT");
        assertThatThrownBy(() -> keys("x.env", "a=1", "2")).hasMessage("NO_DOCUMENT");
        assertThatThrownBy(() -> keys("x.yml", text, "prod")).hasMessage("DOCUMENT_NUMBERS");
        assertThatThrownBy(() -> keys("x.yml", "a: 1\na: 2\n---\nb: 1", "1,2")).hasMessage("DUPLICATE_KEY");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:\n  b:\u00a01\n  c: 2\n", "a: 1\nbbb:\u00a01\nc: 2\n"})
    void namesNoBreakSpaceThatCausesSyntaxError(String text) {
        assertThatThrownBy(() -> keys("x.yml", text, ""))
                .isInstanceOfSatisfying(
                        InvalidFileException.class,
                        e -> assertThat(e.describe(TEXTS)).contains("2, 5, a no-break space"));
    }

    @Test
    void namesEverySkippedEntry() throws Exception {
        List<String> names = IntStream.range(0, 500).mapToObj(i -> "k" + i).toList();
        try (SpooledFile file = read("x.yml", String.join(":\n", names) + ":", "")) {
            assertThat(file.losses().fullList(Loss.NO_VALUE, TEXTS)).isEqualTo(names);
        }
    }

    @Test
    void countsSkippedEntriesBeyondTheMemoryLimit() {
        Losses.Collector losses = Losses.Collector.ofImport(Losses.NONE);
        String name = "x".repeat(Losses.MAX_SKIPPED_BYTES / 100);
        IntStream.range(0, Losses.MAX_NAMES + 107).forEach(_ -> losses.add(Loss.NO_VALUE, name));
        assertThat(losses.losses().fullList(Loss.NO_VALUE, TEXTS).getLast()).isEqualTo("[7]");
    }
}
