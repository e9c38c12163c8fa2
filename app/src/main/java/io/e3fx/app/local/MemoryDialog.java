package io.e3fx.app.local;

import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import javafx.scene.Node;
import javafx.stage.Window;

/** Changes the per-member memory setting of a stopped cluster. */
public final class MemoryDialog extends RequestDialog {

    private final LocalClusters clusters;
    private final LocalClusters.Known cluster;
    private final Texts texts;
    private final MemoryField memory;

    public MemoryDialog(Window owner, LocalClusters clusters, LocalClusters.Known cluster, Texts texts) {
        super(
                owner,
                Icon.CLUSTER,
                texts.get("clusterMemory.title", cluster.name()),
                texts.get("clusterMemory.save"),
                texts.get("cancel"));
        this.clusters = clusters;
        this.cluster = cluster;
        this.texts = texts;
        memory = new MemoryField(cluster.memory(), texts);
        content().getChildren().add(memory);
    }

    @Override
    protected Node firstFocus() {
        return memory.input();
    }

    @Override
    protected void send() {
        try {
            clusters.setMemory(
                    cluster, memory.value(), problem -> problem.ifPresentOrElse(this::showError, this::close));
        } catch (IllegalArgumentException _) {
            showError(texts.get("clusterMemory.invalid"));
        }
    }
}
