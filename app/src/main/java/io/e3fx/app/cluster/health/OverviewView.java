package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.maintenance.MaintenanceView;
import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.cluster.members.MembersView;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.cluster.members.ToleranceText;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;

/**
 * Shows the verdict, the members, the findings and the lanes. Whatever can grow is below the members, so that a new finding cannot
 * move a Kill button to where the user is about to click.
 */
final class OverviewView extends BorderPane {

    private static final double MIN_ONE_LINE_WIDTH = 930;
    private static final double SCROLL_BAR_WIDTH = 8;

    OverviewView(
            HealthViewModel health,
            MembersViewModel model,
            FindingsView findings,
            MembersView members,
            Optional<MaintenanceView> maintenance,
            Node lanes,
            Page page) {
        Texts texts = page.context().texts();
        ObservableValue<Optional<Downtime>> downtime = model.downtimeProperty();
        VerdictView verdict = new VerdictView(health::checkAgain, texts);
        health.committedAtProperty().subscribe(verdict::showCommitTime);
        Runnable copy = () -> page.host().copy(report(verdict, members, health, page), texts.get("page.overview"));
        verdict.summary().getChildren().add(page.controls("members").iconButton("copyOverview", Icon.COPY, copy));
        verdict.summary().getChildren().add(verdict.tolerance());
        page.scope()
                .watch(
                        model.clusterProperty(),
                        cluster -> verdict.showTolerance(new ToleranceText(cluster, texts).headline()));
        HBox actions = new WrappingRow("overview-actions", members.actions());
        maintenance.ifPresent(actions.getChildren()::add);
        BorderPane header = new BorderPane();
        header.getStyleClass().add("overview-header");
        header.setCenter(verdict.summary());
        widthProperty()
                .map(width -> width.doubleValue() > 0 && width.doubleValue() < MIN_ONE_LINE_WIDTH)
                .subscribe(isNarrow -> {
                    header.getChildren().remove(actions);
                    header.setRight(isNarrow ? null : actions);
                    header.setBottom(isNarrow ? actions : null);
                });
        Node restriction = maintenance.map(MaintenanceView::restriction).orElseGet(() -> needsV3(page));
        ScrollPane scroll =
                new ScrollPane(Nodes.column("overview-body", members, findings, verdict.checks(), restriction, lanes));
        scroll.setFitToWidth(true);
        Runnable pinHeader = () -> {
            double hidden = scroll.getContent().getLayoutBounds().getHeight()
                    - scroll.getViewportBounds().getHeight();
            members.pinHeader(scroll.getVvalue() * hidden - members.getLayoutY());
        };
        page.scope()
                .onChange(
                        pinHeader,
                        scroll.vvalueProperty(),
                        scroll.viewportBoundsProperty(),
                        scroll.getContent().layoutBoundsProperty());
        // Reserve the scroll bar's space, so that its appearance does not shift the members' buttons.
        members.maxWidthProperty().bind(widthProperty().subtract(SCROLL_BAR_WIDTH));
        members.setMinWidth(0);
        scroll.getStyleClass().addAll("edge-to-edge", "member-scroll");
        setMinSize(0, 0);
        setTop(header);
        setCenter(scroll);
        maintenance.map(MaintenanceView::footer).ifPresent(this::setBottom);
        Runnable showVerdict = () -> verdict.show(health.verdictProperty().get(), downtime.getValue());
        page.scope().onChange(showVerdict, health.verdictProperty(), downtime);
        health.findingsProperty().subscribe(findings::show);
    }

    /** Mentions the keyspace switch only while it is shown. */
    private static Node needsV3(Page page) {
        Label remark = Nodes.paragraph("", "remark");
        page.scope()
                .watch(
                        page.counts(),
                        counts -> remark.setText(
                                page.text(counts.servesMaintenance() ? "maintenance.v2.switch" : "maintenance.v2")));
        return remark;
    }

    private static String report(VerdictView verdict, MembersView members, HealthViewModel health, Page page) {
        String name = page.host().tabName(page.cluster());
        String cluster = page.session()
                .access()
                .expectedId()
                .map(id -> page.text("members.report.cluster", name, id))
                .orElse(name);
        String problems = health.findingsProperty().get().stream()
                .map(finding -> "- " + finding.title() + "\n  " + finding.remedy())
                .collect(Collectors.joining("\n"));
        return Stream.of(
                        cluster + "\n" + verdict.headline(page.context().clock().instant()),
                        verdict.tolerance().getText(),
                        problems,
                        members.report(),
                        verdict.checksReport(health.verdictProperty().get()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n", "", "\n"));
    }
}
