package io.e3fx.app.keys.changes;

import io.e3fx.app.page.Banners;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.EtcdException;
import io.e3fx.keyspace.run.Evidence;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.run.RunSummary.Phase;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.control.Button;

/**
 * Settles the runs that an outage or the end of the app has interrupted, and shows a banner that offers to continue or
 * undo the newest. If nothing proves that a run took place in this cluster, the banner asks first.
 * Confined to the FX thread.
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
    private final Button otherCluster;
    private final Button sameCluster;
    private final Poll<Boolean> settling;

    /** The numbers of the unsettled entries whose cluster the user is asked about. */
    private final Set<Long> unproven = new HashSet<>();

    /** The numbers of the unsettled entries whose cluster the user has confirmed. */
    private final Set<Long> confirmed = new HashSet<>();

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
        otherCluster = ui.button("other", () -> newest().ifPresent(this::release));
        sameCluster = ui.button("same", () -> newest().ifPresent(this::confirm));
        banner.setId("interrupted");
        settling = new Poll<>(page.context().background(), _ -> RETRY_PAUSE, () -> {
            List<LoggedEntry> entries = entriesToSettle();
            Set<Long> numbers = Set.copyOf(confirmed);
            return () -> settle(entries, numbers);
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
            changes.recover(page.host().ownership(page.cluster()), (file, failure) -> {
                ShownErrors.logCause(failure);
                page.host().warn(page.text("interrupted.unreadable", file, String.valueOf(failure.getMessage())));
            });
        }
    }

    /** Runs in the background. */
    private boolean settle(List<LoggedEntry> entries, Set<Long> confirmedNumbers)
            throws EtcdException, InterruptedException {
        for (LoggedEntry entry : entries) {
            if (entry.log().summary().phase() == Phase.UNSETTLED) {
                Evidence evidence = changes.keys().settle(entry, confirmedNumbers.contains(entry.number()));
                page.context().background().mailbox().post(() -> checked(entry, evidence));
            }
        }
        return true;
    }

    private void checked(LoggedEntry entry, Evidence evidence) {
        switch (evidence) {
            case CONFIRMED -> {
                confirmed.remove(entry.number());
                changes.logSettled(entry);
            }
            case CONTRADICTED -> warn("interrupted.otherHistory", entry);
            case NONE -> unproven.add(entry.number());
        }
        update();
    }

    private void confirm(LoggedEntry entry) {
        unproven.remove(entry.number());
        confirmed.add(entry.number());
        update();
    }

    private void release(LoggedEntry entry) {
        page.context().background().execute(() -> changes.keys().release(entry));
        warn("interrupted.released", entry);
    }

    private void warn(String name, LoggedEntry entry) {
        page.host()
                .warn(page.text(
                        name,
                        texts.task(entry.passLabel()),
                        entry.log().file().location(),
                        entry.log().addresses()));
    }

    private List<LoggedEntry> entriesToSettle() {
        return entries(Phase.UNSETTLED).stream()
                .filter(entry -> !unproven.contains(entry.number()))
                .toList();
    }

    private void update() {
        entries(Phase.INTERRUPTED)
                .forEach(entry -> tasks.correct(entry.change(), entry.summary().report()));
        settling.activeProperty().set(!entriesToSettle().isEmpty());
        newest().ifPresentOrElse(this::show, banner::hide);
    }

    private void show(LoggedEntry entry) {
        RunSummary run = entry.summary();
        String title = page.text("interrupted.title", texts.task(entry.passLabel()));
        if (unproven.contains(entry.number())) {
            banner.display(
                    Banner.Tone.WARNING,
                    title,
                    page.text("interrupted.unproven", entry.log().addresses()),
                    otherCluster,
                    sameCluster);
            return;
        }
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
                        tasks.quotaStop(entry.change())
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
