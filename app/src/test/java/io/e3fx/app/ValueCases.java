package io.e3fx.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs {@code value-cases.jsonl}, the table that decides when Save, Replace and Paste ask. Its cases are made up, and their
 * verdicts are model-labelled. A fault becomes a new line.
 *
 * <p>The {@code action} of a line says which fields it has:
 *
 * <ul>
 *   <li>{@code save}: the {@code key} holds {@code stored}, and the user saves {@code text}.
 *   <li>{@code replace}: in {@code value}, which may have a {@code key}, the user replaces {@code find} with {@code by}, with the default options.
 *   <li>{@code paste}: the user pastes {@code text} into a directory. {@code keys} has what its program would read.
 * </ul>
 *
 * <p>The {@code verdict} is {@code write}, {@code ask} or {@code either}. The property {@code e3fx.cases} names another file,
 * and prints the outcome of each of its cases.
 */
public final class ValueCases {

    public enum Outcome {
        WRITE,
        ASK,
        /** A paste only shows an error. */
        REJECTED,
        /** A paste selects keys that its program would not read. */
        WRONG_KEYS
    }

    /** The product's decision on a case. */
    @FunctionalInterface
    public interface Decision {
        Outcome of(JsonObject input);
    }

    private static final String OTHER_FILE = System.getProperty("e3fx.cases", "");

    private ValueCases() {}

    /** Returns a test for each case of the action. */
    public static List<DynamicTest> of(String action, Decision decision) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        List<String> lines = lines();
        for (int index = 0; index < lines.size(); index++) {
            JsonObject input = JsonObject.parse(lines.get(index));
            if (input.text("action").equals(action)) {
                String name = "line %d: %s %s"
                        .formatted(index + 1, action, input.text(action.equals("save") ? "key" : "name"));
                tests.add(DynamicTest.dynamicTest(name, () -> check(name, input.text("verdict"), decision.of(input))));
            }
        }
        return tests;
    }

    private static void check(String name, String verdict, Outcome outcome) {
        if (!OTHER_FILE.isEmpty()) {
            System.out.printf("%s, verdict %s: %s%n", name, verdict, outcome);
        }
        List<Outcome> allowed = switch (verdict) {
            case "write" -> List.of(Outcome.WRITE);
            case "ask" -> List.of(Outcome.ASK, Outcome.REJECTED);
            case "either" -> List.of(Outcome.WRITE, Outcome.ASK);
            default -> throw new IllegalArgumentException(verdict);
        };
        assertThat(outcome).as(name).isIn(allowed);
    }

    private static List<String> lines() throws IOException {
        try (InputStream in = OTHER_FILE.isEmpty()
                ? ValueCases.class.getResourceAsStream("value-cases.jsonl")
                : Files.newInputStream(Path.of(OTHER_FILE))) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }
}
