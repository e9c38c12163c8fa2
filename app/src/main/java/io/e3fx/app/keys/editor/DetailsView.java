package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The exact name, revisions, size, lease, TTL and recent history of the selected key. */
public final class DetailsView extends ScrollPane implements AutoCloseable {

    /** The maximum displayed length of a key. A longer key is truncated for display, but copied in full. */
    private static final int MAX_KEY_CHARS = 400;

    private final Texts texts;
    private final TtlPane ttl;
    private final Optional<RecentHistoryPane> history;
    private final ConnectionSettings access;
    private final MenuButton copyAs;
    private final VBox properties = Nodes.column("details-properties");
    private final VBox content = Nodes.column("details-content");
    private final Subscriptions subscriptions = new Subscriptions();
    private boolean isPast;
    private Optional<KeyNode> shown = Optional.empty();

    /**
     * Creates a view of the key that {@code model} is showing.
     *
     * @param ttl the TTL pane, which this view closes
     * @param history the history pane, which this view closes; absent if the API has no history
     * @param copyItems the items of the Copy menu
     * @param mailbox used to show the details one JavaFX pulse after the value, because showing both at once would
     *     stall the UI
     */
    public DetailsView(
            EditorViewModel model,
            Texts texts,
            TtlPane ttl,
            Optional<RecentHistoryPane> history,
            ConnectionSettings access,
            List<MenuItem> copyItems,
            FxMailbox mailbox) {
        this.texts = texts;
        this.ttl = ttl;
        this.history = history;
        this.access = access;
        copyAs = new Controls(texts, "menu").named("copy", new MenuButton(), Styles.SMALL);
        copyAs.setId("copy-as");
        copyAs.getItems().setAll(copyItems);

        HBox head = new HBox(Nodes.label(texts.get("details.title"), "section-title"), Nodes.spacer(), copyAs);
        head.setAlignment(Pos.CENTER_LEFT);
        getStyleClass().addAll("details", "edge-to-edge");
        content.getChildren().addAll(head, properties);
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        subscriptions.add(model.stateProperty()
                .subscribe(
                        _ -> mailbox.post(() -> show(model.stateProperty().get().latest(), model.isPast()))));
    }

    /** Disables the controls that change the TTL. */
    public void setTtlDenied(boolean isDenied) {
        ttl.setDenied(isDenied);
    }

    /** Reloads the history if it could not be read. */
    public void recover() {
        history.ifPresent(RecentHistoryPane::recover);
    }

    @Override
    public void close() {
        subscriptions.close();
        ttl.close();
        history.ifPresent(RecentHistoryPane::close);
    }

    private void show(Optional<KeyNode> node, boolean isPastRevision) {
        if (node.equals(shown)
                && isPast == isPastRevision
                && !properties.getChildren().isEmpty()) {
            return;
        }
        shown = node;
        isPast = isPastRevision;
        copyAs.setDisable(node.isEmpty());
        properties.getChildren().clear();
        node.ifPresent(this::addProperties);

        // Show the TTL only for keys and v2 directories. A v3 directory is only a prefix, and has no TTL.
        Optional<KeyNode> expiring =
                node.filter(now -> !now.path().isRoot() && (access.has(Trait.DIRECTORIES) || now instanceof KeyRow));
        expiring.ifPresent(ttl::show);
        include(ttl, expiring.isPresent() && !isPast);
        history.ifPresent(pane -> {
            // A restored draft does not know its key's version until the key has been read.
            Optional<KeyEntry> versioned = expiring.map(now -> now instanceof KeyRow row ? row.entry() : null)
                    .filter(entry -> entry.version() > 0);
            versioned.ifPresent(pane::show);
            include(pane, versioned.isPresent());
        });
    }

    /** Adds or removes a part. A part that is already present is not re-added, because it would lose the focus. */
    private void include(Node part, boolean isIncluded) {
        if (!isIncluded) {
            content.getChildren().remove(part);
        } else if (part.getParent() == null) {
            content.getChildren()
                    .add(
                            part.equals(ttl)
                                    ? content.getChildren().indexOf(properties) + 1
                                    : content.getChildren().size(),
                            part);
        }
    }

    private void addProperties(KeyNode node) {
        String name = node.path().toString();
        Label key = Nodes.paragraph(
                name.length() > MAX_KEY_CHARS ? name.substring(0, MAX_KEY_CHARS) + "\u2026" : name, "command-text");
        key.setId("exact-key");
        VBox named = Nodes.column(
                "exact-key",
                Nodes.label(
                        texts.get(node instanceof DirectoryNode ? "details.directory" : "details.key"),
                        "property-name"),
                key);
        properties.getChildren().add(named);
        if (node.createRevision() > 0) {
            property("details.modifiedIndex", "modified-index", Texts.number(node.modRevision()));
            property("details.createdIndex", "created-index", Texts.number(node.createRevision()));
        }
        if (node instanceof KeyRow entry && entry.entry().version() > 0) {
            property("details.version", "version", Texts.number(entry.entry().version()));
        }
        node.value()
                .ifPresent(value ->
                        property("details.size", "size", texts.get("details.bytes", Texts.number(value.size()))));
        if (access.has(Trait.LEASES) && node instanceof KeyRow && !node.expires()) {
            property("details.lease", "no-lease", texts.get("details.lease.none"));
        } else if (isPast && node instanceof KeyRow leased) {
            property("details.lease", "past-lease", Lease.hexId(leased.lease()));
        }
    }

    private void property(String name, String id, String value) {
        Label label = Nodes.label(value, "property-value");
        label.setId(id);
        properties.getChildren().add(new PropertyLine(texts.get(name), label));
    }
}
