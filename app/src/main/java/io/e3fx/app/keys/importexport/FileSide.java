package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.ReadOptionsField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** The side of a comparison that is read from a file or a folder of files. */
final class FileSide implements ComparisonSide {

    private final PathField pathField;
    private final CheckBox setsTtls;
    private final ReadOptionsField options;
    private final KeyNaming naming;
    private final Texts texts;

    FileSide(Window owner, KeyNaming naming, Texts texts) {
        this.naming = naming;
        this.texts = texts;
        setsTtls = new Controls(texts, "import").checkBox("ttls", false);
        pathField = new PathField("import-file", texts);
        options = new ReadOptionsField(pathField, texts);
        pathField.addChooser("connect.choose", () -> pathField.openFile(owner));
        pathField.addChooser("import.folder", () -> pathField.openFolder(owner));
    }

    @Override
    public List<Node> fields() {
        Label kinds = Nodes.paragraph(texts.get("import.kinds"), "remark");
        VBox field = RequestDialog.field(texts.get("import.file"), pathField);
        field.getChildren().addAll(kinds, options, setsTtls);
        return List.of(field);
    }

    @Override
    public void onChange(Runnable action) {
        pathField.textField().textProperty().subscribe((_, _) -> action.run());
        options.onChange(action);
        setsTtls.selectedProperty().subscribe((_, _) -> action.run());
    }

    @Override
    public Optional<Callable<Differences>> comparisonTask(TreePlanner planner, String directory, Scope scope) {
        Plan.Kind kind = setsTtls.isSelected() ? Plan.Kind.FROM_FILE_WITH_TTLS : Plan.Kind.FROM_FILE;
        ReadOptionsField.Input input = options.input();
        return pathField
                .path()
                .map(file -> () -> planner.compareFile(file, input.parse(), naming, directory, kind, scope));
    }

    /** For the root, suggests what its export strips: the separator if every key starts with it, or else nothing. */
    @Override
    public String suggestedDirectory(ShownCluster cluster) {
        TreePath selected = cluster.selectedDirectory();
        if (!selected.isRoot() || naming.hasTextPaths()) {
            return selected.toString();
        }
        Children children = cluster.keys()
                .treeProperty()
                .get()
                .listed(TreePath.ROOT)
                .map(KeyTree.Directory::children)
                .orElse(Children.none());
        boolean allHaveSeparator = children.isEmpty()
                ? naming.separator() == TreePath.SLASH
                : IntStream.range(0, children.size())
                        .allMatch(i -> children.get(i).key().bytes().has(0, naming.separator()));
        return allHaveSeparator ? String.valueOf(naming.separator()) : "";
    }

    @Override
    public String subject(String directory) {
        return directory.isEmpty() ? TreePath.ROOT.toString() : directory;
    }

    @Override
    public String name() {
        return "import";
    }
}
