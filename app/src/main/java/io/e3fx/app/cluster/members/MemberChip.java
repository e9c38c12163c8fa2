package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/** A button in the row of members. It shows a member's name, and its role as icon, text and colour. */
final class MemberChip extends Button {

    private final IconView icon = new IconView(Icon.MORE);
    private final Label name = Nodes.label("", "chip-name");
    private final Label role = Nodes.label("", "chip-role");
    private final HBox parts = Nodes.row("chip-parts", icon, name, role);
    private MemberAppearance appearance = new MemberAppearance(Icon.MORE, "", "neutral");

    MemberChip(Runnable open) {
        getStyleClass().add("member-chip");
        setGraphic(parts);
        setMinWidth(0);
        setOnAction(_ -> open.run());
        Tooltip whole = new Tooltip();
        whole.textProperty().bind(accessibleTextProperty());
        setTooltip(whole);
        // Only a leader's name that is wider than the strip is shortened. Names tend to differ at their end.
        name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        name.setTooltip(whole);
    }

    void show(String title, MemberAppearance now, String description) {
        appearance = now;
        now.style(this);
        icon.show(now.icon());
        name.setText(title);
        role.setText(now.label());
        setAccessibleText(description);
    }

    MemberAppearance appearance() {
        return appearance;
    }

    /** The role in words, which the strip hides if space is short. */
    Label role() {
        return role;
    }

    double widthWithoutRole() {
        return snappedLeftInset()
                + snapSizeX(icon.prefWidth(-1))
                + snapSizeX(parts.getSpacing())
                + snapSizeX(name.prefWidth(-1))
                + snappedRightInset();
    }
}
