package io.e3fx.app.everyday;

import static io.e3fx.app.ui.Keystrokes.composed;
import static io.e3fx.app.ui.Keystrokes.pressed;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.Screenshots;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.app.ui.Nodes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;

/** The everyday tasks in a long configuration. */
class LongConfigurationTasksTest extends EditorWindow {

    @Test
    void commentsDuplicatesAndAddsASetting() {
        show("/app.yaml", "cache:\n  host: a\n  port: 1\n  ttl: 5\nhosts:\n  - 10.0.1.11\ndb:\n  host: b\n");
        keys("Shift+DOWN", "Shift+DOWN", "Shift+DOWN", "Shift+DOWN", "Shortcut+SLASH");
        keys("RIGHT", "DOWN", "END", "Shortcut+D", "BACK_SPACE");
        driver.type("2");
        keys("DOWN", "END", "ENTER");
        driver.type("port: 5");
        driver.expect("marks", () -> isDrawn(".changed-lines"));
        keys("Shortcut+S");
        assertThat(get("/app.yaml"))
                .isEqualTo("# cache:\n#   host: a\n#   port: 1\n#   ttl: 5\nhosts:\n  - 10.0.1.11\n  - 10.0.1.12\n"
                        + "db:\n  port: 5\n  host: b\n");
        driver.expect("no marks", () -> !isDrawn(".changed-lines"));
    }

    @Test
    void foldsGoesToASettingAndChangesIt() {
        String filler = IntStream.range(0, 130)
                .mapToObj(number -> "\"s%d\":{\"timeout\":%d},".formatted(number, number))
                .collect(Collectors.joining());
        String json = "{" + filler + "\"pay\":{\"channels\":{\"wechat\":{\"timeout\":3,\"on\":true}}}}";
        show("/app", json);
        driver.choose(AppCommand.FOLD_ALL);
        driver.expect("no folded text", () -> !drawnText().contains("timeout"));
        run(AppCommand.GO_TO_LINE);
        driver.type("wech");
        driver.expect("the completion", () -> driver.shows("pay.channels.wechat.on"));
        keys("TAB");
        driver.type(".t");
        keys("ENTER");
        driver.type("6");
        keys("END");
        driver.expect("the place", () -> driver.shows("Line 395 · pay.channels.wechat.timeout"));
        driver.choose(AppCommand.COPY_SETTING_PATH);
        assertThat(FxExtension.onFx(ClipboardText::read)).isEqualTo("pay.channels.wechat.timeout");
        assertThat(drawnText()).containsOnlyOnce("timeout");
        keys("Shortcut+S");
        assertThat(get("/app")).isEqualTo(json.replace("3,\"on", "63,\"on"));
    }

    @Test
    void marksTheLineOfAnErrorUntilItIsCorrected() {
        String valid = IntStream.rangeClosed(1, 300)
                .mapToObj(line -> "name" + line + ": 1\n")
                .collect(Collectors.joining());
        show("/app.yaml", valid.replace("name187: 1", "name187: a: 1"));
        run(AppCommand.MAXIMIZE_VALUE);
        goTo("187:10");
        driver.expect("the mark", () -> isDrawn(".error-line") && isDrawn(".error-place"));
        assertThat(bounds(".error-line").contains(bounds(".text-caret"))).isTrue();
        keys("DELETE", "DELETE", "DELETE");
        driver.expect("no mark", () -> !isDrawn(".error-line"));
        keys("Shortcut+S");
        assertThat(get("/app.yaml")).isEqualTo(valid);
    }

    @Test
    void typesNestedJsonIntoANewKeyWithoutItsIndentation() {
        connect();
        run(AppCommand.NEW_KEY);
        driver.type("new\t");
        for (String line : List.of("{", "\"a\": {", "\"b\": [", "1", "]", "},", "\"c\": 2")) {
            driver.type(line);
            keys("ENTER");
        }
        driver.type("}");
        driver.click("#dialog-action");
        assertThat(get("/new")).isEqualTo("{\n  \"a\": {\n    \"b\": [\n      1\n    ]\n  },\n  \"c\": 2\n}");
    }

