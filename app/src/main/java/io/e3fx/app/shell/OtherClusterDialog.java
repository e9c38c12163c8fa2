package io.e3fx.app.shell;

import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.stage.Window;

/** Asks which open cluster to copy keys to. */
final class OtherClusterDialog extends RequestDialog {

    private final List<Workspace> pages;
    private final Consumer<Workspace> onSelected;
    private final ComboBox<String> cluster = new ComboBox<>();

    OtherClusterDialog(
            Window owner,
            List<Workspace> pages,
            Function<Workspace, String> title,
            Texts texts,
            Consumer<Workspace> onSelected) {
        super(
                owner,
                Icon.COPY,
                texts.get("copyToCluster.title"),
                texts.get("copyToCluster.action"),
                texts.get("cancel"));
        this.pages = pages;
        this.onSelected = onSelected;
        cluster.setId("other-cluster");
        pages.forEach(page -> cluster.getItems().add(title.apply(page)));
        cluster.getSelectionModel().selectFirst();
        content().getChildren().add(field(texts.get("copyToCluster.cluster"), cluster));
    }

    @Override
    protected Node firstFocus() {
        return cluster;
    }

    @Override
    protected void send() {
        close();
        onSelected.accept(pages.get(cluster.getSelectionModel().getSelectedIndex()));
    }
}
