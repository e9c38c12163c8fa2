package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeSelection;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import java.util.Optional;

/** Opens the result of Duplicate or Rename, unless the user has moved on meanwhile. Confined to the FX thread. */
final class TransferResult {
    private final ShownCluster cluster;
    private final KeyTreeViewModel keys;
    private final TransferDialog.Request request;
    private final TreePath source;
    private final boolean isKey;
    private final TreeSelection.Place place;
    private final Optional<Bytes> draft;
    private final EarlyTyping typing;
    private boolean hasSucceeded;

    /** Notes where the user is when the task starts. */
    TransferResult(ShownCluster cluster, KeyTreeViewModel keys, TransferDialog.Request request, EarlyTyping typing) {
        this.typing = typing;
        this.cluster = cluster;
        this.request = request;
        this.keys = keys;
        source = request.sources().getFirst();
        isKey = !cluster.isDirectory(source);
        place = keys.selection().place();
        draft = draft();
    }

    /** Whether the result is one key that takes the place of the open one. */
    static boolean opensKey(KeyTreeViewModel keys, TransferDialog.Request request) {
        TreePath source = request.sources().getFirst();
        if (!request.isDestinationFullPath() || keys.isDirectory(source)) {
            return false;
        }
        boolean isOpen = isSameKey(keys.selection().place().shown(), source);
        return request.isDuplicate() || (request.activity() == Activity.MOVE && isOpen);
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }

    /** Call it with the new path of the first source, when the task has succeeded. */
    void open(TreePath target) {
        hasSucceeded = true;
        boolean hasMovedOn = !place.equals(keys.selection().place())
                || !draft.equals(draft())
                || cluster.source().isPast();
        if (hasMovedOn) {
            typing.drop();
            return;
        }
        TreePath result = isKey ? cluster.rowOf(target.key()) : target;
        if (request.isDuplicate()) {
            keys.display(
                    request.isDestinationFullPath()
                            ? result
                            : target.asPlainPath().parent());
            typing.replayIn(result);
        } else if (request.activity() == Activity.MOVE && request.isDestinationFullPath()) {
            if (isKey && isSource(place.shown())) {
                cluster.editor().keepPlace(place.shown().orElseThrow(), result);
            }
            cluster.editor().draftKeys().stream()
                    .filter(key -> isKey && isSource(Optional.of(key)))
                    .findFirst()
                    .ifPresentOrElse(
                            key -> cluster.editor().moveDraft(key, result, () -> followRename(result)),
                            () -> followRename(result));
        }
    }

    private void followRename(TreePath result) {
        if (!place.equals(keys.selection().place())) {
            typing.drop();
            return;
        }
        if (isSource(place.row())) {
            if (isKey && place.shown().equals(Optional.of(result.parent()))) {
                keys.selection().selectNewRow(result);
            }
        } else if (isSource(place.shown())) {
            cluster.replaceShown(result);
        }
        typing.replayIn(result);
    }

    private boolean isSource(Optional<TreePath> path) {
        return isSameKey(path, source);
    }

    private static boolean isSameKey(Optional<TreePath> path, TreePath key) {
        return path.map(TreePath::asPlainPath).equals(Optional.of(key.asPlainPath()));
    }

    private Optional<Bytes> draft() {
        boolean hasDraft =
                place.shown().filter(cluster.editor().draftKeys()::contains).isPresent();
        return hasDraft ? cluster.editor().stateProperty().get().typed() : Optional.empty();
    }
}
