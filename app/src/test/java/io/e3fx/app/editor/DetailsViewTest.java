package io.e3fx.app.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.LayoutCheck;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.ProblemTexts;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class DetailsViewTest {

    private static final Endpoint MEMBER = Endpoint.parse("http://127.0.0.1:2379");

    private final FakeKeys keys = new FakeKeys();
    private final Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
    private final EditorViewModel model = new EditorViewModel(keys, background, () -> Instant.EPOCH);

    /** As wide as the details are at first in the smallest window. */
    @Start
    void start(Stage stage) {
        Texts texts = Texts.load().variant("v3");
        TtlPane ttl = new TtlPane(
                new TtlViewModel(keys, background, () -> Instant.EPOCH, () -> {}, (_, change) -> change.run()),
                texts,
                new ProblemTexts(texts::get),
                () -> Instant.EPOCH,
                Scheduler.SYSTEM);
        ClusterAccess access = ClusterAccess.of(List.of(MEMBER)).with(ApiVersion.V3);
        DetailsView view =
                new DetailsView(model, texts, ttl, Optional.empty(), access, List.of(), background.mailbox());
        Scene scene = new Scene(view, 190, 700);
        scene.getStylesheets()
                .add(DetailsViewTest.class
                        .getResource("/io/e3fx/app/shell/app.css")
                        .toExternalForm());
        stage.setScene(scene);
        stage.show();
    }

    @Test
    void aRevisionAfterBillionsOfWritesIsWhole(FxRobot robot) {
        keys.countFrom(9_876_543_209L);
        keys.put("/k", "v");
        robot.interact(() -> model.choose(Optional.of(Key.of("/k"))));
        Label revision = robot.lookup("#modified-index").queryAs(Label.class);
        assertThat(revision.getText()).isEqualTo(Texts.number(9_876_543_210L));
        robot.interact(() -> assertThat(LayoutCheck.problemsOfAllWindows()).noneMatch(one -> one.startsWith("cut")));
    }

    @Test
    void whitespaceInAKeyIsVisible(FxRobot robot) {
        keys.put("/k ", "v");
        robot.interact(() -> model.choose(Optional.of(Key.of("/k "))));
        assertThat(robot.lookup("#exact-key").queryAs(Label.class).getText()).isEqualTo("\"/k \"");
    }
}
