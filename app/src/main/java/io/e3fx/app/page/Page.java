package io.e3fx.app.page;

import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/**
 * The parts of a cluster's page that its tools can use.
 *
 * @param safeguard explains why a change is denied, and warns of a risky one
 * @param host the enclosing window
 * @param scope holds subscriptions, which are closed with the page
 * @param counts the keyspaces that the cluster serves
 */
public record Page(
        ShownCluster cluster,
        Safeguard safeguard,
        PageContext context,
        PageHost host,
        Subscriptions scope,
        ObservableValue<KeyCounts> counts) {

    /** A text in the user's language. */
    public String text(String name, Object... arguments) {
        return context.texts().get(name, arguments);
    }

    public KeyspaceSession session() {
        return cluster.session();
    }

    public WriteGate gate() {
        return context.background().gate();
    }

    public Availability availability() {
        return safeguard.availability();
    }

    /** Passes the stored version of the selected key or directory to the action, after reading it if the editor does not show it. */
    public void withSelectedNode(Consumer<KeyNode> action) {
        cluster.keys()
                .selectedProperty()
                .get()
                .ifPresent(path -> findSelected(
                        path,
                        found -> found.ifPresentOrElse(action, () -> host.warn(text("editor.gone.UNKNOWN", path)))));
    }

    private void findSelected(TreePath path, Consumer<Optional<KeyNode>> done) {
        KeyAccess keys = cluster.source().keys();
        ShownEditor.State state = cluster.editor().stateProperty().get();
        if (cluster.isSelectionInTable()) {
            var _ = context.background().request(() -> keys.findInTree(path), done, this::warn);
        } else if (state.typed().isPresent() && cluster.statusProperty().get().isConnected()) {
            // The editor may not know the stored value under a draft that was just restored, or is being saved.
            var _ = context.background().request(() -> keys.getAt(path), done, this::warn);
        } else {
            done.accept(state.latest());
        }
    }

    public Controls controls(String feature) {
        return new Controls(context.texts(), feature);
    }

    public Form form(Icon icon, String name, Object... arguments) {
        return new Form(host.window(), icon, context.texts(), name, arguments);
    }

    /**
     * Creates the placeholder that a v3-only feature shows in the v2 keyspace. The feature must define the messages
     * {@code title}, {@code v2} and {@code showV3}.
     */
    public EmptyState v3Only(String feature, Icon icon, CommandTable commands) {
        Controls ui = controls(feature);
        var other = Nodes.button(Icon.KEY, ui.text("showV3"), () -> commands.run(AppCommand.OTHER_API));
        EmptyState empty = new EmptyState();
        empty.display(icon, ui.text("title"), ui.text("v2"), commands.bind(AppCommand.OTHER_API, other));
        return empty;
    }

    /** Returns a message that tells the user what failed, why, and what to do. */
    public String describe(EtcdException failure) {
        return context.failureMessages().apply(failure);
    }

    /** Shows a failure as a warning toast. */
    public void warn(EtcdException failure) {
        host.warn(describe(failure));
    }
}
