package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.PercentEncoding;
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
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.event.Event;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The exact name, revisions, size, lease, TTL and recent history of the selected key. */
public final class DetailsView extends ScrollPane implements AutoCloseable {

    /** The maximum displayed length of a key. A longer key is truncated for display, but copied in full. */
    private static final int MAX_KEY_CHARS = 400;

    /** The URL of a Dubbo provider lists all of its methods. */
    private static final int MAX_DECODED_CHARS = 2_000;

    private final EditorViewModel model;
    private final LoadingDelay loading;
    private final Texts texts;
    private final TtlPane ttl;
    private final Optional<RecentHistoryPane> history;
    private final ConnectionSettings access;
    private final MenuButton copyAs;
    private final VBox properties = Nodes.column("details-properties");
    private final VBox content = Nodes.column("details-content");
    private final Subscriptions subscriptions = new Subscriptions();
    private final Label kind = Nodes.label("", "property-name");
    private final Label key = Nodes.paragraph("", "command-text");
    private final Label decodedKey = Nodes.paragraph("", "command-text");
    private final Label modified;
    private final Label created;
    private final Label version;
    private final Label size;
    private final Label noLease;
    private final Label pastLease;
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
        this.model = model;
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
        key.setId("exact-key");
        properties.getChildren().add(Nodes.column("exact-key", kind, key));
        modified = addProperty("details.modifiedIndex", "modified-index");
        created = addProperty("details.createdIndex", "created-index");
        version = addProperty("details.version", "version");
        size = addProperty("details.size", "size");
        noLease = addProperty("details.lease", "no-lease");
        pastLease = addProperty("details.lease", "past-lease");
        decodedKey.setId("decoded-key");
        Node decoded =
                Nodes.column("exact-key", Nodes.label(texts.get("details.decoded"), "property-name"), decodedKey);
        properties
                .getChildren()
                .add(1, Nodes.shownWhen(decoded, decodedKey.textProperty().isNotEmpty()));
        content.addEventFilter(ActionEvent.ACTION, this::ignoreIfOutdated);
        content.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ENTER) {
                ignoreIfOutdated(press);
            }
        });
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        loading = new LoadingDelay(mailbox.scheduler(), this::update);
        subscriptions.add(loading::stop);
        show(Optional.empty(), false);
        Nodes.addLazily(
                content,
                Stream.<Node>concat(Stream.of(head, properties, ttl), history.stream())
                        .toArray(Node[]::new));
        subscriptions.add(model.stateProperty().subscribe(_ -> mailbox.post(this::update)));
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

    /** The previous key's controls stay on screen for a moment, and must not act. */
    private void ignoreIfOutdated(Event event) {
        if (!shown.map(KeyNode::path)
                .equals(model.stateProperty().get().latest().map(KeyNode::path))) {
            event.consume();
        }
    }

    private void update() {
        EditState state = model.stateProperty().get();
        boolean isCurrent = state.latest().equals(shown) && isPast == model.isPast();
        if (!loading.defers(state) && !isCurrent) {
            show(state.latest(), model.isPast());
        }
    }

    private void show(Optional<KeyNode> node, boolean isPastRevision) {
        shown = node;
        isPast = isPastRevision;
        copyAs.setDisable(node.isEmpty());
        Nodes.show(properties, node.isPresent());
        node.ifPresent(this::showProperties);

        // Show the TTL only for keys and v2 directories. A v3 directory is only a prefix, and has no TTL.
        Optional<KeyNode> expiring =
                node.filter(now -> !now.path().isRoot() && (access.has(Trait.DIRECTORIES) || now instanceof KeyRow));
        expiring.ifPresent(ttl::show);
        Nodes.show(ttl, expiring.isPresent() && !isPast);
        history.ifPresent(pane -> {
            // A restored draft does not know its key's version until the key has been read.
            Optional<KeyEntry> versioned = expiring.map(now -> now instanceof KeyRow row ? row.entry() : null)
                    .filter(entry -> entry.version() > 0);
            versioned.ifPresent(pane::show);
            Nodes.show(pane, versioned.isPresent());
        });
    }

    private void showProperties(KeyNode node) {
        String name = node.path().toString();
        key.setText(Texts.truncated(name, MAX_KEY_CHARS));
        decodedKey.setText(Texts.truncated(PercentEncoding.decoded(name).orElse(""), MAX_DECODED_CHARS));
        kind.setText(texts.get(node instanceof DirectoryNode ? "details.directory" : "details.key"));
        boolean hasRevisions = node.createRevision() > 0;
        modified.setText(hasRevisions ? Texts.number(node.modRevision()) : "");
        created.setText(hasRevisions ? Texts.number(node.createRevision()) : "");
        long writes = node instanceof KeyRow row ? row.entry().version() : 0;
        version.setText(writes > 0 ? Texts.number(writes) : "");
        size.setText(node.value()
                .map(value -> texts.get("details.bytes", Texts.number(value.size())))
                .orElse(""));
        boolean hasNoLease = access.has(Trait.LEASES) && node instanceof KeyRow && !node.expires();
        boolean hadLease = isPast && node instanceof KeyRow && !hasNoLease;
        noLease.setText(hasNoLease ? texts.get("details.lease.none") : "");
        pastLease.setText(hadLease ? Lease.hexId(node.lease()) : "");
    }

    /** Adds a line that is hidden while the returned label is empty. */
    private Label addProperty(String name, String id) {
        Label label = Nodes.label("", "property-value");
        label.setId(id);
        properties
                .getChildren()
                .add(Nodes.shownWhen(
                        new PropertyLine(texts.get(name), label),
                        label.textProperty().isNotEmpty()));
        return label;
    }
}
