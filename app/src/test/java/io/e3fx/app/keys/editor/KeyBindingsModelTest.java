package io.e3fx.app.keys.editor;

import static io.e3fx.app.ui.Keystrokes.pressed;
import static io.e3fx.app.ui.Keystrokes.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.app.ui.RepeatedInput;
import io.e3fx.app.ui.TextAction;
import io.e3fx.client.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Presses random keys in folded and wrapped values, and compares each result with a {@link LineModel}.
 *
 * <p>{@code -De3fx.editor.seeds} sets the number of seeds.
 */
class KeyBindingsModelTest extends EditorWindow {

    private static final int ROUNDS = 6;
    private static final int STEPS_PER_ROUND = 60;
    private static final String LONG = "上海 wraps ".repeat(30).strip();
    private static final String YAML =
            "a:\n  b:\n    c: 1\n\n  d: %s\nhosts:\n- x\n- y: 1\n  z: 2\ne: %s\n  more\nf:\n  g: 1"
                    .formatted(LONG, LONG);
    private static final String JSON = "{\"a\":{\"b\":[1,{\"c\":\"%s\"}],\"d\":2},\"e\":[[3],[4]]}".formatted(LONG);

    private static final List<String> MOVES =
            List.of("LEFT", "RIGHT", "UP", "DOWN", "DOWN", "DOWN", "HOME", "END", "END", "Shortcut+HOME");
    private static final List<TextAction> FOLDING =
            List.of(TextAction.FOLD, TextAction.FOLD, TextAction.UNFOLD, TextAction.FOLD_ALL, TextAction.UNFOLD_ALL);

    private Node view;
    private String lineEnd;
    private int foldedSteps;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("e3fx.editor.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void editsAsAPlainStringDoes(long seed) {
        Random random = new Random(seed);
        put("/lf.yaml", YAML + "\n");
        put("/crlf.yaml", YAML.replace("\n", "\r\n"));
        put("/one-line.json", JSON);
        connect();
        for (String key : List.of("/lf.yaml", "/crlf.yaml", "/one-line.json")) {
            focusKey(key);
            view = node("#value");
            lineEnd = key.contains("crlf") ? "\r\n" : "\n";
            for (int round = 0; round < ROUNDS; round++) {
                driver.robot().interact(() -> editAndUndo(random, key.endsWith("yaml")));
                assertThat(draft().orElse(get(key)))
                        .as("after undoing everything")
                        .isEqualTo(get(key));
                run(AppCommand.WRAP);
            }
        }
        assertThat(foldedSteps).isGreaterThan(STEPS_PER_ROUND);
    }

    private void editAndUndo(Random random, boolean hasComments) {
        String original = text();
        press(pressed("Shortcut+HOME"));
        for (int step = 0; step < STEPS_PER_ROUND; step++) {
            LineModel before = model();
            foldedSteps += before.hidden().isEmpty() ? 0 : 1;
            Step next = step(before, random, hasComments);
            press(next.key());
            assertThat(text().replace(lineEnd, "\n"))
                    .as("%s %s in %s", next.key().getCode(), next.key().getCharacter(), before)
                    .matches(next.expected());
            String toCursor = text().substring(0, number(AccessibleAttribute.CARET_OFFSET));
            assertThat(((Labeled) view.getScene().lookup("#value-place")).getText())
                    .matches("Line %d( .*)?".formatted(toCursor.split("\n", -1).length));
            if (text().contains("\n") && lineEnd.length() == 2) {
                assertThat(text().replace(lineEnd, "")).doesNotContain("\r", "\n");
            } else if (!text().contains("\n")) {
                // A single line has no line ending to keep.
                break;
            }
        }
        for (int step = 0; step < STEPS_PER_ROUND; step++) {
            press(pressed("Shortcut+Z"));
        }
        assertThat(text()).isEqualTo(original);
    }

    private record Step(KeyEvent key, String expected) {}

    private static Step step(LineModel model, Random random, boolean hasComments) {
        return switch (random.nextInt(24)) {
            case 0 -> new Step(typed("x"), model.type("x"));
            case 1 -> new Step(pressed("ENTER"), model.enter());
            case 2 -> new Step(pressed("BACK_SPACE"), model.erase(-1));
            case 3 -> new Step(pressed("DELETE"), model.erase(1));
            case 4 -> new Step(pressed("Shortcut+D"), model.duplicate());
            case 5 -> new Step(pressed("Shift+Shortcut+K"), model.delete());
            case 6 -> new Step(pressed("Alt+UP"), model.move(-1));
            case 7 -> new Step(pressed("Alt+DOWN"), model.move(1));
            case 8 -> new Step(pressed("Shortcut+SLASH"), hasComments ? model.comment() : model.unchanged());
            case 9, 10, 11, 12 ->
                new Step(Keystrokes.pressed(FOLDING.get(random.nextInt(FOLDING.size()))), model.unchanged());
            default -> {
                String shift = random.nextInt(4) == 0 ? "Shift+" : "";
                yield new Step(pressed(shift + MOVES.get(random.nextInt(MOVES.size()))), model.unchanged());
            }
        };
    }

    /** Reads the selection and the hidden lines as a screen reader does. */
    private LineModel model() {
        String text = text();
        Set<Integer> hidden = new HashSet<>();
        int line = 0;
        for (int feed = text.indexOf('\n'); feed >= 0; feed = text.indexOf('\n', feed + 1)) {
            line++;
            if (number(AccessibleAttribute.LINE_START, number(AccessibleAttribute.LINE_FOR_OFFSET, feed + 1)) <= feed) {
                hidden.add(line);
            }
        }
        String toStart = text.substring(0, number(AccessibleAttribute.SELECTION_START));
        String toEnd = text.substring(0, number(AccessibleAttribute.SELECTION_END));
        return new LineModel(
                text.replace(lineEnd, "\n"),
                toStart.replace(lineEnd, "\n").length(),
                toEnd.replace(lineEnd, "\n").length(),
                hidden);
    }

    private void press(KeyEvent key) {
        RepeatedInput.send(view, key);
    }

    private String text() {
        return (String) view.queryAccessibleAttribute(AccessibleAttribute.TEXT);
    }

    private int number(AccessibleAttribute attribute, Object... parameters) {
        return (Integer) view.queryAccessibleAttribute(attribute, parameters);
    }

    private Optional<String> draft() {
        return FxExtension.onFx(
                () -> driver.workspace().editor().stateProperty().get().typed().map(Bytes::text));
    }
}
