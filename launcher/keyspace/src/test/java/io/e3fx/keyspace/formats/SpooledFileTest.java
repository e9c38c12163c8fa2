package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpooledFileTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(
            value = FileFormat.class,
            names = {"FOLDER", "KUBERNETES"},
            mode = EnumSource.Mode.EXCLUDE)
    void readsFileWithMoreKeysThanOnePlanAllows(FileFormat format) throws Exception {
        List<FileEntry> entries = IntStream.rangeClosed(0, FileLimits.MAX_KEYS)
                .mapToObj(i -> new FileEntry("k" + (100_000 + i), "Zürich\n" + i))
                .toList();
        Path file = folder.resolve("keys." + format.extension());
        try (Export export = Exports.of(entries, format)) {
            export.write(file, _ -> {});
        }
        assertThat(read(file, "").stream().map(FileEntry::value).toList())
                .isEqualTo(entries.stream().map(FileEntry::value).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: &d {x: 1, y: 2}\nb:\n  <<: *d\n  y: 3\nc: *d\n",
                "db: {port: 1}\n<<: [{a: 1, <<: {c: 2}}, {a: 3, db: {host: h}}]\n'<<': q\n",
                "---\na: ~\nb: [{c: 1}]\nd: {}\ne: !!binary /w==\nf: &s 0123\ng: *s\n...\n",
                "&top {a: {b: 1}}"
            })
    void streamedYamlHasTheSameKeysAsYamlReadInMemory(String text) throws Exception {
        Path file = Files.writeString(folder.resolve("x.yaml"), text);
        FileContents expected = KeyFiles.read(ImportSource.of(file), '/', ReadOptions.DEFAULT);
        assertThat(read(file, ""))
                .containsExactlyInAnyOrderElementsOf(expected.entries().stream()
                        .map(entry -> new FileEntry(entry.name(), entry.value(), entry.ttl()))
                        .toList());
        try (SpooledFile keys = new SpooledFile(file, "", '/', ReadOptions.DEFAULT)) {
            assertThat(keys.losses()).isEqualTo(expected.losses());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"é\r\n", "a\r\r\nb", "😀\r", "\r\n\n", "a\r\r\r\r\r\r\r\n"})
    void streamedDecodingMatchesInMemoryDecodingAcrossBufferBoundaries(String part) throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            byte[] bytes = ("\uFEFF" + part.repeat(20_000)).getBytes(charset);
            try (BufferedReader in = new TextFile(() -> new ByteArrayInputStream(bytes)).open()) {
                StringWriter text = new StringWriter();
                in.transferTo(text);
                assertThat(text.toString()).isEqualTo(UserFiles.text(bytes));
            }
        }
    }

    @Test
    void rejectsDuplicateKeyAndReportsLineNumber() throws Exception {
        Path file = Files.writeString(folder.resolve(".env"), "b=1\na=1\nb=2\n");
        assertThatExceptionOfType(InvalidFileException.class)
                .isThrownBy(() -> read(file, ""))
                .satisfies(e -> {
                    assertThat(e.fault()).isEqualTo(Fault.DUPLICATE_KEY);
                    assertThat(e.arguments()).containsExactly("b", 3);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=1", "/a=1"})
    void joinsPrefixAndNameWithOneSeparator(String text) throws Exception {
        assertThat(read(Files.writeString(folder.resolve(".env"), text), "/app"))
                .containsExactly(new FileEntry("/app/a", "1"));
    }

    private static List<FileEntry> read(Path file, String prefix) throws InvalidFileException {
        List<FileEntry> entries = new ArrayList<>();
        try (SpooledFile keys = new SpooledFile(file, prefix, '/', ReadOptions.DEFAULT)) {
            keys.entries(Instant.EPOCH)
                    .forEach(entry -> entries.add(
                            new FileEntry(entry.key().bytes(), entry.value().orElseThrow())));
        }
        return entries;
    }
}
