package io.e3fx.app.keys.importexport;

import io.e3fx.app.ValueCases;
import io.e3fx.app.ValueCases.Outcome;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.formats.FileContents;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.ReadOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class PasteCasesTest {

    @TestFactory
    List<DynamicTest> decidesAsTheTableSays() throws IOException {
        return ValueCases.of("paste", PasteCasesTest::paste);
    }

    private static Outcome paste(JsonObject input) {
        PasteReading paste = new PasteReading(input.text("text"), TreePath.of("/app"));
        FileContents contents;
        try {
            ImportSource source = paste.read(ImportReaderTest.reader('/'), ReadOptions.DEFAULT);
            contents = KeyFiles.read(source, '/', ReadOptions.DEFAULT);
        } catch (InvalidFileException _) {
            return paste.isInDoubt() ? Outcome.ASK : Outcome.REJECTED;
        }
        if (!FileSide.isCertain(contents.losses(), Optional.of(paste))) {
            return Outcome.ASK;
        }
        Map<String, Object> selected = new HashMap<>();
        for (FileEntry entry : contents.entries()) {
            selected.put(entry.name().text(), entry.value().text());
        }
        Map<String, Object> keys = input.object("keys").fields();
        // The row of a value that refers to a variable is not selected.
        List<String> unselected = contents.losses().names().getOrDefault(Loss.VARIABLE, List.of());
        unselected.forEach(selected::remove);
        if (!unselected.isEmpty() && keys.entrySet().containsAll(selected.entrySet())) {
            return Outcome.ASK;
        }
        return selected.equals(keys) ? Outcome.WRITE : Outcome.WRONG_KEYS;
    }
}
