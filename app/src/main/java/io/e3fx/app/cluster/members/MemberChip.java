package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/** A button in the row of members. It shows a member's name, and its role as icon, text and colour. */
final class MemberChip extends Button {

    private final String member;
    private final IconView icon = new IconView(Icon.MORE);
    private final Label role = Nodes.label("", "chip-role");

    MemberChip(String member, Runnable open) {
        this.member = member;
        setId("member-" + member);
        getStyleClass().add("member-chip");
        Label name = Nodes.label(member, "chip-name");
        HBox parts = new HBox(icon, name, role);
        parts.getStyleClass().add("chip-parts");
        setGraphic(parts);
        setMinWidth(0);
        setOnAction(_ -> open.run());
        Tooltip whole = new Tooltip();
        whole.textProperty().bind(accessibleTextProperty());
        setTooltip(whole);
        // Give the labels the tooltip too, because they are truncated when many chips share the row.
        name.setTooltip(whole);
        role.setTooltip(whole);
    }

    String member() {
        return member;
    }

    void show(MemberAppearance appearance, boolean isCompact, Texts texts) {
        appearance.style(this);
        icon.show(appearance.icon());
        role.setText(appearance.label());
        // An unhealthy member shows its state as text even in compact mode.
        Nodes.show(role, !isCompact || !appearance.isHealthy());
        setAccessibleText(texts.get("members.chip", member, appearance.label()));
    }
}
