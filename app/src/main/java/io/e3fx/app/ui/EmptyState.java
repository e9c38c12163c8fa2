package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The placeholder of an empty pane: an icon, a title, a hint and action buttons. */
public final class EmptyState extends VBox {

    /** Below this height, the icon is hidden to leave space for the text. */
    private static final double HEIGHT_WITH_PICTURE = 260;

    private final Label title = Nodes.label("", "empty-title");
    private final Label message = Nodes.paragraph("", "empty-sentence");
    private final StackPane picture = new StackPane();
    private final FlowPane buttons = new FlowPane();

    public EmptyState() {
        getStyleClass().add("empty-state");
        setAlignment(Pos.CENTER);
        picture.getStyleClass().add("empty-picture");
        heightProperty().subscribe(height -> Nodes.show(picture, height.doubleValue() >= HEIGHT_WITH_PICTURE));
        buttons.setAlignment(Pos.CENTER);
        buttons.getStyleClass().add("empty-buttons");
        getChildren().addAll(picture, title, message, buttons);
    }

    /** Changes only the title and message. The buttons are not replaced, so a focused button keeps the focus. */
    public void setTexts(String newTitle, String newMessage) {
        title.setText(newTitle);
        message.setText(newMessage);
    }

    public void display(Icon icon, String newTitle, String newMessage, Node... newButtons) {
        picture.getChildren().setAll(new IconView(icon));
        setTexts(newTitle, newMessage);
        Nodes.setChildren(buttons, List.of(newButtons));
        for (Node button : newButtons) {
            ((Region) button).setMinWidth(USE_PREF_SIZE);
        }
        Nodes.show(buttons, newButtons.length > 0);
    }
}
