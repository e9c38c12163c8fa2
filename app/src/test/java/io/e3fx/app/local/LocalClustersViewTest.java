package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.local.LocalClusters.Known;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.ClusterSummary.Condition;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class LocalClustersViewTest implements LocalClustersView.Actions {

    private final List<Known> opened = new ArrayList<>();
    private LocalClustersView view;

    @Start
    void start(Stage stage) {
        view = new LocalClustersView(this, Texts.load());
        view.show(List.of(known("a", Condition.RUNNING, "1g"), known("b", Condition.STOPPED, "1g")), "default");
        stage.setScene(new Scene(view, 420, 360));
        stage.show();
    }

    @Test
    void deleteDoesNotAppearWhereStopWas(FxRobot robot) {
        Bounds stop = bounds("#stop-cluster-a");
        robot.interact(() -> {
            view.show(List.of(known("a", Condition.STOPPED, "1g")), "default");
            view.applyCss();
            view.layout();
        });
        assertThat(bounds("#delete-cluster-a").intersects(stop)).isFalse();
    }

    private Bounds bounds(String id) {
        Node button = view.lookup(id);
        return button.localToScene(button.getLayoutBounds());
    }

    @Test
    void refreshKeepsButtonFocusedAndUpdatesItsCluster(FxRobot robot) {
        Node start = robot.lookup("#start-cluster-b").query();
        robot.interact(start::requestFocus);
        Known refreshed = known("b", Condition.STOPPED, "3g");

        robot.interact(() -> view.show(List.of(known("a", Condition.STOPPED, "1g"), refreshed), "default"));

        assertThat(view.getScene().getFocusOwner()).isSameAs(start);
        assertThat(robot.lookup("#stop-cluster-a").tryQuery()).isEmpty();
        robot.clickOn(start);
        assertThat(opened).containsExactly(refreshed);
    }

    private static Known known(String name, Condition condition, String memory) {
        return new Known(
                name,
                Path.of(name),
                Optional.of(new ClusterSummary(condition, new Quorum(3, 3), 0, OptionalLong.empty(), false)),
                List.of(),
                ClusterSettings.NONE.withMemory(Optional.of(MemberMemory.parse(memory))));
    }

    @Override
    public void open(Known cluster) {
        opened.add(cluster);
    }

    @Override
    public void stop(Known cluster) {}

    @Override
    public void configure(Known cluster) {}

    @Override
    public void delete(Known cluster) {}
}
