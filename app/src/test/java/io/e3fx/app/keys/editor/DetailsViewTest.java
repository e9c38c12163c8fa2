package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Store;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class DetailsViewTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final EditorViewModel model =
            new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());

    /** Shows the details pane at the width that it initially has in the smallest window. */
    @Start
    void start(Stage stage) {
        Texts texts = Texts.load().variant("v3");
        DetailsView view = new DetailsView(
                model,
                texts,
                _ -> {},
                Optional.empty(),
                ConnectionSettings.of(keys.cluster().endpoints())
                        .with(keys.api())
                        .withEnvironment(kit.environment()),
                List.of(),
                background.mailbox());
        Scene scene = new Scene(view, 190, 700);
        scene.getStylesheets()
                .add(DetailsViewTest.class
                        .getResource("/io/e3fx/app/shell/settings/app.css")
                        .toExternalForm());
        stage.setScene(scene);
        stage.show();
    }

    @Test
    void doesNotTruncateLargeRevision(FxRobot robot) {
        restoreAtRevision(9_876_543_209L);
        keys.put("/k", "v");
        robot.interact(() -> model.select(Optional.of(TreePath.of("/k"))));
        Label revision = robot.lookup("#modified-index").queryAs(Label.class);
        assertThat(revision.getText()).isEqualTo(Texts.number(9_876_543_210L));
        robot.interact(() -> assertThat(LayoutCheck.problemsOfAllWindows()).noneMatch(one -> one.startsWith("cut")));
    }

    private void restoreAtRevision(long revision) {
        State now = keys.cluster().state();
        Keyspace empty = Keyspace.restored(List.of(), List.of(), revision, revision, 0);
        V3Store store = new V3Store(empty, now.v3().leases(), now.v3().spaceQuota());
        keys.cluster()
                .restore(new State(
                        now.format(),
                        now.membership(),
                        now.clusterVersion(),
                        now.marks(),
                        now.v2(),
                        store,
                        now.v3Auth()));
    }
}
