package io.e3fx.app.keys.undo;

import io.e3fx.app.page.Banners;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.EtcdException;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.run.RunSummary.Phase;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;

/**
 * Settles the runs that an outage or the end of the app has interrupted, and shows a banner that offers to continue or
 * undo the newest. Confined to the FX thread.
 */
final class InterruptedRuns {
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

    private final Page page;
    private final UndoViewModel changes;
    private final TasksViewModel tasks;
    private final ChangeTexts texts;
    private final Banner banner = new Banner();
    private final Button resume;
    private final Button undo;
    private final Button dismiss;
    private final Poll<Boolean> settling;
    private boolean hasRecovered;

    InterruptedRuns(Page page, UndoViewModel changes, TasksViewModel tasks, ChangeTexts texts) {
        this.page = page;
        this.changes = changes;
        this.tasks = tasks;
        this.texts = texts;
        UndoCommands commands = new UndoCommands(page, changes);
        Controls ui = page.controls("interrupted");
        resume = ui.button("continue", () -> newest().ifPresent(commands::resume));
        undo = ui.button(
                "undo", () -> newest().ifPresent(entry -> commands.undoOrRedo(entry.number(), Direction.UNDO)));
        dismiss = ui.button("dismiss", () -> newest().ifPresent(changes::dismiss));
        banner.setId("interrupted");
        settling = new Poll<>(page.context().background(), _ -> RETRY_PAUSE, () -> {
            List<LoggedEntry> entries = entries(Phase.UNSETTLED);
            return () -> settle(entries);
        });
    }

    void addTo(Banners banners) {
        banners.add(Banners.Source.TASK, banner);
        page.scope().add(settling::close);
        page.scope().add(() -> {
            if (changes.journalProperty().get().logged().stream()
                    .anyMatch(entry -> entry.summary().isUnfinished())) {
                page.host().warn(page.text("interrupted.onClosing"));
            }
        });
        page.scope().onChange(this::recover, page.cluster().statusProperty());
        page.scope()
                .onChange(
                        this::update,
                        changes.journalProperty(),
                        tasks.runningCountProperty(),
                        settling.failureProperty());
    }

    private void recover() {
        if (!hasRecovered && page.session().clusterId().isPresent()) {
            hasRecovered = true;
            changes.recover((file, failure) ->
                    page.host().warn(page.text("interrupted.unreadable", file, String.valueOf(failure.getMessage()))));
        }
    }

    /** Runs in the background. */
    private boolean settle(List<LoggedEntry> entries) throws EtcdException, InterruptedException {
        for (LoggedEntry entry : entries) {
            if (entry.log().summary().phase() == Phase.UNSETTLED
                    && !changes.keys().settle(entry)) {
                page.context()
                        .background()
                        .mailbox()
                        .post(() -> page.host()
                                .warn(page.text(
                                        "interrupted.otherHistory",
                                        texts.task(entry.passLabel()),
                                        entry.log().file().location())));
            }
        }
        return true;
    }

    private void update() {
        entries(Phase.INTERRUPTED)
                .forEach(entry ->
                        tasks.correct(entry.passLabel(), entry.summary().report()));
        settling.activeProperty().set(!entries(Phase.UNSETTLED).isEmpty());
        newest().ifPresentOrElse(this::show, banner::hide);
    }

    private void show(LoggedEntry entry) {
        RunSummary run = entry.summary();
        String title = page.text("interrupted.title", texts.task(entry.passLabel()));
        if (run.phase() == Phase.UNSETTLED) {
            String cause = settling.failureProperty().get().map(page::describe).orElse("");
            banner.display(
                    Banner.Tone.WARNING, title, page.context().texts().join(page.text("interrupted.settling"), cause));
            return;
        }
        Nodes.show(resume, run.canContinue());
        Nodes.show(undo, run.pass() != Pass.UNDO && entry.hasAny(JournalEntry.State.DONE));
        String message = page.context()
                .texts()
                .join(
                        texts.counts(run.report()),
                        page.text("interrupted.left", run.remainingCount()),
                        tasks.quotaStop(entry.passLabel())
                                .map(texts::describeFailure)
                                .orElse(""));
        banner.display(Banner.Tone.WARNING, title, message, resume, undo, dismiss);
    }

    private Optional<LoggedEntry> newest() {
        return Stream.concat(entries(Phase.INTERRUPTED).stream(), entries(Phase.UNSETTLED).stream())
                .max(Comparator.comparingLong(LoggedEntry::number));
    }

    private List<LoggedEntry> entries(Phase phase) {
        return changes.journalProperty().get().logged().stream()
                .filter(entry -> entry.summary().phase() == phase)
                .toList();
    }
}
