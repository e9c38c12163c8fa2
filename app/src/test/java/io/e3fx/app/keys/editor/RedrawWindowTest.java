package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Views are updated in place, and what they keep of the previous key is inert. */
class RedrawWindowTest extends EditorWindow {

    @BeforeEach
    void openFirstKey() {
        cluster.put("/a", json("a"), cluster.grantLease(Duration.ofHours(1)));
        Stream.of("b", "c", "d/e").forEach(name -> put("/" + name, json(name)));
        connect();
        driver.reveal("/a");
        driver.expect("its lease", () -> driver.showsPartly("TTL "));
        driver.robot().interact(() -> node("#key-tree").requestFocus());
    }

    @Test
    void nextKeyAddsFewNodesEvenAfterSlowRead() {
        AtomicInteger added = countAddedNodes();
        driver.press(KeyCode.DOWN);
        assertThat(shownText()).isEqualTo(json("b"));
        assertThat(added).hasValueLessThanOrEqualTo(60);

        added = countAddedNodes();
        Hold read = pressDownAndHoldRead();
        driver.advance(Duration.ofMillis(140));
        assertThat(driver.shows("Loading\u2026")).isFalse();
        driver.advance(Duration.ofMillis(20));
        assertThat(driver.shows("Loading\u2026")).isTrue();
        assertThat(driver.count("#value") + driver.count(".key-line")).isZero();
        read.release();
        driver.settle();
        assertThat(shownText()).isEqualTo(json("c"));
        assertThat(added).hasValueLessThanOrEqualTo(60);
    }

    @Test
    void switchingBetweenDirectoryAndKeyAddsFewNodes() {
        IntStream.range(0, 30).forEach(number -> put("/d/" + number, "value"));
        driver.press(KeyCode.UP);
        driver.expect("the table", () -> driver.count(".child-row") > 5);

        AtomicInteger added = countAddedNodes();
        driver.press(KeyCode.DOWN);
        driver.expect("the key", () -> driver.showsPartly("TTL ") && driver.count("#directory-table") == 0);
        assertThat(added).hasValueLessThanOrEqualTo(60);

        added = countAddedNodes();
        driver.press(KeyCode.UP);
        driver.expect("the table", () -> driver.count(".child-row") > 5 && driver.count(".details") == 0);
        assertThat(added).hasValueLessThanOrEqualTo(60);
    }

    @Test
    void previousValueCannotBeCopiedOrChangedWhileNextKeyLoads() {
        TextView text = (TextView) node("#value");
        driver.openTtl();
        Button removeTtl = (Button) node("#ttl-remove");
        run(AppCommand.EDIT);
        driver.robot().interact(() -> {
            text.keys().perform(TextAction.SELECT_ALL);
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, "untouched"));
            node("#key-tree").requestFocus();
        });
        long revision = cluster.revision();
        Hold read = pressDownAndHoldRead();

        run(AppCommand.FOCUS_EDITOR);
        driver.robot().clickOn(text);
        assertThat(driver.hasFocus("#value")).isFalse();
        run(AppCommand.COPY_VALUE);
        driver.robot().interact(() -> {
            Stream.of(TextAction.COPY, TextAction.CUT, TextAction.PASTE).forEach(text.keys()::perform);
            removeTtl.fire();
        });
        run(AppCommand.SAVE);
        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo("untouched");
        read.release();
        driver.settle();

        assertThat(shownText()).isEqualTo(json("b"));
        assertThat(driver.dialogs()).isEmpty();
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
        assertThat(cluster.revision()).isEqualTo(revision);
    }

    @Test
    void hiddenLineDoesNotPollTheLease() {
        assertThat(leaseReads()).isPositive();

        cluster.delete("/a");
        driver.expect("no line", () -> driver.count("#ttl") == 0);

        assertThat(leaseReads()).isZero();
    }

    @Test
    void hiddenEditorOffersNoCommands() {
        assertThat(driver.menuItem(AppCommand.GO_TO_LINE).isDisable()).isFalse();

        driver.robot().clickOn("/d");
        driver.expect("the table", () -> driver.isUsable("#directory-table"));

        assertThat(driver.count("#value")).isZero();
        assertThat(driver.menuItem(AppCommand.GO_TO_LINE).isDisable()).isTrue();
    }

    private long leaseReads() {
        cluster.traffic().takeRequests();
        driver.advance(Duration.ofSeconds(35));
        return cluster.traffic().takeRequests().stream()
                .filter(SentRequest.named("LeaseTimeToLive"))
                .count();
    }

    private Hold pressDownAndHoldRead() {
        Hold read = cluster.traffic().holdNextResponse(SentRequest::isRead);
        driver.press(KeyCode.DOWN);
        return read;
    }

    private AtomicInteger countAddedNodes() {
        AtomicInteger count = new AtomicInteger();
        ListChangeListener<Node> listener = change -> {
            while (change.next()) {
                change.getAddedSubList()
                        .forEach(added -> count.addAndGet(added.lookupAll("*").size()));
            }
        };
        driver.robot()
                .interact(() -> driver.workspace().lookupAll("*").forEach(node -> {
                    if (node instanceof Parent parent) {
                        parent.getChildrenUnmodifiable().addListener(listener);
                    }
                }));
        return count;
    }

    private static String json(String name) {
        return "[\n" + "  1,\n".repeat(30) + "  \"" + name + "\"\n]";
    }
}
