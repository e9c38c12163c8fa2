package io.e3fx.app.ui;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/** A row of Home. Its buttons have columns of a fixed width, so a change of state moves no button. */
public final class ClusterRow extends HBox {
    private final Texts texts;
    private final StackPane mark = new StackPane();
    private final Button address;
    private final StackPane addressColumn;
    private final HBox description;
    private final HBox main = Nodes.row("home-main");
    private final HBox secondary = Nodes.row("home-secondary");
    private final MenuButton menu;
    private String endpoints = "";

    /**
     * Creates a row whose menu only copies the endpoints.
     *
     * @param copy copies endpoints to the clipboard
     */
    public ClusterRow(String name, Node state, Consumer<String> copy, Texts texts) {
        this.texts = texts;
        getStyleClass().add("home-row");
        setAlignment(Pos.CENTER_LEFT);
        mark.getStyleClass().add("home-mark");
        address = Nodes.button(Icon.COPY, "", () -> copy.accept(endpoints), Styles.FLAT, "home-address");
        address.setContentDisplay(ContentDisplay.RIGHT);
        // The menu is the keyboard's way to copy.
        address.setFocusTraversable(false);
        address.setTooltip(new Tooltip());
        address.getTooltip().textProperty().bind(address.accessibleTextProperty());
        address.setWrapText(true);
        addressColumn = new StackPane(Nodes.row("home-endpoints", address));
        addressColumn.setAlignment(Pos.CENTER_LEFT);
        Label title = Nodes.paragraph(name);
        ClusterColumns columns =
                new ClusterColumns(Nodes.row("home-name", title), Nodes.row("home-state", state), addressColumn);
        description = Nodes.grow(Nodes.row("home-description", mark, Nodes.grow(columns)));
        menu = menuButton(
                texts.get("connection.more", name),
                Nodes.menuItem(texts.get("welcome.copy"), () -> copy.accept(endpoints)));
        getChildren().addAll(description, main, secondary, menu);
        setOnContextMenuRequested(_ -> {
            if (menu.isVisible()) {
                menu.show();
            }
        });
        title.setOnMouseClicked(click -> openOn(click, 1));
        description.setOnMouseClicked(click -> openOn(click, 2));
    }

    private void openOn(MouseEvent click, int clickCount) {
        click.consume();
        if (click.isPopupTrigger() || click.isControlDown()) {
            // On macOS, such a click opens the row's menu.
            return;
        }
        if (click.getButton() == MouseButton.PRIMARY && click.getClickCount() == clickCount) {
            main.getChildren().stream()
                    .filter(Node::isVisible)
                    .findFirst()
                    .map(Button.class::cast)
                    .ifPresent(Button::fire);
        }
    }

    /** Creates the heading of a list of rows, with its controls on the right. */
    public static HBox heading(String title, Node... controls) {
        HBox heading = Nodes.row("home-heading", Nodes.label(title, "section-title"), Nodes.spacer());
        heading.getChildren().addAll(controls);
        return heading;
    }

    public static MenuButton menuButton(String name, MenuItem... items) {
        MenuButton button = new MenuButton("", Icon.MORE.view(), items);
        button.setAccessibleText(name);
        button.getStyleClass().addAll(Styles.FLAT, Styles.BUTTON_ICON, Tweaks.NO_ARROW);
        return Nodes.unshrinkable(button);
    }

    /** Returns the first of the comma-separated endpoints, without its scheme. */
    public static String firstAddress(String endpoints) {
        return endpoints.split(",", 2)[0].strip().replaceFirst("^https?://", "");
    }

    public void setMark(Node node) {
        mark.getChildren().setAll(node);
    }

    /** Sets the text of the address column, and the endpoints that the row copies, which may be empty. */
    public void setAddress(String shown, String copied) {
        endpoints = copied;
        address.setText(shown);
        address.setAccessibleText(texts.get("details.curl.copy", copied));
        address.setVisible(!copied.isEmpty());
        menu.getItems().getFirst().setDisable(copied.isEmpty());
    }

    /** Shows the node instead of the address while the node is visible. The address keeps its space. */
    public void coverAddress(Node cover) {
        address.getParent().visibleProperty().bind(cover.visibleProperty().not());
        addressColumn.getChildren().add(cover);
    }

    /** Fills the two button columns. At most one button of each list may be shown at a time. */
    public void setButtons(List<Button> mainButtons, List<Button> secondaryButtons) {
        main.getChildren().setAll(mainButtons);
        secondary.getChildren().setAll(secondaryButtons);
    }

    public void setButtonsOnly(boolean isButtonsOnly) {
        Nodes.show(description, !isButtonsOnly);
        Nodes.show(menu, !isButtonsOnly);
    }

    public MenuButton menu() {
        return menu;
    }
}
