package io.e3fx.app.page;

import io.e3fx.app.copyas.ApiRequests;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.WriteTimes;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.cluster.KnownCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/** The open cluster that a tab shows, as features see it. Confined to the FX thread. */
public interface ShownCluster {

    KeyspaceSession session();

    /** The local cluster that this tab was opened for, if any. */
    Optional<KnownCluster> localCluster();

    /** Whether this is a local cluster that only auth protects from other computers. */
    boolean admitsOtherMachines();

    /** Returns the object that reads and writes the cluster's keys. It records each write for undo. */
    KeyAccess access();

    /** The source of the keys that are shown in the tree, the editor and the search results. */
    ReadOnlyObjectProperty<KeySource> sourceProperty();

    default KeySource source() {
        return sourceProperty().get();
    }

    void readFrom(KeySource source);

    default void readLive() {
        readFrom(new KeySource.Live(access()));
    }

    /** The guard that protects Kubernetes keys. {@link #access} consults it before each write. */
    KubernetesGuard kubernetesGuard();

    /** The state of the {@link #kubernetesGuard}. */
    ReadOnlyObjectProperty<KubernetesGuard.State> guardStateProperty();

    ShownTree keys();

    /** The editor of the selected key. */
    ShownEditor editor();

    ReadOnlyObjectProperty<ConnectionStatus> statusProperty();

    /** Says how to repair a local cluster's stored password, if this page uses it and the cluster has rejected it. */
    Optional<String> loginAdvice();

    /** Adds a listener that receives watch updates in batches, at most once per pulse, while the cluster is open. */
    void onWatchUpdates(Consumer<? super List<WatchUpdate>> listener);

    /** Adds a listener that receives the sent requests in batches. */
    void onRequests(Consumer<List<LoggedRequest>> listener);

    /** Adds a listener that runs after each outage or election, to repeat the reads that have failed. */
    void onRecovery(Runnable listener);

    /** Whether this is a stopped local cluster. The description of a failure depends on that. */
    ObservableValue<Boolean> stopped();

    /** The name of the member at this endpoint, or its host and port if the name is unknown. */
    String memberName(Endpoint endpoint);

    /** Whether this change of a key was made through this page. */
    boolean isOwn(TreePath key, long modRevision);

    /** When this page has seen each write. */
    WriteTimes writeTimes();

    /** Whether this page has granted the lease to give a key a TTL. */
    boolean hasGranted(long lease);

    /** The member that the page last read from, or the first configured endpoint before any read. */
    default Endpoint endpoint() {
        return statusProperty()
                .get()
                .endpoint()
                .orElse(session().access().endpoints().getFirst());
    }

    /** The settings for shell commands. They lack a password file that is known to be outdated. */
    ConnectionSettings shellAccess();

    /** Formats requests to {@link #endpoint} as shell commands. */
    default RequestText requestText() {
        return RequestText.to(shellAccess(), endpoint());
    }

    /** Like {@link #requestText}, but checks a stored password first, so the action may run later. */
    default void withRequestText(Consumer<RequestText> action) {
        verifyLogin(access -> action.accept(RequestText.to(access, endpoint())));
    }

    /** Passes on the settings for shell commands, after a local cluster has been asked about its stored password. */
    void verifyLogin(Consumer<ConnectionSettings> action);

    /** Returns a builder of the v2 or v3 requests that correspond to key operations, for display to the user. */
    default ApiRequests apiRequests() {
        return ApiRequests.to(session().access());
    }

    /** Whether there is a directory of this name, as far as the tree knows. */
    default boolean isDirectory(TreePath path) {
        return keys().isDirectory(path);
    }

    /** The path of a key's row, which is in the directory of its name if the tree knows of one. */
    default TreePath rowOf(Key key) {
        TreePath path = access().locate(key);
        return access().revisions().isPresent() && isDirectory(path) ? path.asOwnKey() : path;
    }

    /** Whether the selection is in a directory's table, and not in the tree or the search results. */
    boolean isSelectionInTable();

    /** Whether the selection is one row of a directory's table that is a key, which the editor does not show. */
    boolean isKeyRowSelected();

    /** What commands act on: the selected rows, or else the {@linkplain #openKey open key}. It may be empty. */
    SelectedKeys selection();

    /** The number of keys below a directory, if the tree has counted them. */
    Optional<KeyCount> countBelow(TreePath directory);

    /** Runs the listener whenever a key or the children of a directory change in the tree. */
    Subscription onTreeChange(Runnable listener);

    /** The current version of the key in the editor; absent for a directory, and for a key that no longer exists. */
    default Optional<KeyNode> openKey() {
        return editor().stateProperty().get().latest().filter(KeyRow.class::isInstance);
    }

    /** Shows a path in place of the shown one, whose tab stays open only if it has a draft. */
    void replaceShown(TreePath path);

    /** The directory whose table is displayed, or that of the displayed key. It need not be selected. */
    default TreePath displayedDirectory() {
        TreePath path =
                keys().shownProperty().get().orElse(keys().viewTopProperty().get());
        return isDirectory(path) ? path : path.parent();
    }

    /** The selected directory, or the parent of the selected key. */
    default TreePath selectedDirectory() {
        TreePath path = keys().selectedProperty()
                .get()
                .or(keys().shownProperty()::get)
                .orElse(keys().viewTopProperty().get());
        return isDirectory(path) ? path : path.parent();
    }
}
