package io.e3fx.app.local;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.os.OperatingSystem;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The choice that lets containers and other computers connect to a local cluster. Selecting it also enables auth. */
final class ShareField extends VBox {

    private final CheckBox choice;
    private boolean isChanged;

    ShareField(ClusterSettings stored, Texts texts) {
        boolean wasShared = stored.exposedAddress().isPresent();
        choice = new CheckBox(texts.get("share.choice"));
        choice.setId("cluster-share");
        choice.setWrapText(true);
        choice.setSelected(wasShared);
        Label effect = Nodes.paragraph(new ClusterTexts(texts).exposure(stored).orElse(""), "remark");
        String cleared = wasShared && stored.security().auth() ? texts.get("share.keepsAuth") : "";
        choice.selectedProperty().subscribe((_, isSelected) -> {
            isChanged = isSelected || wasShared;
            effect.setText(isSelected ? effect(OperatingSystem.current(), texts) : cleared);
        });
        choice.accessibleHelpProperty().bind(effect.textProperty());
        getStyleClass().add("field");
        getChildren().addAll(choice, Nodes.hiddenWhenEmpty(effect));
    }

    BooleanProperty selectedProperty() {
        return choice.selectedProperty();
    }

    /** Says what sharing does, and who does not need it. */
    static String effect(OperatingSystem system, Texts texts) {
        String effect = texts.join(texts.get("share.effect"), system.isWindows() ? texts.get("share.firewall") : "");
        return effect + "\n" + texts.get("share.dockerDesktop");
    }

    /** Adds the user's choice to the request. An untouched field keeps what {@code up --listen} has stored. */
    ClusterSpec applyTo(ClusterSpec spec) {
        if (!isChanged) {
            return spec;
        }
        return choice.isSelected() ? spec.shared() : spec.unshared();
    }
}
