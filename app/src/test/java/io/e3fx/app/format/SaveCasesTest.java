package io.e3fx.app.format;

import io.e3fx.app.ValueCases;
import io.e3fx.app.ValueCases.Outcome;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class SaveCasesTest {

    @TestFactory
    List<DynamicTest> decidesAsTheTableSays() throws IOException {
        return ValueCases.of("save", SaveCasesTest::save);
    }

    private static Outcome save(JsonObject input) {
        Optional<ValueWarning> warning = ValueWarning.of(
                TreePath.of(input.text("key")),
                Optional.empty(),
                Bytes.of(input.text("stored")),
                Bytes.of(input.text("text")));
        return warning.isPresent() ? Outcome.ASK : Outcome.WRITE;
    }
}
