package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Banner.Tone;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * A message with choices, below the editor's header. It pushes the value down, so it opens only in response to the user.
 * Until then, its title is a {@link #notice} in the header.
 */
final class EditorMessage extends VBox {

    private final Button notice = Nodes.button(Icon.WARNING, "", this::focus, Styles.SMALL, "editor-notice");
    private final Label title = Nodes.paragraph("", "banner-title");
    private final Label change = Nodes.truncating(Nodes.label("", "banner-sentence"));
    private final Label sentence = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "banner-sentence"));
    private final FlowPane choices = Nodes.flow();

    EditorMessage() {
        setId("editor-banner");
        getStyleClass().add("banner");
        setAccessibleRole(AccessibleRole.TEXT);
        setMinWidth(0);
        notice.setId("editor-notice");
        notice.setWrapText(true);
        notice.managedProperty().bind(notice.visibleProperty());
        notice.textProperty().bind(title.textProperty());
        notice.accessibleTextProperty().bind(accessibleTextProperty().orElse(""));
        getChildren().addAll(title, change, sentence, choices);
        hide();
    }

    /** The button that opens the message; visible only while there is a closed message. */
    Button notice() {
        return notice;
    }

    void display(Tone tone, String newTitle, String newSentence, Button... buttons) {
        display(tone, newTitle, Optional.empty(), newSentence, buttons);
    }

    /**
     * Sets the message, without opening or closing it.
     *
     * @param summary takes exactly one line, so that the choices stay in place while the key keeps changing
     */
    void display(Tone tone, String newTitle, Optional<String> summary, String newSentence, Button... buttons) {
        tone.applyTo(this);
        title.setGraphic((tone == Tone.INFO ? Icon.INFO : Icon.WARNING).view());
        title.setText(newTitle);
        change.setText(summary.orElse(""));
        Nodes.show(change, summary.isPresent());
        sentence.setText(newSentence);
        Nodes.setChildren(choices, List.of(buttons));
        Nodes.show(choices, buttons.length > 0);
        setAccessibleText(
                String.join("\n", newTitle, change.getText(), newSentence).strip());
        notice.setVisible(!isVisible());
    }

    /** Opens the message, if there is one. */
    void open() {
        if (notice.isVisible()) {
            Nodes.show(this, true);
            notice.setVisible(false);
        }
    }

    /** Opens the message and focuses it. No choice gets the focus, so a repeated key press writes nothing. */
    void focus() {
        open();
        title.requestFocus();
    }

    void hide() {
        Nodes.show(this, false);
        notice.setVisible(false);
    }
}
