package io.e3fx.app.cluster.health;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.health.HealthCheck;
import io.e3fx.launcher.health.Verdict;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows a verdict in two parts: a line with its level, and the checks. Confined to the FX thread. */
final class VerdictView {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final Texts texts;
    private final Label committedAt = Nodes.paragraph("", "step-details");
    private final VBox lastCommit = new VBox(committedAt);
    private final Label level = Nodes.unshrinkable(Nodes.label("", "health-verdict"));
    private final Label tolerance = Nodes.hiddenWhenEmpty(Nodes.truncating(Nodes.label("")));
    private final HBox summary = Nodes.row("verdict-line", level);
    private final VBox checks = Nodes.column("steps");
    private final FoldingRow folded = new FoldingRow("health-checks", checks, List.of());
    private List<Verdict.Result> shown = List.of();

    VerdictView(Runnable checkAgain, Texts texts) {
        Button check = Nodes.button(Icon.REFRESH, texts.get("health.checkNow"), checkAgain, Styles.SMALL);
        check.setId("check-commits");
        lastCommit.getChildren().add(check);
        this.texts = texts;
        level.setId("health-verdict");
    }

    HBox summary() {
        return summary;
    }

    /** Says whether another member may fail. The caller adds it to the {@link #summary}. */
    Label tolerance() {
        return tolerance;
    }

    void showTolerance(String text) {
        tolerance.setText(text);
    }

    /** A line that counts the checks, and unfolds to the result of each. */
    Node checks() {
        return folded;
    }

    void show(Verdict verdict, Optional<Downtime> downtime) {
        String title = texts.get(downtime.map(Downtime::labelKey).orElse("health.level." + verdict.level()));
        if (!title.equals(level.getText())) {
            Icon icon = downtime.map(Downtime::icon).orElse(icon(verdict.level()));
            level.setText(title);
            level.setGraphic(new IconView(icon));
            Nodes.toggleStyleClass(summary, "healthy", icon == Icon.CHECK);
            Nodes.toggleStyleClass(summary, "degraded", icon == Icon.WARNING);
            Nodes.toggleStyleClass(summary, "unhealthy", icon == Icon.ERROR);
        }
        Nodes.show(folded, downtime.isEmpty());
        List<Verdict.Result> results =
                Stream.of(HealthCheck.values()).map(verdict::result).toList();
        if (!results.equals(shown)) {
            shown = results;
            boolean haveAllPassed = results.stream().allMatch(Verdict.Result.PASSED::equals);
            folded.show(haveAllPassed ? Icon.CHECK : Icon.INFO, count(results));
            checks.getChildren()
                    .setAll(Stream.of(HealthCheck.values())
                            .map(check -> row(check, verdict.result(check)))
                            .toList());
        }
    }

    /** The verdict as shown, with the given time. */
    String headline(Instant now) {
        ZonedDateTime time = now.atZone(ZoneId.systemDefault());
        return level.getText() + " \u00b7 " + TIME.format(time) + " "
                + time.getOffset().getId().replace("Z", "UTC");
    }

    /** A line for each check that is shown. */
    String checksReport(Verdict verdict) {
        if (!folded.isVisible()) {
            return "";
        }
        return Stream.of(HealthCheck.values())
                .map(check -> title(check, verdict.result(check)))
                .collect(Collectors.joining("\n"));
    }

    private String title(HealthCheck check, Verdict.Result result) {
        return texts.get("health.result." + result, texts.get("health.check." + check));
    }

    void showCommitTime(Optional<Instant> time) {
        time.ifPresent(at ->
                committedAt.setText(texts.get("health.lastPassed", TIME.format(at.atZone(ZoneId.systemDefault())))));
        Nodes.show(lastCommit, time.isPresent());
    }

    private String count(List<Verdict.Result> results) {
        return Stream.of(Verdict.Result.values())
                .filter(result -> result == Verdict.Result.PASSED || results.contains(result))
                .map(result -> texts.get("health.count." + result, Collections.frequency(results, result)))
                .collect(Collectors.joining(" \u00b7 "));
    }

    private static Icon icon(Verdict.Level level) {
        return switch (level) {
            case HEALTHY -> Icon.CHECK;
            case INCOMPLETE -> Icon.INFO;
            case DEGRADED -> Icon.WARNING;
            case UNHEALTHY, UNREACHABLE -> Icon.ERROR;
        };
    }

    private Node row(HealthCheck check, Verdict.Result result) {
        VBox lines = new VBox(Nodes.paragraph(title(check, result), "step-title"));
        if (result == Verdict.Result.NOT_CHECKED) {
            lines.getChildren().add(Nodes.paragraph(texts.get("health.check." + check + ".needs"), "step-details"));
        }
        if (check == HealthCheck.COMMITS) {
            lines.getChildren().add(lastCommit);
        }
        return switch (result) {
            case PASSED -> row(Icon.CHECK, "step-done", lines);
            case FAILED -> row(Icon.ERROR, "step-failed", lines);
            case NOT_CHECKED -> row(Icon.MORE, "step-waiting", lines);
        };
    }

    private static Node row(Icon icon, String state, VBox lines) {
        Node row = Nodes.row("step", new IconView(icon), Nodes.grow(lines));
        row.getStyleClass().add(state);
        return row;
    }
}
