package io.e3fx.app.shell;

import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.ui.Badge;
import io.e3fx.app.ui.BadgeLabel;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/**
 * The graphic of a cluster's tab. It shows the cluster's icon or colour, its title, tags and key count. While the cluster
 * has a problem, it also shows a badge, and another one while a client fault is active.
 */
final class TabMark extends HBox {

    private final Texts texts;
    private final BadgeLabel badge = Nodes.unshrinkable(new BadgeLabel("tag", "tab-problem"));
    private final Label fault = Nodes.unshrinkable(Nodes.label("", "tag", "tab-fault"));
    private final Tooltip faultNames = new Tooltip();

    TabMark(Node icon, String title, Node tags, Node total, Texts texts) {
        this.texts = texts;
        getStyleClass().add("tab-marks");
        setAlignment(Pos.CENTER_LEFT);
        Label name = Nodes.truncating(new Label(title));
        name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        getChildren().setAll(icon, name, tags, total, badge, Nodes.hiddenWhenEmpty(fault));
        fault.setTooltip(faultNames);
    }

    void show(ClusterViewModel cluster) {
        badge.show(problem(cluster, texts));
        showClientFaults(cluster.members().faultsProperty().get());
    }

    private static Optional<Badge> problem(ClusterViewModel cluster, Texts texts) {
        if (cluster.isStarting() || cluster.isTryingOtherMembers()) {
            return Optional.empty();
        }
        Banner.Tone tone = cluster.downtime()
                .map(Downtime::tone)
                .orElse(cluster.statusProperty().get().tone());
        return outage(cluster).map(name -> new Badge(texts.get(name), tone)).or(cluster.health()::badge);
    }

    /** Says how the cluster is, even if it has no problem. */
    static Badge summary(ClusterViewModel cluster, Texts texts) {
        if (cluster.statusProperty().get().isConnected()) {
            return cluster.health().summary();
        }
        return problem(cluster, texts).orElseGet(() -> new Badge(texts.get("status.connecting"), Banner.Tone.INFO));
    }

    /** A client fault leaves the cluster healthy, so nothing else explains it outside the overview. */
    private void showClientFaults(List<InjectedFault> faults) {
        String names = faults.stream()
                .flatMap(injected -> injected.client().stream())
                .map(client -> InjectedFault.name(client, texts))
                .distinct()
                .collect(Collectors.joining("\n"));
        fault.setText(names.isEmpty() ? "" : texts.get("badge.clientFault"));
        fault.setAccessibleHelp(names);
        faultNames.setText(names);
    }

    /** Returns the key of a short text for the outage, if there is one. */
    static Optional<String> outage(ClusterViewModel cluster) {
        ConnectionStatus status = cluster.statusProperty().get();
        if (status.state() != ConnectionStatus.State.STALE) {
            return Optional.empty();
        }
        if (cluster.downtime().isPresent()) {
            return cluster.downtime().map(Downtime::labelKey);
        }
        if (status.needsLogin()) {
            return Optional.of("badge.denied");
        }
        return Optional.of(status.lacksQuorum() ? "badge.noQuorum" : "badge.disconnected");
    }
}
