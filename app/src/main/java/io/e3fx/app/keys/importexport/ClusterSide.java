package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.ComparedSides;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;

/**
 * One side of a comparison, which reads its keys from a directory in a cluster. That can be the current cluster or any
 * other open one.
 */
final class ClusterSide implements ComparisonSide {

    /** What the user has compared with. It names the source's tab, and so does not outlive it in memory. */
    record Choice(String sourceTitle, String sourceDirectory, String targetDirectory) {}

    private final ShownCluster currentCluster;
    private final PageHost host;
    private final Texts texts;
    private final ComboBox<ShownCluster> cluster = new ComboBox<>();
    private final TextField directory = new TextField();
    private final String initialTarget;
    private final boolean isRestore;
    private final Consumer<Choice> remember;
    private final Consumer<String> compareFile;
    private final Button swap;
    private final Button file;
    private boolean targetFollowsSource;

    /** Creates the side. {@code compareFile} opens the comparison of a file with the directory that it is given. */
    ClusterSide(Page page, Link.Compare initial, Consumer<String> compareFile, Consumer<Choice> remember) {
        this.remember = remember;
        isRestore = initial.isRestore();
        this.compareFile = compareFile;
        Controls ui = page.controls("compare.with");
        swap = ui.button("swap", () -> {});
        swap.setId("compare-swap");
        file = ui.button("file", () -> {});
        initialTarget = initial.targetDirectory();
        currentCluster = page.cluster();
        host = page.host();
        texts = page.context().texts();
        cluster.setId("compare-cluster");
        cluster.getItems().setAll(host.clusters());
        cluster.setConverter(Controls.converter(this::title));
        cluster.setValue(initial.source());
        directory.setId("compare-directory");
        directory.setText(initial.sourceDirectory());
    }

    /**
     * In a comparison of two whole keyspaces, such as a restore, a source directory narrows both sides until the user edits
     * the destination. A directory that the user has selected stays the destination.
     */
    @Override
    public void attach(DifferencesDialog dialog, StringProperty target) {
        target.set(initialTarget);
        targetFollowsSource = initialTarget.equals(directory.getText())
                && access(currentCluster).path(initialTarget).isRoot();
        target.subscribe((_, now) -> targetFollowsSource &= now.equals(directory.getText()));
        directory.textProperty().subscribe((_, now) -> {
            if (targetFollowsSource && !cluster.getValue().equals(currentCluster)) {
                target.set(now);
            }
            dialog.changed();
        });
        cluster.valueProperty().subscribe((_, _) -> dialog.changed());
        cluster.valueProperty()
                .subscribe(other -> Nodes.show(
                        swap,
                        host.isWritable(other) && !currentCluster.session().isSnapshot()));
        // The reverse comparison opens in the source's tab, so that its safeguards and its undo apply.
        swap.setOnAction(_ -> {
            dialog.close();
            host.follow(cluster.getValue(), new Link.Compare(currentCluster, target.get(), directory.getText()));
        });
        file.setOnAction(_ -> {
            dialog.close();
            compareFile.accept(target.get());
        });
    }

    @Override
    public List<Node> fields() {
        return List.of(
                RequestDialog.field(texts.get("compare.with.cluster"), cluster),
                RequestDialog.field(texts.get("compare.with.directory"), directory));
    }

    @Override
    public List<Node> options() {
        Label scope = Nodes.paragraph("", "remark");
        cluster.valueProperty().subscribe(_ -> scope.setText(describeScope()));
        directory.textProperty().subscribe(_ -> scope.setText(describeScope()));
        return List.of(file, swap, scope);
    }

    @Override
    public Optional<PreviewDialog.Source> source(TreePlanner planner, String targetDirectory, Scope scope) {
        ShownCluster there = cluster.getValue();
        remember.accept(new Choice(host.title(there), directory.getText(), targetDirectory));
        Transfer.Route route = new Transfer.Route(
                access(there).path(directory.getText()), access(currentCluster).path(targetDirectory));
        Plan.Kind kind = OperationCommands.copyKind(there.session(), currentCluster.session());
        return Optional.of(progress ->
                new Preview(planner.withProgress(progress).compareDirectory(there.access(), kind, route, scope), ""));
    }

    @Override
    public String subject(String targetDirectory) {
        String title = host.title(cluster.getValue());
        String source = directory.getText().strip();
        return title + " " + orRoot(source) + " \u2192 " + orRoot(targetDirectory);
    }

    @Override
    public String describeSource(String title, String targetDirectory) {
        return host.title(cluster.getValue()) + " " + orRoot(directory.getText().strip()) + " \u2192 " + title + " "
                + orRoot(targetDirectory);
    }

    private static String orRoot(String typed) {
        return typed.isEmpty() ? TreePath.ROOT.toString() : typed;
    }

    /** Two directories of one cluster are named by their paths, and otherwise the clusters are. */
    @Override
    public Optional<ComparedSides> sides(String title, String targetDirectory) {
        if (isRestore) {
            return Optional.empty();
        }
        String here = orRoot(targetDirectory);
        String there = orRoot(directory.getText().strip());
        String otherTitle = host.title(cluster.getValue());
        boolean isOneCluster = cluster.getValue().equals(currentCluster);
        return Optional.of(new ComparedSides(
                new ComparedSides.Side(isOneCluster ? here : title, title + " " + here),
                new ComparedSides.Side(isOneCluster ? there : otherTitle, otherTitle + " " + there),
                revision(cluster.getValue()) < revision(currentCluster)));
    }

    /** A live cluster is newer than any snapshot. */
    private static long revision(ShownCluster side) {
        return side.session().snapshotSummary().map(SnapshotSummary::revision).orElse(Long.MAX_VALUE);
    }

    @Override
    public Texts words(Texts all) {
        return all.variant(isRestore ? "restoring" : "looking");
    }

    @Override
    public String name() {
        return "compare.with";
    }

    @Override
    public Optional<String> describe(EtcdException failure) {
        if (!Planner.isMissing(failure)) {
            return Optional.empty();
        }
        ShownCluster there = cluster.getValue();
        String keyspace = access(there).has(Trait.TEXT_PATHS) ? "v2" : "v3";
        return Optional.of(texts.get(
                "compare.with.notFound", access(there).path(directory.getText()), host.title(there), keyspace));
    }

    private String describeScope() {
        ShownCluster there = cluster.getValue();
        return texts.join(
                KeyScope.describe(there, access(there).path(directory.getText()), texts),
                there.source() instanceof KeySource.Past past ? texts.get("compare.with.past", past.revision()) : "");
    }

    private static ConnectionSettings access(ShownCluster cluster) {
        return cluster.session().access();
    }

    private String title(ShownCluster one) {
        return one.equals(currentCluster) ? texts.get("compare.with.same", host.title(one)) : host.title(one);
    }
}
