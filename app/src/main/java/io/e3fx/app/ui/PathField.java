package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Window;

/** A field for the path of a file or folder, which can be typed or picked in a chooser. */
public final class PathField extends HBox {

    private final TextField textField = new TextField();
    private final Texts texts;

    public PathField(String id, Texts texts) {
        this.texts = texts;
        textField.setId(id);
        textField.accessibleTextProperty().bind(accessibleTextProperty());
        getStyleClass().add("connect-row");
        getChildren().add(Nodes.grow(textField));
    }

    public TextField textField() {
        return textField;
    }

    /** Adds a button that opens a system file chooser. */
    public Button addChooser(String name, Runnable choose) {
        Button button = Nodes.unshrinkable(Nodes.button(Icon.DIRECTORY_OPEN, texts.get(name), choose));
        getChildren().add(button);
        return button;
    }

    public void openFile(Window owner) {
        applySelection(new FileChooser().showOpenDialog(owner));
    }

    /** Opens the chooser in a folder, if that exists. */
    public void openFile(Window owner, File folder) {
        applySelection(chooserIn(folder).showOpenDialog(owner));
    }

    /** JavaFX throws an exception if the initial folder is missing. */
    static FileChooser chooserIn(File folder) {
        FileChooser chooser = new FileChooser();
        if (folder.isDirectory()) {
            chooser.setInitialDirectory(folder);
        }
        return chooser;
    }

    public void openFolder(Window owner) {
        applySelection(new DirectoryChooser().showDialog(owner));
    }

    private void applySelection(File selected) {
        if (selected != null) {
            textField.setText(selected.getPath());
        }
    }

    /** The entered path, if it is valid, absolute and not a root. A leading {@code ~/} is the home directory. */
    public Optional<Path> path() {
        try {
            Path path = Path.of(HomeDirectory.expand(textField.getText().strip()));
            return path.isAbsolute() && path.getFileName() != null ? Optional.of(path) : Optional.empty();
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
