package io.e3fx.app.cluster.health;

import io.e3fx.app.ui.Banner;
import io.e3fx.launcher.health.FindingText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.scene.Node;

/** Keeps one banner per finding. When a banner's text changes, its buttons are reused so that they keep the focus. */
final class FindingBanners {

    private record Row(Banner banner, List<Node> buttons) {}

    private final Function<FindingText, List<Node>> buttons;
    private final Map<String, Row> rows = new HashMap<>();

    FindingBanners(Function<FindingText, List<Node>> buttons) {
        this.buttons = buttons;
    }

    List<Banner> banners(List<FindingText> findings) {
        rows.keySet().retainAll(findings.stream().map(FindingText::cause).toList());
        return findings.stream().map(this::banner).toList();
    }

    private Banner banner(FindingText finding) {
        Row row = rows.computeIfAbsent(finding.cause(), _ -> new Row(new Banner(), buttons.apply(finding)));

        row.banner()
                .display(
                        HealthViewModel.tone(finding.finding()),
                        finding.title(),
                        finding.remedy(),
                        row.buttons().toArray(Node[]::new));
        return row.banner();
    }
}
