package io.e3fx.app.ui;

import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.ListMode;
import io.e3fx.keyspace.formats.ReadOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** The choices for reading a file of keys: what lists become, and which documents of a YAML file are imported. */
public final class ReadOptionsField extends VBox {

    /** The input at one moment, which any thread may parse. */
    public record Input(ListMode lists, String documents) {
        public ReadOptions parse() throws InvalidFileException {
            return ReadOptions.parse(lists, documents);
        }
    }

    private final ComboBox<ListMode> lists;
    private final PathField file;
    private final VBox selection;
    private final TextField documents = new TextField();

    public ReadOptionsField(PathField file, Texts texts) {
        Controls ui = new Controls(texts, "import");
        lists = ui.choice("lists", List.of(ListMode.values()));
        this.file = file;
        selection = ui.field("documents", documents);
        file.textField().textProperty().subscribe(_ -> {
            documents.clear();
            lists.setValue(ListMode.KEYS);
            offerForFormat();
        });
        getStyleClass().add("read-options");
        getChildren().addAll(lists, selection);
    }

    /** Shows the options that a file with this name may need. */
    public void offerForFormat() {
        Optional<FileFormat> format = file.path().map(Path::toString).flatMap(FileFormat::ofName);
        offer(format.map(FileFormat::supportsLists).orElse(true), format.equals(Optional.of(FileFormat.YAML)));
    }

    /** Shows only the options that the file needs, and those that the user has set. */
    public void offer(boolean hasLists, boolean hasDocuments) {
        Nodes.show(lists, hasLists || lists.getValue() != ListMode.KEYS);
        Nodes.show(selection, hasDocuments || !documents.getText().isEmpty());
        Nodes.show(this, lists.isVisible() || selection.isVisible());
    }

    public Input input() {
        return new Input(lists.getValue(), documents.getText());
    }

    public void onChange(Runnable action) {
        lists.valueProperty().subscribe((_, _) -> action.run());
        documents.textProperty().subscribe((_, _) -> action.run());
    }
}
