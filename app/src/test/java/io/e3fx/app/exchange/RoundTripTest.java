package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.Bytes;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is written is read again as it was, whatever keys and values are; what can not go along is told. */
class RoundTripTest {

    private static final int RUNS = 400;

    /** Each means something to one of the formats, a shell, a spreadsheet or an editor. */
    private static final List<String> AWKWARD = List.of(
            "",
            " ",
            "  ",
            "\t",
            "\n",
            "\r\n",
            "\r",
            "\n\n",
            "no",
            "null",
            "~",
            "0123",
            "1e3",
            "true",
            "-",
            "- a",
            "=1+1",
            "+1",
            "-1",
            "@SUM(A1)",
            "'",
            "''",
            "'=",
            "\"",
            "\\",
            "\\n",
            "\\u0041",
            "$HOME",
            "${x}",
            "`id`",
            "$(id)",
            "#",
            " # x",
            "!",
            ":",
            ": ",
            ",",
            ";",
            "|",
            ">",
            "&a",
            "*a",
            "%",
            "?",
            "<<",
            "{",
            "}",
            "[",
            "]",
            "a",
            "key",
            "value",
            "ü",
            "漢字",
            "😀",
            "\u0000",
            "\u0007",
            "\u0085",
            "\u00a0",
            "\u2028",
            "\ufeff",
            "\ufffd",
            "export ",
            "=",
            "a=b",
            "a: b",
            "---",
            "...",
            "2026-01-01",
            "22:22",
            "x\n  y\n",
            "x \ny\n",
            "\uff1d1");

    private static final List<String> NAMES = List.of(
            "a", "b", "A", "no", "null", "0123", "db", "host", "", "=x", "-1", "x y", "#", "!", "a:b", "ü", "漢", "..",
            ".", "<<", "'", "\"", "\\", "a=b", "_", "key", "value");

    private static List<FileEntry> entries(Random random) {
        Map<String, FileEntry> entries = new LinkedHashMap<>();
        int count = 1 + random.nextInt(5);
        for (int i = 0; i < count; i++) {
            String name = join(random, NAMES, 1 + random.nextInt(3), "/");
            Bytes value = Bytes.of(join(random, AWKWARD, random.nextInt(4), ""));
            if (random.nextInt(8) == 0) {
                value = value.concat(Bytes.of(new byte[] {(byte) 0xff, 0, (byte) random.nextInt()}));
            }
            Optional<Duration> ttl = random.nextInt(4) == 0 ? Optional.of(Duration.ofSeconds(60)) : Optional.empty();
            if (!name.isEmpty()) {
                entries.put(name, new FileEntry(Bytes.of(name), value, ttl));
            }
        }
        return List.copyOf(entries.values());
    }

    private static String join(Random random, List<String> parts, int count, String between) {
        return random.ints(count, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining(between));
    }

    @ParameterizedTest
    @EnumSource(value = FileFormat.class, names = "FOLDER", mode = EnumSource.Mode.EXCLUDE)
    void aFileHasWhatWasWritten(FileFormat format) throws Exception {
        for (int seed = 0; seed < RUNS; seed++) {
            List<FileEntry> entries = entries(new Random(seed));
            Export export = Exports.of(entries, format);
            FileContents fitted = Exports.contents(export);
            StringWriter out = new StringWriter();
            export.write(out, () -> false, _ -> {});
            String text = out.toString();
            FileContents read = KeyFiles.read("x." + format.extension(), text.getBytes(StandardCharsets.UTF_8), '/');
            assertThat(sorted(read.entries()))
                    .as("seed %d: %s", seed, text)
                    .isEqualTo(sorted(withTimes(fitted.entries(), format)));
            assertThat(read.losses()).isEqualTo(Losses.NONE);
            int left =
                    fitted.losses().names().getOrDefault(Loss.BYTES, List.of()).size();
            assertThat(fitted.entries()).hasSize(entries.size() - left);
        }
    }

    @Test
    void aFolderHasWhatWasWritten(@TempDir Path home) throws Exception {
        for (int seed = 0; seed < RUNS / 4; seed++) {
            Path folder = home.resolve("f" + seed);
            Export export = Exports.of(entries(new Random(seed)), FileFormat.FOLDER);
            FileContents fitted = Exports.contents(export);
            export.write(folder, _ -> {});
            assertThat(sorted(KeyFiles.read(folder, '/').entries()))
                    .as("seed %d", seed)
                    .isEqualTo(sorted(withTimes(fitted.entries(), FileFormat.FOLDER)));
        }
    }

    private static List<FileEntry> withTimes(List<FileEntry> entries, FileFormat format) {
        return format.hasTimes()
                ? entries
                : entries.stream()
                        .map(entry -> new FileEntry(entry.name(), entry.value()))
                        .toList();
    }

    /** Some formats keep no order. */
    private static List<FileEntry> sorted(List<FileEntry> entries) {
        List<FileEntry> sorted = new ArrayList<>(entries);
        sorted.sort(Comparator.comparing(FileEntry::name));
        return sorted;
    }
}
