package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** The side of a comparison that is read from a file or a folder of files. */
final class FileSide implements ComparisonSide {

    private final PathField pathField;
    private final KeyNaming naming;
    private final Texts texts;

    FileSide(Window owner, KeyNaming naming, Texts texts) {
        this.naming = naming;
        this.texts = texts;
        pathField = new PathField("import-file", texts);
        pathField.addChooser("connect.choose", () -> pathField.openFile(owner));
        pathField.addChooser("import.folder", () -> pathField.openFolder(owner));
    }

    @Override
    public List<Node> fields() {
        Label kinds = Nodes.paragraph(texts.get("import.kinds"), "remark");
        VBox field = RequestDialog.field(texts.get("import.file"), pathField);
        field.getChildren().add(kinds);
        return List.of(field);
    }

    @Override
    public void onChange(Runnable action) {
        pathField.textField().textProperty().subscribe((_, _) -> action.run());
    }

    @Override
    public Optional<Callable<Differences>> comparisonTask(TreePlanner planner, String directory, Scope scope) {
        return pathField.path().map(file -> () -> planner.compareFile(file, naming, directory, scope));
    }

    @Override
    public String subject(String directory) {
        return directory;
    }

    @Override
    public String name() {
        return "import";
    }
}
