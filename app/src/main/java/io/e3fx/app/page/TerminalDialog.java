package io.e3fx.app.page;

import atlantafx.base.theme.Styles;
import io.e3fx.app.copyas.QuickStartCommands;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Shows the commands that write and read a key, for one program at a time. */
public final class TerminalDialog {

    private TerminalDialog() {}

    /** Starts with an example for the keyspace that the tab shows. */
    public static void show(Window owner, ShownCluster cluster, Texts texts) {
        cluster.withRequestText(member ->
                show(owner, member, QuickStartCommands.of(cluster.session().access()), texts));
    }

    public static void show(Window owner, RequestText member, QuickStartCommands first, Texts texts) {
        ObjectProperty<QuickStartCommands> selected = new SimpleObjectProperty<>(first);
        // Hidden examples keep their space, so that the dialog does not change its size.
        StackPane examples = new StackPane();
        examples.getStyleClass().add("terminal-examples");
        for (QuickStartCommands example : QuickStartCommands.values()) {
            VBox lines = Nodes.column("terminal-example");
            example.lines(member).forEach(line -> lines.getChildren().add(command(line, texts)));
            if (example == QuickStartCommands.CURL_V2) {
                lines.getChildren().add(Nodes.paragraph(texts.get("terminal.separate"), "remark"));
            }
            lines.visibleProperty().bind(selected.isEqualTo(example));
            examples.getChildren().add(lines);
        }
        Node programs = Nodes.segmented(
                List.of(QuickStartCommands.values()),
                selected,
                example -> new ToggleButton(texts.get("terminal." + example)));
        Dialogs.show(owner, Icon.TERMINAL, texts.get("terminal.title"), programs, examples);
    }

    private static Node command(String line, Texts texts) {
        Label code = Nodes.grow(Nodes.paragraph(line, "command-text"));
        code.setMaxWidth(Double.MAX_VALUE);
        Button copy = Nodes.unshrinkable(new Button(texts.get("text.copy"), Icon.COPY.view()));
        copy.getStyleClass().add(Styles.FLAT);
        copy.setAccessibleText(texts.get("details.curl.copy", line));
        copy.setOnAction(_ -> {
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, line));
            copy.setGraphic(Icon.CHECK.view());
        });
        copy.focusedProperty().subscribe(_ -> copy.setGraphic(Icon.COPY.view()));
        return Nodes.row("command", code, copy);
    }
}
