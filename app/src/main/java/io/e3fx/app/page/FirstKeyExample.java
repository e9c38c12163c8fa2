package io.e3fx.app.page;

import io.e3fx.app.copyas.QuickStartCommands;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/** A shell command that writes a key, for the program that the user selects. */
public final class FirstKeyExample extends VBox {

    private final ShownCluster cluster;
    private final ObjectProperty<QuickStartCommands> selected;
    private final CommandBox command;

    /** The member and login that were last sent for verification. */
    private Optional<RequestText> requested = Optional.empty();

    private Optional<RequestText> verified = Optional.empty();

    public FirstKeyExample(Page page) {
        cluster = page.cluster();
        Texts texts = page.context().texts();
        setId("first-example");
        selected = new SimpleObjectProperty<>(
                QuickStartCommands.of(cluster.session().access()));
        command = new CommandBox("", texts);
        Label invitation = Nodes.grow(Nodes.unshrinkable(Nodes.label(texts.get("empty.terminal"), "remark")));
        SegmentedButton programs = Nodes.segmented(List.of(QuickStartCommands.values()), selected, example -> {
            ToggleButton button = new ToggleButton(texts.get("terminal." + example));
            page.scope().watch(page.counts(), counts -> button.setDisable(!example.isServed(counts)));
            return button;
        });
        getChildren().addAll(new WrappingRow("first-programs", invitation, programs), command);
        selected.subscribe(_ -> showCommand());
    }

    /** Shows the command for the current member and login, or hides the example. */
    public void update(boolean isOffered) {
        Optional<RequestText> current = isOffered ? Optional.of(cluster.requestText()) : Optional.empty();
        if (current.equals(requested)) {
            return;
        }
        requested = current;
        if (isOffered) {
            cluster.withRequestText(member -> {
                if (current.equals(requested)) {
                    verified = Optional.of(member);
                    showCommand();
                }
            });
        } else {
            verified = Optional.empty();
            showCommand();
        }
    }

    private void showCommand() {
        Nodes.show(this, verified.isPresent());
        verified.ifPresent(
                member -> command.setLine(selected.get().lines(member).getFirst()));
    }
}
