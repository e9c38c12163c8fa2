package io.e3fx.app.local;

import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.util.OptionalInt;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** The input for the first port of a local cluster. */
public final class PortField extends VBox {

    private final TextField input = new TextField();
    private final Texts texts;

    public PortField(OptionalInt port, Texts texts) {
        this.texts = texts;
        input.setId("cluster-port");
        port.ifPresent(number -> input.setText(Integer.toString(number)));
        getChildren().add(RequestDialog.field(texts.get("clusterPort.field"), input));
        getStyleClass().add("field");
    }

    public TextField input() {
        return input;
    }

    /** Returns the port; empty unless it is a valid first port for this many members. */
    public OptionalInt value(int members) {
        try {
            int port = Integer.parseInt(input.getText().strip());
            boolean isValid = port >= ClusterSpec.MIN_PORT && port <= ClusterSpec.maxBasePort(members);
            return isValid ? OptionalInt.of(port) : OptionalInt.empty();
        } catch (NumberFormatException _) {
            return OptionalInt.empty();
        }
    }

    /** Returns the error for an empty {@link #value}. */
    public String error(int members) {
        return texts.get(
                "clusterPort.invalid",
                Integer.toString(ClusterSpec.MIN_PORT),
                Integer.toString(ClusterSpec.maxBasePort(members)));
    }
}
