package io.e3fx.app.cluster.timeline;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.time.Duration;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The overview's part of the timeline: the lanes, the last election and the last outage. Causes no requests. */
public final class RecentRolesView extends VBox {

    private final TimelineViewModel model;
    private final TimelineTexts texts;
    private final TimelineChart chart;
    private final Label range = Nodes.unshrinkable(Nodes.label("", "remark"));
    private final Label summary = Nodes.paragraph("");

    public RecentRolesView(TimelineViewModel model, ToolPanes panes, Texts texts) {
        this.model = model;
        this.texts = new TimelineTexts(texts);
        Controls ui = new Controls(texts, "timeline");
        chart = ui.id("lanes", new TimelineChart(model, this.texts, TimelineChart.Kind.PASSIVE_LANES));
        Button open = ui.button("show", Icon.HISTORY, () -> panes.open(TimelineTool.ID), Styles.SMALL, Styles.FLAT);
        getChildren()
                .addAll(
                        Nodes.row(
                                "timeline-recent",
                                range,
                                ui.id("summary", summary),
                                Nodes.spacer(),
                                Nodes.unshrinkable(open)),
                        chart);
        chart.setOnUpdate(this::update);
    }

    private void update() {
        LatestEvents latest = LatestEvents.of(model.history().events());
        Duration shown = latest.range(model.updatedProperty().getValue());
        chart.rangeProperty().set(shown);
        range.setText(texts.get("recent", shown.toMinutes()));
        summary.setText(texts.summary(latest));
    }
}
