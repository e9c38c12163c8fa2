package io.e3fx.app.ui.text;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;

/** The check boxes that show the hidden parts of Kubernetes objects, in a value or a diff. */
public final class DisclosureBoxes extends HBox {

    private final CheckBox managedFields;
    private final CheckBox secrets;

    /** Creates the check boxes, which stay hidden until {@link #offerFor} finds a Kubernetes object. */
    public DisclosureBoxes(Texts texts, Consumer<Disclosure> onChange) {
        managedFields = new CheckBox(texts.get("kubernetes.managedFields"));
        secrets = new CheckBox(texts.get("kubernetes.reveal"));
        managedFields.getStyleClass().add("show-managed-fields");
        secrets.getStyleClass().add("reveal-secret");
        for (CheckBox box : List.of(secrets, managedFields)) {
            box.setOnAction(_ -> onChange.accept(selected()));
            getChildren().add(box);
        }
        getStyleClass().add("disclosure-boxes");
        setMinWidth(USE_PREF_SIZE);
        Nodes.show(this, false);
    }

    /** Shows the boxes that apply to any of the values. */
    public void offerFor(List<Bytes> values) {
        List<KubernetesObject> objects = values.stream()
                .flatMap(value -> KubernetesObject.of(value).stream())
                .toList();
        Nodes.show(this, !objects.isEmpty());
        Nodes.show(secrets, objects.stream().anyMatch(KubernetesObject::isSecret));
    }

    public Disclosure selected() {
        return new Disclosure(managedFields.isSelected(), secrets.isSelected());
    }

    /** Sets the check boxes without calling the change listener. */
    public void select(Disclosure disclosure) {
        managedFields.setSelected(disclosure.managedFields());
        secrets.setSelected(disclosure.secrets());
    }
}
