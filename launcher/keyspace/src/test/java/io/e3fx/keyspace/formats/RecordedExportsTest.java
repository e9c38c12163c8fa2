package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports the exports of 1.5.0 and 1.6.0, which earlier/README.md describes, as an app that does not remember them. */
class RecordedExportsTest {
    private static final ReadOptions RECEIVED =
            ReadOptions.DEFAULT.replacingSource(new SourceDirectory.Hints(Optional.empty(), Optional.empty()));

    /**
     * The first row whose pattern occurs in a file's path applies. The columns are what precedes {@code port} in its key:
     * without a destination, in the keys' own directory, there with the command, and in another directory.
     */
    private static final String TABLE = """
            /slash/etcdctl                          ; /app/  ; /app/       ; /app/       ; /live/app/
            /no-slash/etcdctl                       ; app/   ; app/        ; app/        ; live/app/
            1.6.0/app-.*/slash/.*(json|yaml|csv)    ; /app/  ; /app/       ; /app/app/   ; /live/app/
            1.6.0/app-.*/no-slash/.*(json|yaml|csv) ; app/   ; app/app/    ; app/app/    ; live/app/
            -directory/slash/                       ;        ; /app/       ; /app/       ; /live/
            -directory/no-slash/                    ;        ; app/        ; app/        ; live/
            command-all/slash/env                   ; _app_  ; /app/_app_  ; /app/_app_  ; /live/_app_
            command-all/slash/folder                ; _/app/ ; /app/_/app/ ; /app/_/app/ ; /live/_/app/
            command-all/slash/                      ; /app/  ; /app/       ; /app/app/   ; /live/app/
            app-all/slash/env                       ; app_   ; /app/app_   ; /app/app_   ; /live/app_
            app-all/slash/                          ; app/   ; /app/app/   ; /app/app/   ; /live/app/
            -all/no-slash/env                       ; app_   ; app/app_    ; app/app_    ; live/app_
            -all/no-slash/                          ; app/   ; app/app/    ; app/app/    ; live/app/
            """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void unpack() throws IOException {
        try (var zip = new ZipInputStream(RecordedExportsTest.class.getResourceAsStream("earlier/exports.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    static List<String> files() {
        List<String> directories = new ArrayList<>();
        for (String release : List.of("1.5.0/", "1.6.0/")) {
            for (String export : List.of("app-directory", "app-all", "command-directory", "command-all")) {
                directories.add(release + export + "/slash/");
                directories.add(release + export + "/no-slash/");
            }
        }
        return Stream.of(FileFormat.values())
                .filter(format -> format != FileFormat.KUBERNETES)
                .map(format -> format == FileFormat.FOLDER ? "folder" : format.optionName() + "." + format.extension())
                .flatMap(name -> directories.stream().map(directory -> directory + name))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("files")
    void keyIsTheDestinationPlusTheNameUnlessItIsAlreadyInside(String file) throws InvalidFileException {
        String[] row = TABLE.lines()
                .map(line -> line.split(" *; *", -1))
                .filter(cells -> file.matches(".*" + cells[0] + ".*"))
                .findFirst()
                .orElseThrow();
        String root = file.contains("/slash/") ? "/" : "";

        assertKeys(file, root + "app", RECEIVED, row[2]);
        assertKeys(file, root + "app", ReadOptions.DEFAULT, row[3]);
        for (ReadOptions options : List.of(RECEIVED, ReadOptions.DEFAULT)) {
            assertKeys(file, "", options, row[1]);
            assertKeys(file, root + "live", options, row[4]);
        }
    }

    private static void assertKeys(String file, String destination, ReadOptions options, String start)
            throws InvalidFileException {
        String host = file.endsWith(".env") ? "db_host" : "db/host";
        assertThat(Imports.of(folder.resolve(file), destination, '/', options))
                .as("%s into '%s'", file, destination)
                .isEqualTo(Map.of(Bytes.of(start + host), Bytes.of("db1"), Bytes.of(start + "port"), Bytes.of("80")));
    }
}
