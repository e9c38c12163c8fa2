package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.KitKeys;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class SearchViewTest implements SearchView.Actions {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final List<String> done = new ArrayList<>();
    private Stage stage;
    private SearchView view;

    @Start
    void start(Stage shown) {
        stage = shown;
        show(ApiVersion.V3);
    }

    private void show(ApiVersion api) {
        keys.use(api);
        keys.put("/app/one", "port=1");
        keys.put("/app/two", "port=2");
        keys.put("/web/port", "3");
        Texts texts = Texts.load();
        SearchViewModel model = new SearchViewModel(
                keys, Key.ROOT, '/', new Background(kit.clock().executor("test"), FxExtension.mailbox(kit.clock())));
        view = new SearchView(model, texts, new FailureMessages(texts), this, kit.clock());
        stage.setScene(new Scene(view, 1000, 400));
        stage.show();
    }

    @AfterEach
    void end(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void opensCopiesAndDeletesHits(FxRobot robot) {
        robot.interact(() -> view.prompt(Key.ROOT));
        robot.write("port").push(KeyCode.ENTER);
        deliverHits();
        assertThat(listed(robot)).hasSize(3);
        assertThat(robot.lookup("#search-status").queryLabeled().getText()).isEqualTo("3 matches, 5 items scanned");
        assertThat(robot.lookup("#search-delete").query().isDisabled()).isTrue();
        robot.clickOn("/app/one");
        assertThat(done).containsExactly("open /app/one");
        robot.push(KeyCode.SHIFT, KeyCode.DOWN);
        robot.push(KeyCode.SHORTCUT, KeyCode.C).push(KeyCode.DELETE);
        assertThat(done)
                .containsExactly(
                        "open /app/one", "copy /app/one\tport=1\n/app/two\tport=2", "delete [/app/one, /app/two]");
    }

    @Test
    void widensSearchFromDirectoryToAllKeys(FxRobot robot) {
        robot.interact(() -> view.prompt(Key.of("/web")));
        robot.write("port").push(KeyCode.ENTER);
        deliverHits();
        assertThat(listed(robot)).hasSize(1);
        robot.clickOn("#search-directory").push(KeyCode.ENTER);
        deliverHits();
        assertThat(listed(robot)).hasSize(3);
    }

    @Test
    void sortsExpiringKeysAndKeepsSelectionOnTtlChange(FxRobot robot) {
        robot.interact(view::close).interact(() -> show(ApiVersion.V2));
        put("/late", 3_000);
        put("/soon", 60);
        put("/tomorrow", 80_000);
        robot.interact(view::searchExpiring);
        deliverHits();
        assertThat(listed(robot)).containsExactly("/soon", "/late");
        robot.interact(() -> table(robot).getSelectionModel().select(0));
        press(robot, "#search-extend");
        assertThat(done).containsExactly("extend [/soon] PT1H");
        robot.interact(() -> view.accept(List.of(put("/soon", 3_660))));
        assertThat(listed(robot)).containsExactly("/late", "/soon");
        press(robot, "#search-keep");
        assertThat(done).endsWith("keep [/soon]");
        List<WatchUpdate> updates =
                List.of(new WatchUpdate.Changed(keys.put("/soon", "")), new WatchUpdate.Changed(keys.expire("/late")));
        robot.interact(() -> view.accept(updates));
        assertThat(listed(robot)).isEmpty();
    }

    private WatchUpdate put(String key, long seconds) {
        return new WatchUpdate.Changed(keys.put(key, "", Duration.ofSeconds(seconds)));
    }

    /** Hits arrive in batches, ten per second. */
    private void deliverHits() {
        kit.clock().advance(Duration.ofMillis(100));
    }

    private static void press(FxRobot robot, String button) {
        robot.interact(() -> robot.lookup(button).queryButton().fire());
    }

    private static List<String> listed(FxRobot robot) {
        return FxExtension.onFx(() -> table(robot).getItems().stream()
                .map(hit -> hit.key().toString())
                .toList());
    }

    @Test
    void reportsInvalidExpression(FxRobot robot) {
        robot.clickOn("#search-expression").clickOn("#search-words");
        robot.write("a(").push(KeyCode.ENTER);
        Labeled status = robot.lookup("#search-status").queryLabeled();
        assertThat(status.getText()).contains("Invalid regular expression");
        assertThat(status.getStyleClass()).contains("field-problem");
    }

    private static TableView<Hit> table(FxRobot robot) {
        return robot.lookup("#search-table").queryTableView();
    }

    @Override
    public void open(Key key) {
        done.add("open " + key);
    }

    @Override
    public void copy(String text) {
        done.add("copy " + text);
    }

    @Override
    public void delete(List<Key> selected) {
        done.add("delete " + selected);
    }

    @Override
    public void extend(List<Key> selected, Duration more) {
        done.add("extend " + selected + " " + more);
    }

    @Override
    public void removeTtl(List<Key> selected) {
        done.add("keep " + selected);
    }

    @Override
    public void changeTtl(List<Key> selected) {
        done.add("time " + selected);
    }
}
