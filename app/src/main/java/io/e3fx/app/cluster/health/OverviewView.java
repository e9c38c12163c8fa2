package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.maintenance.MaintenanceView;
import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.cluster.members.MembersView;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/**
 * Shows the verdict and the members at the top, and the health findings and maintenance panels below. The verdict is one
 * line, and the findings area has a fixed size. If they grew, a new finding could move a Kill button to where the user is
 * about to click.
 */
final class OverviewView extends BorderPane {

    private static final double MIN_WIDTH_SIDE_BY_SIDE = 1100;

    OverviewView(
            HealthViewModel health,
            ObservableValue<Optional<Downtime>> downtime,
            FindingsView findings,
            MembersView members,
            Optional<MaintenanceView> maintenance,
            Texts texts) {
        VerdictView verdict = new VerdictView(health::checkAgain, texts);
        health.committedAtProperty().subscribe(verdict::showCommitTime);
        VBox column = Nodes.column(
                "health-column", Nodes.label(texts.get("health.title"), "section-title"), findings, verdict.checks());
        ScrollPane scroll = new ScrollPane(column);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().addAll("edge-to-edge", "health");
        setMinSize(0, 0);
        setTop(new VBox(verdict.summary(), members));
        BorderPane body = new BorderPane();
        body.setMinSize(0, 0);
        setCenter(body);
        maintenance.map(MaintenanceView::footer).ifPresent(this::setBottom);
        Node panels = panels(
                members,
                maintenance.<Node>map(view -> view).orElse(Nodes.paragraph(texts.get("maintenance.v2"), "remark")));
        widthProperty()
                .map(width -> width.doubleValue() > 0 && width.doubleValue() < MIN_WIDTH_SIDE_BY_SIDE)
                .subscribe(isNarrow -> {
                    // Remove all children and add the findings first, because keyboard focus moves through the children
                    // in the order in which they were added.
                    body.getChildren().clear();
                    body.setTop(isNarrow ? scroll : null);
                    body.setLeft(isNarrow ? null : scroll);
                    body.setCenter(panels);
                });
        Runnable showVerdict = () -> verdict.show(health.verdictProperty().get(), downtime.getValue());
        health.verdictProperty().subscribe(_ -> showVerdict.run());
        downtime.subscribe(_ -> showVerdict.run());
        health.findingsProperty().subscribe(findings::show);
        health.findingsProperty().subscribe(verdict::showReason);
    }

    private static Node panels(MembersView members, Node maintenance) {
        VBox column = Nodes.column("overview-panels", members.createDetails(), members.troubles(), maintenance);
        ScrollPane scroll = new ScrollPane(column);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().addAll("edge-to-edge", "member-scroll");
        return scroll;
    }
}
