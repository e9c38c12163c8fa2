package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.ClusterSummary;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** Shows the state of a local cluster in words, and in colour if it needs attention. */
final class ClusterStateLabel extends Label {
    private static final String CALM = "remark";

    private final Texts texts;
    private final Region mark = new Region();

    ClusterStateLabel(Texts texts) {
        this.texts = texts;
        getStyleClass().add("cluster-state");
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
    }

    /** A dot in the colour of the state. */
    Region mark() {
        return mark;
    }

    void show(LocalState state, LocalViewModel.Pending pending) {
        if (pending == LocalViewModel.Pending.STOP) {
            show(texts.get("localClusters.STOPPING"), CALM);
            return;
        }
        if (pending == LocalViewModel.Pending.START && !state.is(ClusterSummary.Condition.NOT_READY)) {
            show(texts.get("status.starting"), CALM);
            return;
        }
        switch (state) {
            case LocalState.Absent _ -> show(texts.get("localClusters.absent"), CALM);
            case LocalState.Corrupt _ -> show(texts.get("localClusters.CORRUPT"), Styles.DANGER);
            case LocalState.Present present
            when present.hasCrashed() -> show(texts.get("badge.crashed"), Styles.DANGER);
            case LocalState.Present present ->
                show(describe(present), tone(present.summary().condition()));
        }
    }

    private void show(String text, String tone) {
        setText(text);
        getStyleClass().removeAll(CALM, Styles.WARNING, Styles.DANGER);
        getStyleClass().add(tone.equals(Styles.SUCCESS) ? CALM : tone);
        mark.getStyleClass().setAll("connection-mark", "state-mark", tone);
    }

    private String describe(LocalState.Present state) {
        ClusterSummary summary = state.summary();
        ClusterSummary.Condition condition = summary.condition();
        String text = texts.get(
                "localClusters." + condition,
                summary.quorum().running(),
                summary.quorum().members());
        if (condition == ClusterSummary.Condition.STOPPED || condition == ClusterSummary.Condition.STOPPING) {
            return state.needsSeed() ? texts.get("localClusters.needsSeed", text) : text;
        }
        if (summary.paused() > 0 && condition != ClusterSummary.Condition.PAUSED) {
            text = texts.get("localClusters.somePaused", text, summary.paused());
        }
        if (state.endsWithOtherProcess()) {
            return texts.get(
                    "localClusters.otherOwner",
                    text,
                    Long.toString(summary.ownerPid().orElseThrow()));
        }
        return summary.isDetached() ? texts.get("localClusters.detached", text) : text;
    }

    private static String tone(ClusterSummary.Condition condition) {
        return switch (condition) {
            case STOPPED, STOPPING -> CALM;
            case RUNNING -> Styles.SUCCESS;
            case NOT_READY, DEGRADED -> Styles.WARNING;
            case PAUSED, NO_QUORUM -> Styles.DANGER;
        };
    }
}
