package io.e3fx.app.keys.history;

import io.e3fx.app.page.Page;
import io.e3fx.app.page.RevisionTexts;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.history.RevisionChanges;
import io.e3fx.app.session.history.RevisionTally;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;

/** Finds out what changed at the revision that time travel shows. Confined to the FX thread. */
final class ShownRevisionChanges {
    private final Page page;
    private final PastRevisions revisions;
    private final Latest reading;
    private final Runnable updated;
    private long revision;
    private boolean hasRead;
    private Optional<RevisionChanges> changes = Optional.empty();

    ShownRevisionChanges(Page page, PastRevisions revisions, Runnable updated) {
        this.page = page;
        this.revisions = revisions;
        this.updated = updated;
        reading = new Latest(page.context().background());
    }

    /**
     * Takes the changes from the log, or reads them if the log ends just after the revision. An older revision is not
     * read, because the log has stopped where a scan may become expensive.
     *
     * @param shown 0 if no revision is shown
     */
    void update(long shown, long oldest, RevisionHistory log) {
        if (shown != revision) {
            reading.cancel();
            revision = shown;
            hasRead = false;
            changes = Optional.empty();
        }
        boolean isKnown = changes.filter(known -> !known.isSkipped()).isPresent();
        if (shown == 0 || isKnown) {
            return;
        }
        Optional<Coverage> coverage = log.coverage().filter(read -> covers(read, shown));
        if (coverage.isPresent()) {
            reading.cancel();
            RevisionTally tally = new RevisionTally();
            log.changes().stream().filter(change -> change.revision() == shown).forEach(tally::accept);
            changes = Optional.of(new RevisionChanges.Found(
                    List.of(), tally.groups(), coverage.get().isConfirmed()));
        } else if (shown <= oldest && oldest > 1) {
            changes = Optional.of(new RevisionChanges.Compacted());
        } else if (!hasRead && !log.isReading() && log.hasChangesAfter(shown)) {
            read(shown);
        }
    }

    /** The log's later changes come from the page's watch, which may lag or be narrowed. */
    private static boolean covers(Coverage read, long shown) {
        return read.firstRevision() <= shown && shown <= read.lastRevision();
    }

    private void read(long shown) {
        hasRead = true;
        TreePath top = page.cluster().keys().top();
        reading.request(
                () -> revisions.changesAt(top, shown, RevisionChanges.Effort.CHEAP),
                found -> {
                    changes = Optional.of(found);
                    updated.run();
                },
                // The link remains, and leads to a pane that reads again and reports a failure.
                _ -> {});
    }

    /** Returns the text of the link to the revision's events; empty if no revision is shown. */
    String text() {
        // A snapshot has no Events pane that could read unknown changes.
        if (revision == 0 || (changes.isEmpty() && page.session().isSnapshot())) {
            return "";
        }
        return changes.map(known -> RevisionTexts.describe(
                        revision,
                        page.cluster().keys().top(),
                        known,
                        page.context().texts()))
                .orElseGet(() -> page.text("changedAt.show", revision));
    }

    void cancel() {
        reading.cancel();
        revision = 0;
    }
}
