package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;

/** The source side of a restore that takes back an earlier change: its keys, at the revision before it. */
final class ChangeSide implements ComparisonSide {
    private final WrittenKeys written;
    private final String name;
    private final Controls ui;
    private final Link.TimeTravel before;
    private final Consumer<Link> follow;
    private final Button travel;
    private final Page page;
    private final Optional<ShownCluster> snapshot;
    private final Button chooseSnapshot;

    /** Set by the read, before its preview is shown. */
    private volatile boolean lacksValues;

    ChangeSide(Page page, Link.RestoreChange change, Consumer<Link> follow) {
        this.page = page;
        written = change.keys();
        name = change.name();
        snapshot = change.snapshot();
        this.follow = follow;
        ui = page.controls("restoreChange");
        before = Link.TimeTravel.before(written, page.session().access().separator());
        travel = ui.button("travel", Icon.HISTORY, () -> {});
        Nodes.show(travel, false);
        chooseSnapshot = ui.button("snapshot", Icon.DIRECTORY_OPEN, () -> {});
        Nodes.show(chooseSnapshot, false);
    }

    @Override
    public List<Node> fields() {
        return List.of(Nodes.paragraph(ui.text(
                snapshot.isPresent() ? "source.snapshot" : "source", written.count(), before.revision(), name)));
    }

    @Override
    public void attach(DifferencesDialog dialog, StringProperty directory) {
        travel.setOnAction(_ -> {
            dialog.close();
            follow.accept(before);
        });
        chooseSnapshot.setOnAction(_ -> {
            dialog.close();
            page.host()
                    .followWithSnapshot(
                            page.cluster(), opened -> new Link.RestoreChange(written, name, Optional.of(opened)));
        });
    }

    @Override
    public List<Node> options() {
        return List.of(travel, chooseSnapshot);
    }

    @Override
    public void show(Differences differences) {
        Nodes.show(chooseSnapshot, lacksValues);
    }

    @Override
    public void show(EtcdException failure) {
        Nodes.show(travel, lacksKeys(failure));
    }

    /** Whether the history has the old values, but does not show which keys the change has written. */
    private boolean lacksKeys(EtcdException failure) {
        if (!written.writes().isEmpty() || written.namesAll()) {
            return false;
        }
        return failure instanceof TooLargeException || failure.is(EtcdException.Reason.NOT_FOUND);
    }

    @Override
    public Optional<PreviewDialog.Source> source(TreePlanner planner, String directory, Scope scope) {
        Optional<ShownCluster> older = snapshot.filter(this::isOlder);
        String source = snapshot.map(opened -> ui.text(
                        older.isPresent() ? "fromSnapshot" : "newerSnapshot",
                        page.host().title(opened)))
                .orElse("");
        Optional<KeyAccess> oldKeys = older.map(ShownCluster::access);
        return Optional.of(progress -> {
            try {
                return fromHistory(planner.withProgress(progress).compareBefore(written));
            } catch (EtcdException failure) {
                if (!failure.is(EtcdException.Reason.COMPACTED)
                        || written.writes().isEmpty()) {
                    throw failure;
                }
                return withoutHistory(planner.withProgress(progress).compareCompacted(written, oldKeys), source);
            }
        });
    }

    private boolean isOlder(ShownCluster opened) {
        return opened.session().snapshotSummary().orElseThrow().revision() <= before.revision();
    }

    private Preview fromHistory(TreePlanner.Reversal found) {
        String since = ui.text("writtenSince");
        Map<Integer, String> notes =
                found.writtenSince().stream().boxed().collect(Collectors.toMap(row -> row, _ -> since));
        Preview preview = new Preview(found.differences(), "", notes, found.writtenSince());
        return written.tellsPutsFromDeletes() ? preview : preview.unselected(ui.text("uncertain"));
    }

    private Preview withoutHistory(TreePlanner.PartialReversal found, String source) {
        Map<Integer, String> notes = new HashMap<>();
        BitSet doubtful = new BitSet();
        BitSet blocked = found.differences().rows(KeyDifference.Kind.BLOCKED);
        int lostCount = 0;
        for (var entry : found.doubts().entrySet()) {
            TreePlanner.Doubt doubt = entry.getValue();
            boolean isLost =
                    doubt == TreePlanner.Doubt.OVERWRITTEN_AND_LOST || doubt == TreePlanner.Doubt.DELETED_AND_LOST;
            // Any other blocked row keeps its own reason.
            if (isLost || !blocked.get(entry.getKey())) {
                notes.put(
                        entry.getKey(),
                        ui.text(doubt == TreePlanner.Doubt.WRITTEN_SINCE ? "writtenSince" : doubt.name()));
                doubtful.set(entry.getKey());
            }
            lostCount += isLost ? 1 : 0;
        }
        lacksValues = lostCount > 0;
        boolean keepsCreated = found.mayHaveOnlyCopies();
        boolean hasCreated =
                !found.differences().rows(KeyDifference.Kind.ONLY_IN_TARGET).isEmpty();
        String note = ui.texts()
                .join(
                        source,
                        lostCount == 0 ? "" : ui.text("lost", lostCount, before.revision()),
                        keepsCreated && hasCreated ? ui.text("onlyCopies") : "");
        Preview preview = new Preview(found.differences(), note, notes, doubtful);
        return keepsCreated ? preview : preview.selectingDeletes();
    }

    @Override
    public Optional<String> describe(EtcdException failure) {
        if (failure.is(EtcdException.Reason.COMPACTED)) {
            return Optional.of(ui.text("compacted", before.revision()));
        }
        boolean isMismatch = failure.is(EtcdException.Reason.NOT_FOUND);
        if (lacksKeys(failure)) {
            return Optional.of(ui.text("unnamed", written.named().size(), written.count()));
        }
        return isMismatch || failure.is(FailureCause.FUTURE_REVISION)
                ? Optional.of(ui.text("otherHistory"))
                : Optional.empty();
    }

    @Override
    public String describeSource(String title, String directory) {
        return subject(directory) + " \u2192 " + title;
    }

    @Override
    public String subject(String directory) {
        return snapshot.filter(this::isOlder)
                .map(page.host()::title)
                .orElseGet(() -> ui.text("subject", before.revision()));
    }

    @Override
    public boolean isFixed() {
        return true;
    }

    @Override
    public Texts words(Texts texts) {
        Texts words = texts.variant("fromRevision").variant("fromChange");
        return snapshot.isPresent() ? words.variant("withSnapshot") : words;
    }

    @Override
    public String name() {
        return "restoreChange";
    }
}
