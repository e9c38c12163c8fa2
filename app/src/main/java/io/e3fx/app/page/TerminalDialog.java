package io.e3fx.app.page;

import io.e3fx.app.copyas.QuickStartCommands;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.controlsfx.control.SegmentedButton;

/** Shows the commands that write and read a key, for one program at a time. */
public final class TerminalDialog {

    private TerminalDialog() {}

    /** The cluster that the commands reach. A local one also gets the line that sets a shell's variables. */
    public record Target(String name, boolean isLocal) {}

    /** Starts with an example for the keyspace that the tab shows. */
    public static void show(Window owner, ShownCluster cluster, Target target, Texts texts) {
        cluster.withRequestText(member -> show(
                owner, target, member, QuickStartCommands.of(cluster.session().access()), texts));
    }

    public static void show(Window owner, Target target, RequestText member, QuickStartCommands first, Texts texts) {
        ObjectProperty<QuickStartCommands> selected = new SimpleObjectProperty<>(first);
        // Hidden examples keep their space, so that the dialog does not change its size.
        StackPane examples = new StackPane();
        examples.getStyleClass().add("terminal-examples");
        for (QuickStartCommands example : QuickStartCommands.values()) {
            VBox lines = Nodes.column("terminal-example");
            example.lines(member).forEach(line -> lines.getChildren().add(new CommandBox(line, texts)));
            if (example == QuickStartCommands.CURL_V2) {
                lines.getChildren().add(Nodes.paragraph(texts.get("terminal.separate"), "remark"));
            }
            lines.visibleProperty().bind(selected.isEqualTo(example));
            examples.getChildren().add(lines);
        }
        List<Node> parts = new ArrayList<>(List.of(programs(selected, texts), examples));
        if (target.isLocal()) {
            CommandBox env = new CommandBox("", texts);
            env.setId("terminal-env");
            selected.subscribe(example -> env.setLine(example.envLine(member, target.name())));
            parts.add(RequestDialog.field(texts.get("terminal.env"), env));
        }
        Dialogs.show(owner, Icon.TERMINAL, texts.get("terminal.title", target.name()), parts.toArray(Node[]::new));
    }

    /** Creates the buttons that select an example. */
    private static SegmentedButton programs(ObjectProperty<QuickStartCommands> selected, Texts texts) {
        return Nodes.segmented(
                List.of(QuickStartCommands.values()),
                selected,
                example -> new ToggleButton(texts.get("terminal." + example)));
    }
}
