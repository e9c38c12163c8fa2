package io.e3fx.app.ui;

import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Locale;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** A persistent message with action buttons. Hidden while there is no message. */
public final class Banner extends HBox {

    /**
     * If the banner is narrower than this, the buttons move below the text. They would otherwise leave so little space
     * that the text wraps after every word.
     */
    private static final double NARROW = 600;

    public enum Tone {
        INFO,
        WARNING,
        DANGER;

        public Icon icon() {
            return switch (this) {
                case INFO -> Icon.INFO;
                case WARNING -> Icon.WARNING;
                case DANGER -> Icon.ERROR;
            };
        }

        /** Gives the node the style class of this tone, in place of that of another. */
        public void applyTo(Node node) {
            for (Tone each : values()) {
                Nodes.toggleStyleClass(node, each.name().toLowerCase(Locale.ROOT), each == this);
            }
        }
    }

    private final StackPane picture = new StackPane();
    private final Label title = Nodes.label("", "banner-title");
    private final Label message = Nodes.hiddenWhenEmpty(Nodes.label("", "banner-sentence"));
    private final HBox buttons = new HBox();
    private final VBox textBox = new VBox(title, message);

    private final ObjectProperty<Tone> tone = new SimpleObjectProperty<>(Tone.INFO);
    private boolean isCompact;

    public Banner() {
        getStyleClass().add("banner");
        setAlignment(Pos.CENTER_LEFT);
        setAccessibleRole(AccessibleRole.TEXT);

        buttons.setAlignment(Pos.CENTER_RIGHT);
        buttons.getStyleClass().add("banner-buttons");
        buttons.setMinWidth(USE_PREF_SIZE);
        textBox.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(picture, Nodes.grow(textBox), buttons);
        widthProperty().map(width -> width.doubleValue() < NARROW).subscribe(_ -> arrange());
        setCompact(false);
        hide();
    }

    /** Sets whether the title and the message are truncated to one line each. */
    public void setCompact(boolean isCompactNow) {
        isCompact = isCompactNow;
        for (Label label : List.of(title, message)) {
            label.setWrapText(!isCompact);
            label.setMinHeight(isCompact ? 0 : USE_PREF_SIZE);
            if (isCompact && label.getTooltip() == null) {
                label.setTooltip(new Tooltip());
                label.getTooltip().textProperty().bind(label.textProperty());
            }
        }
        arrange();
    }

    public ReadOnlyObjectProperty<Tone> toneProperty() {
        return tone;
    }

    public boolean isButtonHovered() {
        return buttons.isHover();
    }

    /** Moves the buttons below the text when the banner is narrow. */
    private void arrange() {
        boolean isNarrow = !isCompact && getWidth() < NARROW;
        Pane place = isNarrow ? textBox : this;
        if (!place.equals(buttons.getParent())) {
            ((Pane) buttons.getParent()).getChildren().remove(buttons);
            place.getChildren().add(buttons);
        }
        buttons.setAlignment(isNarrow ? Pos.CENTER_LEFT : Pos.CENTER_RIGHT);
    }

    public void display(Tone tone, String newTitle, String newMessage, Node... newButtons) {
        boolean isShownAlready =
                isVisible() && this.tone.get() == tone && title.getText().equals(newTitle);
        if (tone == Tone.DANGER && !isShownAlready) {
            ShownErrors.log(newMessage);
        }
        this.tone.set(tone);
        tone.applyTo(this);
        picture.getChildren().setAll(tone.icon().view());
        title.setText(newTitle);
        message.setText(newMessage);
        Nodes.setChildren(buttons, List.of(newButtons));
        setAccessibleText((newTitle + "\n" + newMessage).strip());
        Nodes.show(this, true);
    }

    public void hide() {
        Nodes.show(this, false);
    }
}