    @Test
    void enterThatConfirmsAnInputMethodAddsNothing() {
        show("/app.yaml", "db:\n  host: a\n");
        send(pressed("END"), composed("", "bei"), pressed("ENTER"), composed("bei", ""));
        assertThat(shownText()).isEqualTo("db:bei\n  host: a\n");
    }

    @Test
    void duplicatesTheKeyUntilTheCursorWasUsedInItsText() {
        put("/other", "b");
        show("/key", "a");
        keys("END", "Shortcut+D");
        assertThat(shownText()).isEqualTo("a\na");
        assertThat(Screenshots.windows()).hasSize(1);
        driver.reveal("/other");
        keys("Shortcut+D");
        driver.expect("New key", () -> Screenshots.windows().size() == 2);
        keys("ESCAPE");
        assertThat(shownText()).isEqualTo("b");
    }

    @Test
    void lineCommandsNeedTheCursor() {
        show("/key", "a\nb\nc");
        run(AppCommand.FOCUS_TREE);
        keys("Shift+Shortcut+K", "Alt+DOWN");
        assertThat(shownText()).isEqualTo("a\nb\nc");
        run(AppCommand.FOCUS_EDITOR);
        List.of(AppCommand.MOVE_LINES_DOWN, AppCommand.DUPLICATE_LINES).forEach(driver::choose);
        assertThat(shownText()).isEqualTo("b\na\na\nc");
    }

    @Test
    void saysWhyJsonIsNotCommentedAndMarksItsBrackets() {
        show("/key", "{\"a\":\"}\"}");
        keys("Shortcut+SLASH");
        driver.expect("the reason", () -> driver.showsPartly("JSON has no comments"));
        assertThat(FxExtension.onFx(
                        () -> driver.workspace().editor().stateProperty().get().typed()))
                .isEmpty();
        List<Double> lefts = FxExtension.onFx(() -> driver.robot().lookup(".matching-bracket").queryAll().stream()
                .map(mark -> mark.getLayoutBounds().getMinX())
                .toList());
        assertThat(lefts).hasSize(2).containsOnly(lefts.getFirst()).allMatch(left -> left > 0);
    }

    @Test
    void arrowFoldsAndFindOpensTheFold() {
        show("/app.yaml", "db:\n  host: hidden\nname: shop\n");
        driver.expect("an arrow", () -> isDrawn(".fold-arrows"));
        Bounds arrow = bounds(".fold-arrows");
        driver.robot().clickOn(arrow.getCenterX(), arrow.getCenterY());
        driver.expect(
                "the fold", () -> isDrawn(".fold-ellipses") && !drawnText().contains("hidden"));
        run(AppCommand.FIND);
        driver.type("hidden");
        driver.expect("the match", () -> drawnText().contains("hidden"));
    }

    private void show(String key, String value) {
        put(key, value);
        connect();
        focusKey(key);
    }

    private void goTo(String place) {
        run(AppCommand.GO_TO_LINE);
        driver.type(place);
        keys("ENTER");
    }

    private void keys(String... keys) {
        send(Stream.of(keys).map(Keystrokes::pressed).toArray(Event[]::new));
    }

    private String drawnText() {
        return FxExtension.onFx(() -> node("#value").lookupAll(".text").stream()
                .filter(part -> !Nodes.isHidden(part))
                .map(part -> ((Text) part).getText())
                .collect(Collectors.joining()));
    }

    private boolean isDrawn(String query) {
        return !((Path) node(query)).getElements().isEmpty();
    }

    private Bounds bounds(String query) {
        return FxExtension.onFx(() -> node(query).localToScreen(node(query).getLayoutBounds()));
    }
}
