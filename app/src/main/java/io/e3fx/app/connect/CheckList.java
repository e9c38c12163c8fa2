package io.e3fx.app.connect;

import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows the steps of a connection check in one line, and their findings below it. Tooltips have the details. */
final class CheckList extends VBox {

    private final Texts texts;
    private final FindingText findings;
    private final FlowPane steps = Nodes.flow();

    CheckList(Texts texts, FindingText findings) {
        this.texts = texts;
        this.findings = findings;
        getStyleClass().add("check-list");
        setId("check-list");
    }

    /** Shows the results so far, and highlights the next step while the check is running. */
    void show(CheckResult result, boolean isRunning, boolean usesTunnel) {
        steps.getChildren().clear();
        getChildren().setAll(steps);
        Optional<CheckStep> next = result.next().filter(_ -> isRunning);
        for (CheckStep step : CheckStep.values()) {
            if (step == CheckStep.SSH && !usesTunnel) {
                continue;
            }
            Optional<CheckResult.Step> done = result.step(step);
            if (done.isPresent()) {
                addDone(step, done.get());
            } else if (next.filter(step::equals).isPresent()) {
                addStep(step, Icon.STARTING, "step-in-progress", "", "");
            } else {
                addStep(step, Icon.MORE, "step-waiting", "", "");
            }
        }
    }

    /** Removes the steps. Their findings stay, because the user may be following their advice. */
    void showOnlyAdvice() {
        steps.getChildren().setAll(Nodes.label(texts.get("check.outdated"), "step-title"));
        Nodes.show(this, getChildren().size() > 1);
    }

    private void addDone(CheckStep step, CheckResult.Step what) {
        switch (what) {
            case CheckResult.Step.Passed passed ->
                addStep(step, Icon.CHECK, "step-done", passed.detail(), time(passed.duration()));
            case CheckResult.Step.Warned warned ->
                addFinding(step, Icon.WARNING, "step-warned", warned.finding(), warned.duration());
            case CheckResult.Step.Failed failed ->
                addFinding(step, Icon.ERROR, "step-failed", failed.finding(), failed.duration());
            case CheckResult.Step.Skipped _ -> {}
        }
    }

    private void addFinding(CheckStep step, Icon icon, String state, ConnectionFinding finding, Duration duration) {
        String advice = findings.describe(finding);
        addStep(step, icon, state, advice, time(duration));
        getChildren().add(Nodes.paragraph(advice));
    }

    private void addStep(CheckStep step, Icon icon, String state, String details, String time) {
        String title = texts.get("check.step." + step);
        HBox row = Nodes.row("check-step", icon.view(), Nodes.label(title, "step-title"));
        row.getStyleClass().add(state);
        if (!time.isEmpty()) {
            Tooltip.install(row, new Tooltip((details + "\n" + time).strip()));
        }
        row.setId("check-" + step);
        row.setAccessibleRole(AccessibleRole.TEXT);
        row.setAccessibleText(String.join(" ", title, texts.get("check.state." + state), details));
        steps.getChildren().add(row);
    }

    private String time(Duration duration) {
        return texts.get("check.millis", duration.toMillis());
    }
}
