package io.e3fx.app.shell;

import io.e3fx.app.page.Notice;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/**
 * A line above the status bar with the newest notice from any cluster; hidden if there is none. Confined to the FX
 * thread.
 */
final class NoticeLine extends HBox {

    private final Map<Object, ClusterNotice> notices = new LinkedHashMap<>();
    private final Consumer<ShownCluster> front;
    private final Hyperlink message = new Hyperlink();

    /**
     * Creates a hidden line.
     *
     * @param front brings a cluster's page to the front
     */
    NoticeLine(Consumer<ShownCluster> front, Texts texts) {
        this.front = front;
        getStyleClass().add("notice-line");
        setAlignment(Pos.CENTER_LEFT);
        message.setId("notice");
        message.setMinWidth(0);
        message.setMnemonicParsing(false);
        message.setGraphic(Icon.BELL.view());
        message.setTooltip(new Tooltip());
        message.getTooltip().textProperty().bind(message.textProperty());
        message.setOnAction(_ -> open());
        var close = Nodes.iconButton(Icon.CLOSE, texts.get("notice.close"), this::seen, "small");
        close.setId("notice-close");
        getChildren().addAll(message, Nodes.spacer(), close);
        Nodes.show(this, false);
    }

    /** Sets or clears a cluster's notice. Pages with the same cluster ID share one notice. */
    void show(ShownCluster cluster, Optional<Notice> notice) {
        Object id = cluster.session().clusterId();
        notices.remove(id);
        notice.ifPresent(now -> notices.put(id, new ClusterNotice(cluster, now)));
        newest().ifPresent(now -> message.setText(now.notice().message()));
        Nodes.show(this, !notices.isEmpty());
    }

    private Optional<ClusterNotice> newest() {
        return notices.values().stream().reduce((_, later) -> later);
    }

    private void open() {
        newest().ifPresent(now -> {
            seen();
            front.accept(now.cluster());
            now.notice().open().run();
        });
    }

    private void seen() {
        newest().ifPresent(now -> {
            show(now.cluster(), Optional.empty());
            now.notice().seen().run();
        });
    }

    private record ClusterNotice(ShownCluster cluster, Notice notice) {}
}
