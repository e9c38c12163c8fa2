package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Arbitrary keys and values survive export and import unchanged, or are reported as losses. */
class RoundTripTest {

    private static final int RUNS = 400;

    private static final List<String> PREFIXES = List.of("", "", "/", "/d", "/d/", "/d//", "d", "//d/e");

    /** Strings with a special meaning in one of the formats, a shell, a spreadsheet or an editor. */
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
            "\uff1d1",
            "Null",
            "C:\\new\\temp",
            "😀x".repeat(400));

    private static final List<String> NAMES = List.of(
            "a",
            "b",
            "A",
            "no",
            "null",
            "0123",
            "db",
            "host",
            "",
            "=x",
            "-1",
            "x y",
            "#",
            "!",
            "a:b",
            "ü",
            "漢",
            "..",
            ".",
            "<<",
            "'",
            "\"",
            "\\",
            "a=b",
            "_",
            "key",
            "value",
            " ",
            "~",
            "Null",
            "kvs",
            "header",
            "revision",
            "count",
            "action",
            "node",
            ".git",
            ".DS_Store",
            "a\nb",
            "a,b",
            "a;b",
            "\t",
            "😀");

    /** Returns the key separator for a seed. Even seeds get a slash, and odd seeds cycle through all separators. */
    private static char separator(int seed) {
        return seed % 2 == 0 ? '/' : TreePath.SEPARATORS.charAt(seed / 2 % TreePath.SEPARATORS.length());
    }

    private static List<FileEntry> entries(int seed) {
        Random random = new Random(seed);
        Map<String, FileEntry> entries = new LinkedHashMap<>();
        int count = 1 + random.nextInt(5);
        for (int i = 0; i < count; i++) {
            String name = join(random, NAMES, 1 + random.nextInt(3), String.valueOf(separator(seed)));
            Bytes value = Bytes.of(join(random, AWKWARD, random.nextInt(4), ""));
            if (random.nextInt(8) == 0) {
                byte[] binary = new byte[1 + random.nextInt(6)];
                random.nextBytes(binary);
                // A byte of 0xf8 or more makes the value invalid UTF-8. As the first byte, 0xf8 to 0xfb also make the
                // base64 text start with "+", so that it looks like a spreadsheet formula.
                binary[0] = (byte) (0xf8 + random.nextInt(8));
                value = random.nextBoolean() ? Bytes.of(binary) : value.concat(Bytes.of(binary));
            }
            Optional<Duration> ttl = random.nextInt(4) == 0 ? Optional.of(Duration.ofSeconds(60)) : Optional.empty();
            entries.put(name, new FileEntry(Bytes.of(name), value, ttl));
        }
        return List.copyOf(entries.values());
    }

    private static String join(Random random, List<String> parts, int count, String between) {
        return random.ints(count, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining(between));
    }

    @ParameterizedTest
    @EnumSource(
            value = FileFormat.class,
            names = {"FOLDER", "KUBERNETES"},
            mode = EnumSource.Mode.EXCLUDE)
    void roundTripsThroughFile(FileFormat format) throws Exception {
        for (int seed = 0; seed < RUNS; seed++) {
            List<FileEntry> entries = entries(seed);
            Export export = Exports.of(entries, format, separator(seed));
            FileContents fitted = Exports.contents(export);
            StringWriter out = new StringWriter();
            export.write(out, () -> false, _ -> {});
            String text = out.toString();
            FileContents read =
                    Imports.read("x." + format.extension(), text.getBytes(StandardCharsets.UTF_8), separator(seed));
            assertThat(sorted(read.entries()))
                    .as("seed %d: %s", seed, text)
                    .isEqualTo(sorted(withTtls(fitted.entries(), format)));
            if (format == FileFormat.PROPERTIES && hasControlEscape(fitted.entries())) {
                assertThat(read.losses().names()).containsOnlyKeys(Loss.ESCAPES);
            } else {
                assertThat(read.losses()).isEqualTo(Losses.NONE);
            }
            assertOnlyReportedLosses(entries, fitted, format, seed);
        }
    }

    private static boolean hasControlEscape(List<FileEntry> entries) {
        return entries.stream()
                .map(entry -> entry.name().text() + entry.value().text())
                .anyMatch(text -> text.matches("(?s).*[\\t\\n\\r\\f].*"));
    }

    /** The app and the command must both arrive at the keys that were exported, unless the export reports a loss. */
    @ParameterizedTest
    @EnumSource(value = FileFormat.class, names = "KUBERNETES", mode = EnumSource.Mode.EXCLUDE)
    void importWithTheExportedPrefixGivesTheSameKeys(FileFormat format, @TempDir Path home) throws Exception {
        int exactCount = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            char separator = separator(seed);
            Random random = new Random(~seed);
            String directory = PREFIXES.get(random.nextInt(PREFIXES.size())).replace('/', separator);
            Bytes prefix = new KeyNaming(false, separator).prefix(directory);
            Map<Bytes, Bytes> keys = new TreeMap<>();
            for (FileEntry entry : entries(seed)) {
                String leading = String.valueOf(separator).repeat(Math.max(0, random.nextInt(6) - 3));
                keys.put(prefix.concat(Bytes.of(leading)).concat(entry.name()), entry.value());
            }
            keys.remove(Bytes.EMPTY);
            Path file = home.resolve(seed + "." + format.extension());
            try (Export export = Exports.below(prefix, keys, format, separator)) {
                if (keys.isEmpty() || !export.losses().equals(Losses.NONE)) {
                    continue;
                }
                export.write(file, _ -> {});
            }
            exactCount++;
            assertThat(Imports.of(file, directory, separator))
                    .as("seed %d, directory %s", seed, directory)
                    .isEqualTo(keys);
        }
        assertThat(exactCount).isGreaterThanOrEqualTo(5);
    }

    @Test
    void roundTripsThroughFolder(@TempDir Path home) throws Exception {
        for (int seed = 0; seed < RUNS / 4; seed++) {
            Path folder = home.resolve("f" + seed);
            List<FileEntry> entries = entries(seed);
            Export export = Exports.of(entries, FileFormat.FOLDER, separator(seed));
            FileContents fitted = Exports.contents(export);
            // Check that no file name can escape the folder. For example, a name with an empty first segment would be
            // an absolute path.
            assertThat(fitted.entries())
                    .as("seed %d", seed)
                    .allSatisfy(entry -> assertThat(entry.name()
                                    .text()
                                    .replace(export.separator(), '/')
                                    .split("/", -1))
                            .doesNotContain("", ".", ".."));
            export.write(folder, _ -> {});
            assertThat(sorted(KeyFiles.read(ImportSource.of(folder), separator(seed), ReadOptions.DEFAULT)
                            .entries()))
                    .as("seed %d", seed)
                    .isEqualTo(sorted(withTtls(fitted.entries(), FileFormat.FOLDER)));
            assertOnlyReportedLosses(entries, fitted, FileFormat.FOLDER, seed);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions")
    void exportedFolderIsAccessibleOnlyToOwner(@TempDir Path home) throws Exception {
        Path folder = home.resolve("secrets");
        Exports.of(List.of(new FileEntry("default/db", "password")), FileFormat.FOLDER, '/')
                .write(folder, _ -> {});

        List<String> modes = new ArrayList<>();
        for (String path : List.of("", "default", "default/db")) {
            modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(path))));
        }
        assertThat(modes).containsExactly("rwx------", "rwx------", "rw-------");
    }

    /** Every key is exported with its name and value, or is reported as omitted or renamed. */
    private static void assertOnlyReportedLosses(
            List<FileEntry> entries, FileContents exported, FileFormat format, int seed) {
        int omitted = exported.losses().count(Loss.BYTES) + exported.losses().count(Loss.UNQUOTABLE);
        assertThat(exported.entries()).as("seed %d", seed).hasSize(entries.size() - omitted);
        assertThat(exported.entries())
                .as("seed %d", seed)
                .extracting(FileEntry::value)
                .isSubsetOf(entries.stream().map(FileEntry::value).toList());
        Bytes prefix = Bytes.of(separator(seed) + "d" + separator(seed));
        UnaryOperator<Bytes> named =
                key -> format == FileFormat.ETCDCTL ? key : Placement.name(key, prefix, separator(seed));
        assertThat(entries)
                .as("seed %d", seed)
                .filteredOn(
                        entry -> !exported.entries().contains(entry.withName(named.apply(prefix.concat(entry.name())))))
                .hasSize(omitted + exported.losses().count(Loss.RENAMED));
    }

    private static List<FileEntry> withTtls(List<FileEntry> entries, FileFormat format) {
        return format.supportsTtl()
                ? entries
                : entries.stream()
                        .map(entry -> new FileEntry(entry.name(), entry.value()))
                        .toList();
    }

    /** Sorts the entries for comparison, because some formats do not preserve their order. */
    private static List<FileEntry> sorted(List<FileEntry> entries) {
        List<FileEntry> sorted = new ArrayList<>(entries);
        sorted.sort(Comparator.comparing(FileEntry::name));
        return sorted;
    }
}
