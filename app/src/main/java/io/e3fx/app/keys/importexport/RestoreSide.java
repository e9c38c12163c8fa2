package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;

/** The source side of a restore: keys from a snapshot or an earlier revision, which keep their names. */
final class RestoreSide implements ComparisonSide {
    private final KeyspaceSession session;
    private final KeySource source;
    private final List<TreePath> allKeys;
    private final Controls ui;
    private final String sourceName;
    private final String targetName;
    private final Label to = Nodes.truncating(Nodes.label("", "dialog-path"));
    private final Button all;
    private List<TreePath> paths;

    /**
     * Creates the side.
     *
     * @param paths non-overlapping keys and directories; never empty
     */
    RestoreSide(Page page, ShownCluster from, List<TreePath> paths) {
        this.paths = paths;
        session = from.session();
        source = from.source();
        allKeys = List.of(from.keys().top());
        ui = page.controls("restoreKeys");
        targetName = page.host().title(page.cluster());
        String title = page.host().title(from);
        sourceName = source instanceof KeySource.Past past
                ? ui.text(session.isSnapshot() ? "snapshotPast" : "past", past.revision(), title)
                : title;
        all = ui.button("all", () -> {});
        showScope();
    }

    /** A partial recovery may lack keys that existed, so nothing shows that a key was added since. */
    boolean isPartial() {
        return session.snapshotSummary()
                .flatMap(SnapshotSummary::report)
                .filter(RecoveryReport::isPartial)
                .isPresent();
    }

    private void showScope() {
        String scope = paths.getFirst().isRoot() ? ui.text("everything") : KeyScope.names(paths, ui.texts());
        to.setText(ui.text("scope", scope, targetName));
        Nodes.show(all, !paths.equals(allKeys));
    }

    @Override
    public List<Node> fields() {
        return List.of(Nodes.row(
                "connect-row",
                Nodes.unshrinkable(Nodes.label(ui.text("from"), "remark")),
                Nodes.truncating(Nodes.label(sourceName, "dialog-path")),
                Nodes.unshrinkable(Nodes.label(ui.text("to"), "remark")),
                to,
                all));
    }

    @Override
    public void attach(DifferencesDialog dialog, StringProperty directory) {
        all.setOnAction(_ -> {
            paths = allKeys;
            showScope();
            dialog.preview();
        });
    }

    @Override
    public Optional<PreviewDialog.Source> source(TreePlanner planner, String directory, Scope scope) {
        List<TreePath> restored = paths;
        String note = isPartial() ? ui.text("partial") : "";
        return Optional.of(progress -> new Preview(compare(planner.withProgress(progress), restored, scope), note));
    }

    private Differences compare(TreePlanner planner, List<TreePath> restored, Scope scope)
            throws EtcdException, InterruptedException {
        if (!session.isSnapshot()) {
            return planner.compareRevision(source.keys(), restored, scope);
        }
        TreePlanner.LeaseTimes leases = source.isPast() ? session.leases().orElseThrow()::timesForTask : _ -> Map.of();
        return planner.compareSnapshot(source.keys(), restored, leases, scope);
    }

    @Override
    public String subject(String directory) {
        return KeyScope.subject(paths.getFirst(), paths.size());
    }

    @Override
    public String describeSource(String title, String directory) {
        return sourceName + " \u2192 " + to.getText();
    }

    @Override
    public boolean isFixed() {
        return true;
    }

    /** A snapshot may be of another cluster, so what it lacks has not been added since. */
    @Override
    public Texts words(Texts texts) {
        return texts.variant(session.isSnapshot() ? "fromSnapshot" : "fromRevision");
    }

    @Override
    public String name() {
        return "restoreKeys";
    }
}
