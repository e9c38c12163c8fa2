package io.e3fx.app.cluster.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.FakeLeases;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class LeasesViewTest implements LeasesView.Actions {

    private final FakeLeases cluster = new FakeLeases();
    private final List<String> requested = new ArrayList<>();
    private final LeasesViewModel model = new LeasesViewModel(
            cluster.leases(),
            new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)),
            () -> Instant.EPOCH);
    private LeasesView view;

    @Start
    void start(Stage stage) {
        Texts texts = Texts.load();
        cluster.put(0x694d77aa9e38260fL, Instant.EPOCH.plusSeconds(59), "/a", "/b");
        view = new LeasesView(model, texts, new FailureMessages(texts), this);
        stage.setScene(new Scene(view, 1000, 300));
        stage.show();
        model.tick();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void filterMatchesKeysAndClearsOnExternalSelection(FxRobot robot) {
        robot.interact(() -> {
            cluster.put(7, Instant.EPOCH.plusSeconds(90), "/locks/job");
            model.select(7);
        });
        robot.clickOn("#leases-filter").write("locks");
        assertThat(rows(robot)).isEqualTo(1);
        robot.write("x");
        assertThat(robot.lookup("No matching leases").tryQuery()).isPresent();
        robot.interact(() -> model.select(0x694d77aa9e38260fL));
        assertThat(rows(robot)).isEqualTo(2);
        assertThat(robot.lookup("#leases-keys").queryListView().getItems()).hasSize(2);
    }

    @Test
    void revealsKeyOfSelectedLease(FxRobot robot) {
        robot.clickOn("694d77aa9e38260f").clickOn("/b");
        robot.push(KeyCode.UP).push(KeyCode.ENTER);
        robot.clickOn("#leases-revoke");
        assertThat(requested).containsExactly("/b", "/a", "revoke 694d77aa9e38260f");
    }

    @Test
    void showsErrorForInvalidTtl(FxRobot robot) {
        robot.clickOn("#leases-time").write("soon").push(KeyCode.ENTER);
        assertThat(robot.lookup("#leases-problem").queryLabeled().getText()).isNotEmpty();
        assertThat(rows(robot)).isEqualTo(1);
        robot.eraseText(4).write("2 min").push(KeyCode.ENTER);
        assertThat(robot.lookup("#leases-problem").queryLabeled().getText()).isEmpty();
        assertThat(rows(robot)).isEqualTo(2);
    }

    @Test
    void disablesChangesWhenReadOnly(FxRobot robot) {
        robot.clickOn("694d77aa9e38260f");
        robot.interact(() -> view.setReadOnly(true));
        assertThat(List.of("#leases-grant", "#leases-time", "#leases-keep", "#leases-revoke"))
                .allMatch(id -> robot.lookup(id).query().isDisabled());
        Node copy = robot.lookup("#leases-copy").query();
        assertThat(copy.isDisabled()).isFalse();
    }

    @Test
    void explainsWhenMemberCannotListLeases(FxRobot robot) {
        cluster.simulateOldVersion();
        robot.interact(() -> model.select(1));
        assertThat(robot.lookup(".remark").queryAllAs(javafx.scene.control.Label.class))
                .anyMatch(label -> label.getText().contains("3.3"));
    }

    @Override
    public void reveal(Key key) {
        requested.add(key.toString());
    }

    @Override
    public void copy(Lease lease) {
        requested.add("copy " + lease.name());
    }

    @Override
    public void revoke(Lease lease) {
        requested.add("revoke " + lease.name());
    }

    private static int rows(FxRobot robot) {
        TableView<Lease> table = robot.lookup("#leases-table").queryTableView();
        return table.getItems().size();
    }
}
