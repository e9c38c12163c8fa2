package io.e3fx.app.cluster.health;

import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Shows one row per cause. A row is reused while its cause lasts, so that it keeps the focus and stays unfolded. */
final class FindingsView extends VBox {

    private record Row(FoldingRow line, Label remedy) {}

    private final Function<FindingText, List<Node>> buttons;
    private final Map<String, Row> rows = new HashMap<>();

    FindingsView(Function<FindingText, List<Node>> buttons) {
        this.buttons = buttons;
        setId("findings");
    }

    void show(List<FindingText> findings) {
        rows.keySet().retainAll(findings.stream().map(FindingText::cause).toList());
        Nodes.setChildren(this, findings.stream().map(this::line).distinct().toList());
    }

    private FoldingRow line(FindingText text) {
        Row row = rows.computeIfAbsent(text.cause(), _ -> createRow(text));
        row.line().show(HealthViewModel.tone(text.finding()).icon(), text.title());
        row.remedy().setText(text.remedy());
        return row.line();
    }

    private Row createRow(FindingText text) {
        Label remedy = Nodes.paragraph("");
        FoldingRow line = new FoldingRow("finding-" + text.cause().replace('.', '-'), remedy, buttons.apply(text));
        boolean isProblem = HealthViewModel.tone(text.finding()) != Banner.Tone.INFO;
        boolean isRemediedByButton = text.finding() instanceof Finding.Impaired;
        if (isProblem && !isRemediedByButton) {
            line.unfold();
        }
        return new Row(line, remedy);
    }
}
