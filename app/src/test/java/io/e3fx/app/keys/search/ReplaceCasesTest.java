package io.e3fx.app.keys.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.app.ValueCases;
import io.e3fx.app.ValueCases.Outcome;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.value.Replacement;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ReplaceCasesTest {

    @TestFactory
    List<DynamicTest> decidesAsTheTableSays() throws IOException {
        return ValueCases.of("replace", ReplaceCasesTest::replace);
    }

    private static Outcome replace(JsonObject input) {
        Replacement replacement = new Replacement(
                input.text("find"), TimedPattern.Case.EXACT, TimedPattern.Kind.WORDS, input.text("by"), false);
        Bytes value = Bytes.of(input.text("value"));
        if (!(replacement.in(value, UTF_8) instanceof Replacement.Result.Replaced replaced)) {
            return Outcome.ASK;
        }
        ReplacedValues preview = new ReplacedValues(replacement, new Controls(Texts.load(), "replaceFound"));
        ReplacedValues.Value key = new ReplacedValues.Value(Key.of(input.text("key")), UTF_8, Optional.empty());
        return preview.doubts(key, value, replaced).isEmpty() ? Outcome.WRITE : Outcome.ASK;
    }
}
