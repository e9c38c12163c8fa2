package io.e3fx.app.local;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The choice that lets containers and other computers connect to a local cluster. Selecting it also enables auth. */
public final class ShareField extends VBox {

    private final CheckBox choice;
    private boolean isChanged;

    public ShareField(ClusterSettings stored, Texts texts) {
        boolean wasShared = stored.exposedAddress().isPresent();
        choice = new CheckBox(texts.get("share.choice"));
        choice.setId("cluster-share");
        choice.setWrapText(true);
        choice.setSelected(wasShared);
        Label effect = Nodes.paragraph(new ClusterTexts(texts).exposure(stored).orElse(""), "remark");
        String cleared = wasShared && stored.security().auth() ? texts.get("share.keepsAuth") : "";
        choice.selectedProperty().subscribe((_, isSelected) -> {
            isChanged = isSelected || wasShared;
            effect.setText(isSelected ? texts.get("share.effect") : cleared);
        });
        choice.accessibleHelpProperty().bind(effect.textProperty());
        getStyleClass().add("field");
        getChildren()
                .addAll(choice, Nodes.shownWhen(effect, effect.textProperty().isNotEmpty()));
    }

    ObservableValue<Boolean> selectedProperty() {
        return choice.selectedProperty();
    }

    /** Adds the user's choice to the request. An untouched field keeps what {@code up --listen} has stored. */
    public ClusterSpec applyTo(ClusterSpec spec) {
        if (!isChanged) {
            return spec;
        }
        return choice.isSelected() ? spec.shared() : spec.unshared();
    }
}
