package io.e3fx.app.connect;

import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.Duration;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Lists the steps of a connection check, each with its result, its duration, and advice if it failed. */
final class CheckList extends VBox {

    private final Texts texts;
    private final FindingText findings;

    CheckList(Texts texts, FindingText findings) {
        this.texts = texts;
        this.findings = findings;
        getStyleClass().add("steps");
        setId("check-list");
    }

    /** Shows the results so far, and highlights the next step while the check is running. */
    void show(CheckResult result, boolean isRunning, boolean usesTunnel) {
        getChildren().clear();
        Optional<CheckStep> next = result.next().filter(_ -> isRunning);
        for (CheckStep step : CheckStep.values()) {
            if (step == CheckStep.SSH && !usesTunnel) {
                continue;
            }
            Optional<CheckResult.Step> done = result.step(step);
            if (done.isPresent()) {
                getChildren().add(done(step, done.get()));
            } else if (next.filter(step::equals).isPresent()) {
                getChildren().add(row(step, Icon.STARTING, "step-in-progress", texts.get("check.now"), ""));
            } else {
                getChildren().add(row(step, Icon.MORE, "step-waiting", "", ""));
            }
        }
    }

    private HBox done(CheckStep step, CheckResult.Step what) {
        return switch (what) {
            case CheckResult.Step.Passed passed ->
                row(step, Icon.CHECK, "step-done", passed.detail(), time(passed.duration()));
            case CheckResult.Step.Warned warned ->
                row(step, Icon.WARNING, "step-warned", findings.describe(warned.finding()), time(warned.duration()));
            case CheckResult.Step.Failed failed ->
                row(step, Icon.ERROR, "step-failed", findings.describe(failed.finding()), time(failed.duration()));
            case CheckResult.Step.Skipped _ ->
                row(
                        step,
                        Icon.CHECK,
                        "step-waiting",
                        texts.get(step == CheckStep.DNS ? "check.resolvedBySsh" : "check.leftOut"),
                        "");
        };
    }

    private HBox row(CheckStep step, Icon icon, String state, String details, String time) {
        String title = texts.get("check.step." + step);
        StackPane picture = new StackPane(new IconView(icon));
        picture.setAlignment(Pos.TOP_CENTER);
        picture.setMinSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        Label name = Nodes.unshrinkable(Nodes.label(title, "step-title"));
        Label words = Nodes.paragraph(details, "step-details");
        words.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(words, Priority.ALWAYS);
        Label duration = Nodes.unshrinkable(Nodes.label(time, "step-details"));
        HBox row = new HBox(picture, name, words, duration);
        row.setAlignment(Pos.TOP_LEFT);
        row.getStyleClass().addAll("step", "check-step", state);
        row.setId("check-" + step);
        row.setAccessibleRole(AccessibleRole.TEXT);
        row.setAccessibleText(String.join(" ", title, texts.get("check.state." + state), details));
        return row;
    }

    private String time(Duration duration) {
        return texts.get("check.millis", duration.toMillis());
    }
}
