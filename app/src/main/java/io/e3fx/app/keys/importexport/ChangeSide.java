package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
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

    /**
     * Creates the side.
     *
     * @param name the time and kind of the change
     */
    ChangeSide(Page page, WrittenKeys written, String name, Consumer<Link> follow) {
        this.written = written;
        this.name = name;
        this.follow = follow;
        ui = page.controls("restoreChange");
        before = Link.TimeTravel.before(written, page.session().access().separator());
        travel = ui.button("travel", Icon.HISTORY, () -> {});
        Nodes.show(travel, false);
    }

    @Override
    public List<Node> fields() {
        return List.of(Nodes.paragraph(ui.text("source", written.count(), before.revision(), name)));
    }

    @Override
    public void attach(DifferencesDialog dialog, StringProperty directory) {
        travel.setOnAction(_ -> {
            dialog.close();
            follow.accept(before);
        });
    }

    @Override
    public List<Node> options() {
        return List.of(travel);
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
        String since = ui.text("writtenSince");
        String uncertain = ui.text("uncertain");
        return Optional.of(progress -> {
            TreePlanner.Reversal found = planner.withProgress(progress).compareBefore(written);
            Map<Integer, String> notes =
                    found.writtenSince().stream().boxed().collect(Collectors.toMap(row -> row, _ -> since));
            Preview preview = new Preview(found.differences(), "", notes, found.writtenSince());
            return written.tellsPutsFromDeletes() ? preview : preview.unselected(uncertain);
        });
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
        return ui.text("subject", before.revision());
    }

    @Override
    public boolean isFixed() {
        return true;
    }

    @Override
    public Texts words(Texts texts) {
        return texts.variant("fromRevision").variant("fromChange");
    }

    @Override
    public String name() {
        return "restoreChange";
    }
}
