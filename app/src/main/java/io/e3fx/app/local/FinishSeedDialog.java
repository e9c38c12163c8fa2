package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.stage.Window;

/** Asks for the seed of a cluster whose first start did not import all of it. */
public final class FinishSeedDialog extends RequestDialog {
    private final SeedField seed;
    private final Consumer<ClusterRequest> start;

    public FinishSeedDialog(
            Window owner, Path folder, Background background, Texts texts, Consumer<ClusterRequest> start) {
        super(owner, Icon.CLUSTER, texts, "finishSeed", String.valueOf(folder.getFileName()));
        this.start = start;
        seed = new SeedField(owner, Optional.of(folder), background, texts);
        append(message(texts.get("finishSeed.sentence")), seed);
        onClosed(seed::discard);
    }

    @Override
    protected Node firstFocus() {
        return seed.input();
    }

    @Override
    protected void send() {
        if (seed.needsReading()) {
            seed.read(this::send);
            return;
        }
        ClusterRequest request = seed.addTo(ClusterRequest.ANY);
        close();
        start.accept(request);
    }
}
