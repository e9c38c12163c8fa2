package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.util.OptionalInt;

/** The input for the first port of a local cluster. */
final class PortField extends SettingField {

    private final Texts texts;

    PortField(OptionalInt port, Texts texts) {
        super(
                "cluster-port",
                texts.get("clusterPort.field"),
                port.isPresent() ? Integer.toString(port.getAsInt()) : "");
        this.texts = texts;
        getStyleClass().add("field");
    }

    /** Returns the port; empty unless it is a valid first port for this many members. */
    OptionalInt value(int members) {
        try {
            int port = Integer.parseInt(input().getText().strip());
            boolean isValid = port >= ClusterSpec.MIN_PORT && port <= ClusterSpec.maxBasePort(members);
            return isValid ? OptionalInt.of(port) : OptionalInt.empty();
        } catch (NumberFormatException _) {
            return OptionalInt.empty();
        }
    }

    /** Returns the error for an empty {@link #value}. */
    String problem(int members) {
        return texts.get(
                "clusterPort.invalid",
                Integer.toString(ClusterSpec.MIN_PORT),
                Integer.toString(ClusterSpec.maxBasePort(members)));
    }
}
