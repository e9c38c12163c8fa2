package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.FileContents;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.TextFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what a paste selects with the import of the same text as a file.
 *
 * <p>The properties {@code e3fx.texts.seed} and {@code e3fx.texts.seeds} repeat or extend a run.
 */
class PastePropertyTest {

    private final ImportReader reader = ImportReaderTest.reader('/');

    @TempDir
    Path folder;

    @Test
    void selectsAtFirstOnlyWhatEveryFormatThatPeopleCouldMeanImports() throws IOException {
        long first = Long.getLong("e3fx.texts.seed", 1);
        int count = Integer.getInteger("e3fx.texts.seeds", 400);
        int selectedCount = 0;
        for (long seed = first; seed < first + count; seed++) {
            RandomText random = RandomText.of(seed);
            Set<FileEntry> selected = selectedAtFirst(random.text());
            if (selected.isEmpty()) {
                continue;
            }
            selectedCount++;
            List<Set<FileEntry>> imports = new ArrayList<>();
            for (TextFormat format : random.meanings()) {
                imported(random.text(), format).ifPresent(imports::add);
            }
            assertThat(imports).as("seed %d:%n%s", seed, random.text()).containsOnly(selected);
        }
        assertThat(selectedCount).as("the texts that take one click").isGreaterThan(count / 2);
    }

    private Set<FileEntry> selectedAtFirst(String text) {
        PasteReading paste = new PasteReading(text, TreePath.ROOT);
        try {
            FileContents keys = KeyFiles.read(paste.read(reader, ReadOptions.DEFAULT), '/', ReadOptions.DEFAULT);
            boolean isCertain = !paste.isInDoubt() && keys.losses().count(Loss.UNFOLLOWED) == 0;
            return isCertain ? Set.copyOf(keys.entries()) : Set.of();
        } catch (InvalidFileException _) {
            return Set.of();
        }
    }

    /** Absent if the text is no file of that format. */
    private Optional<Set<FileEntry>> imported(String text, TextFormat format) throws IOException {
        String extension = format.fileFormat().map(file -> file.extension()).orElse("sh");
        Path file = Files.writeString(folder.resolve("text." + extension), text);
        try {
            return Optional.of(Set.copyOf(
                    KeyFiles.read(reader.read(file), '/', ReadOptions.DEFAULT).entries()));
        } catch (InvalidFileException _) {
            return Optional.empty();
        }
    }
}
