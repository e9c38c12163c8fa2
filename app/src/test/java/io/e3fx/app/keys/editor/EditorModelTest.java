package io.e3fx.app.keys.editor;

import static io.e3fx.app.ui.Keystrokes.composed;
import static io.e3fx.app.ui.Keystrokes.pressed;
import static io.e3fx.app.ui.Keystrokes.typed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.editor.TextModel.Step;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import javafx.event.Event;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Edits three keys at random in the window, and compares the editor and the cluster with a {@link TextModel}.
 *
 * <p>{@code -De3fx.editor.seeds} sets the number of seeds.
 */
class EditorModelTest extends EditorWindow {

    private static final int ROUNDS = 40;
    private static final int STEPS_PER_ROUND = 8;
    private static final List<String> COMMITS = List.of("é", "北京", "😀");

    private record Value(String key, String lineEnd, Charset charset, TextModel model) {

        /** The text is so long that the edits at its start do not change its usual indentation. */
        Value(String key, String lineEnd, Charset charset, String unit) {
            this(key, lineEnd, charset, new TextModel(("上海\n" + unit + "b\n\n").repeat(100), unit));
        }

        String text() {
            return model.text().replace("\n", lineEnd);
        }

        byte[] bytes() {
            return text().getBytes(charset);
        }
    }

    private final List<Value> values = List.of(
            new Value("/lf", "\n", UTF_8, "    "),
            new Value("/crlf", "\r\n", UTF_8, "  "),
            new Value("/gb", "\n", Charset.forName("GB18030"), "   "));
    private final Map<String, byte[]> saved = new HashMap<>();
    private final List<Event> events = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("e3fx.editor.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void storesWhatWasTyped(long seed) {
        Random random = new Random(seed);
        for (Value value : values) {
            saved.put(value.key(), value.bytes());
            cluster.put(Bytes.of(value.key()), Bytes.of(value.bytes()), 0);
        }
        connect();
        Value shown = values.getLast();
        focusKey(shown.key());
        selectCharset(shown.charset());
        for (int round = 0; round < ROUNDS; round++) {
            if (random.nextInt(4) == 0) {
                send(composed("", "interrupted"));
                shown = values.get((values.indexOf(shown) + 1 + random.nextInt(2)) % values.size());
                focusKey(shown.key());
                shown.model().endStep();
            }
            edit(shown, random);
            assertThat(shownText()).as("round %d", round).isEqualTo(shown.text());
            saved.forEach((key, bytes) -> assertThat(stored(key)).as(key).isEqualTo(bytes));
        }
    }

    /** The steps after a save are sent while that save is in flight. */
    private void edit(Value value, Random random) {
        int saveAfter = random.nextInt(2 * STEPS_PER_ROUND);
        events.clear();
        for (int step = 0; step < STEPS_PER_ROUND; step++) {
            step(value.model(), random);
            if (step == saveAfter && !Arrays.equals(saved.get(value.key()), value.bytes())) {
                events.add(pressed("Shortcut+S"));
                saved.put(value.key(), value.bytes());
                value.model().endStep();
            }
        }
        send(events.toArray(Event[]::new));
    }

    private void step(TextModel model, Random random) {
        boolean withShift = random.nextInt(3) == 0;
        String shift = withShift ? "Shift+" : "";
        switch (random.nextInt(9)) {
            case 0 -> {
                events.add(typed("x"));
                model.insert("x", Step.TYPING);
            }
            case 1 -> {
                String commit = COMMITS.get(random.nextInt(COMMITS.size()));
                events.addAll(List.of(composed("", "b"), composed("", "bei"), pressed("ENTER"), composed(commit, "")));
                model.insert(commit, Step.SINGLE);
            }
            case 2 -> events.addAll(List.of(composed("", "´"), pressed("ESCAPE"), composed("", "")));
            case 3 -> {
                events.add(pressed("ENTER"));
                model.enter();
            }
            case 4 -> {
                events.add(pressed("BACK_SPACE"));
                model.backspace();
            }
            case 5 -> {
                events.addAll(List.of(pressed("F2"), pressed(shift + "TAB")));
                model.tab(!withShift);
            }
            case 6 -> {
                events.addAll(List.of(pressed(shift + "Shortcut+Z"), pressed("Shortcut+HOME")));
                model.travel(!withShift);
            }
            default -> move(model, random.nextInt(-4, 10), random.nextBoolean());
        }
    }

    private void move(TextModel model, int distance, boolean selects) {
        for (int i = 0; i < Math.abs(distance); i++) {
            events.add(pressed((selects ? "Shift+" : "") + (distance < 0 ? "LEFT" : "RIGHT")));
            model.move(Integer.signum(distance), selects);
        }
    }
}
