package io.e3fx.launcher.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.keyspace.formats.SpooledFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SeedOptionsTest {
    @Test
    void seedPrefixIsPrependedToKeysAndRequiresSeed(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("root.yaml"), "app: {a: 1}");
        try (SpooledFile keys = read("--seed=" + file, "--seed-prefix=/")) {
            assertThat(keys.entries(Instant.EPOCH))
                    .map(entry -> entry.key().bytes().text())
                    .containsExactly("/app/a");
        }
        assertThatThrownBy(() -> read("--seed-prefix=/")).hasMessageContaining("needs --seed");
    }

    @ParameterizedTest
    @CsvSource({
        "'/app: {a: 1, b: 2}', /app, /app/app/a, 1",
        "'app: {a: 1}', app/, app/app/a, 1",
        "'/apple: {a: 1}', /app, /app/apple/a, 0",
        "'{/app/a: 1, /web/a: 2}', /app, /app/app/a, 0",
        "'/app: {a: 1}', /, /app/a, 0"
    })
    void warnsIfEveryNameStartsWithThePrefix(String yaml, String prefix, String key, int count, @TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve("app.yaml"), yaml);
        List<String> warnings = new ArrayList<>();
        try (SpooledFile keys = CommandLine.populateCommand(
                        new ClusterOptions(), "--seed=" + file, "--seed-prefix=" + prefix)
                .readSeed(warnings::add)
                .orElseThrow()) {
            assertThat(keys.entries(Instant.EPOCH))
                    .map(entry -> entry.key().bytes().text())
                    .startsWith(key);
        }
        assertThat(warnings).hasSize(count).allMatch(warning -> warning.contains(key));
    }

    @Test
    void seedListsSelectsWhatListsBecomeAndRequiresSeed(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("root.yaml"), "a: [1, 2]");
        try (SpooledFile items = read("--seed=" + file);
                SpooledFile json = read("--seed=" + file, "--seed-lists=JSON")) {
            assertThat(items.keyCount()).isEqualTo(2);
            assertThat(json.keyCount()).isOne();
        }
        assertThatThrownBy(() -> read("--seed-lists=SKIP")).hasMessageContaining("needs --seed");
    }

    @Test
    void seedDocumentsSelectsProfilesAndRequiresSeed(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("root.yaml"), "port: 1\n---\nport: 2\n---\nother: 3");
        assertThatThrownBy(() -> read("--seed=" + file)).hasMessageContainingAll("port has", "--seed-documents");
        try (SpooledFile keys = read("--seed=" + file, "--seed-documents=1,2")) {
            assertThat(keys.keyCount()).isOne();
        }
        assertThatThrownBy(() -> read("--seed-documents=1")).hasMessageContaining("needs --seed");
    }

    private static SpooledFile read(String... arguments) throws Exception {
        return CommandLine.populateCommand(new ClusterOptions(), arguments)
                .readSeed(_ -> {})
                .orElseThrow();
    }
}
