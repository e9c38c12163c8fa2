package io.e3fx.app.page;

import io.e3fx.app.editor.EditorViewModel;
import io.e3fx.app.keys.KeyTreeViewModel;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.KubernetesGuard;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.app.terminal.ApiRequests;
import io.e3fx.app.terminal.RequestText;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;

/** One cluster in the window. Confined to the FX thread. */
public interface ShownCluster {

    /** The connection. */
    KeyspaceSession session();

    /** Reads and writes keys, and keeps a journal of the writes for undo. */
    KeyAccess access();

    /** Protects Kubernetes keys; {@link #access} asks it before each write. */
    KubernetesGuard kubernetesGuard();

    /** The state of the {@link #kubernetesGuard}. */
    ReadOnlyObjectProperty<KubernetesGuard.State> guardStateProperty();

    /** The key tree. */
    KeyTreeViewModel keys();

    /** The chosen key. */
    EditorViewModel editor();

    /** Whether the page follows the cluster. */
    ReadOnlyObjectProperty<ConnectionStatus> statusProperty();

    /** Hands the watch's updates to a listener while the cluster is shown, all since the last pulse at once. */
    void onFeeds(Consumer<? super List<WatchUpdate>> listener);

    /** Whether this change of a key was made through this page. */
    boolean isOwn(Key key, long modRevision);

    /** The member that the page reads from, or read from last; before that the first given endpoint. */
    default Endpoint endpoint() {
        return statusProperty()
                .get()
                .endpoint()
                .orElse(session().access().endpoints().getFirst());
    }

    /** Writes requests to {@link #endpoint} as lines for a shell. */
    default RequestText requestText() {
        return RequestText.to(session().access(), endpoint());
    }

    /** The requests for operations on this page's keys. */
    default ApiRequests apiRequests() {
        return ApiRequests.to(session().access());
    }

    /** Whether there is a directory of this name, as far as the tree knows. */
    default boolean isDirectory(Key path) {
        return keys().isDirectory(path);
    }

    /** The directory that is chosen, or the one that holds the chosen key. */
    default Key chosenDirectory() {
        Key path = keys().selectedProperty().get().orElse(keys().top());
        return isDirectory(path) ? path : path.parent();
    }
}
