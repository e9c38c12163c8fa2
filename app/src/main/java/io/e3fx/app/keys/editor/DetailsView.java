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
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.event.ActionEvent;
import javafx.event.Event;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The revisions, size, lease and recent history of the selected key. Follows the key only while it is on screen. */
public final class DetailsView extends ScrollPane implements AutoCloseable {

    /** The URL of a Dubbo provider lists all of its methods. */
    private static final int MAX_DECODED_CHARS = 2_000;

    private final EditorViewModel model;
    private final LoadingDelay loading;
    private final Texts texts;
    private final Optional<RecentHistoryPane> history;
    private final ConnectionSettings access;
    private final MenuButton copyAs;
    private final VBox properties = Nodes.column("details-properties");
    private final VBox content = Nodes.column("details-content");
    private final Subscriptions subscriptions = new Subscriptions();
    private final Label decodedKey = Nodes.paragraph("", "command-text");
    private final Label modified;
    private final Label created;
    private final Label version;
    private final Label size;
    private final Label noLease;
    private final Label pastLease;
    private final Hyperlink lease = new Hyperlink();
    private final ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
    private boolean isPast;
    private Optional<KeyNode> shown = Optional.empty();

    /**
     * Creates a view of the key that {@code model} is showing.
     *
     * @param openLease shows the lease with the given ID
     * @param history the history pane, which this view closes; absent if the API has no history
     * @param copyItems the items of the Copy menu
     * @param mailbox used to show the details one JavaFX pulse after the value, because showing both at once would
     *     stall the UI
     */
    public DetailsView(
            EditorViewModel model,
            Texts texts,
            LongConsumer openLease,
            Optional<RecentHistoryPane> history,
            ConnectionSettings access,
            List<MenuItem> copyItems,
            FxMailbox mailbox) {
        this.model = model;
        this.texts = texts;
        this.history = history;
        this.access = access;
        copyAs = new Controls(texts, "menu").named("copy", new MenuButton(), Styles.SMALL);
        copyAs.setId("copy-as");
        copyAs.getItems().setAll(copyItems);

        HBox head = new HBox(Nodes.label(texts.get("details.title"), "section-title"), Nodes.spacer(), copyAs);
        head.setAlignment(Pos.CENTER_LEFT);
        getStyleClass().addAll("details", "edge-to-edge");
        modified = addProperty("details.modifiedIndex", "modified-index");
        created = addProperty("details.createdIndex", "created-index");
        version = addProperty("details.version", "version");
        size = addProperty("details.size", "size");
        noLease = addProperty("details.lease", "no-lease");
        pastLease = addProperty("details.lease", "past-lease");
        addProperty("details.lease", "details-lease", lease);
        lease.setOnAction(_ -> shown.ifPresent(node -> openLease.accept(node.lease())));
        decodedKey.setId("decoded-key");
        Node decoded =
                Nodes.column("decoded-key", Nodes.label(texts.get("details.decoded"), "property-name"), decodedKey);
        properties
                .getChildren()
                .addFirst(Nodes.shownWhen(decoded, decodedKey.textProperty().isNotEmpty()));
        content.addEventFilter(ActionEvent.ACTION, this::ignoreIfOutdated);
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        loading = new LoadingDelay(mailbox.scheduler(), this::update);
        subscriptions.add(loading::stop);
        show(Optional.empty(), false);
        Nodes.addLazily(
                content,
                Stream.<Node>concat(Stream.of(head, properties), history.stream())
                        .toArray(Node[]::new));
        subscriptions.onChange(
                () -> {
                    if (isOnScreen.getValue()) {
                        mailbox.post(this::update);
                    }
                },
                model.stateProperty(),
                isOnScreen);
    }

    /** Reloads the history if it could not be read. */
    public void recover() {
        history.ifPresent(RecentHistoryPane::recover);
    }

    @Override
    public void close() {
        subscriptions.close();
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
        history.ifPresent(pane -> {
            // A restored draft does not know its key's version until the key has been read.
            Optional<KeyEntry> versioned = node.map(now -> now instanceof KeyRow row ? row.entry() : null)
                    .filter(entry -> entry.version() > 0);
            versioned.ifPresent(pane::show);
            Nodes.show(pane, versioned.isPresent());
        });
    }

    private void showProperties(KeyNode node) {
        String name = node.path().toString();
        decodedKey.setText(Texts.truncated(PercentEncoding.decoded(name).orElse(""), MAX_DECODED_CHARS));
        boolean hasRevisions = node.createRevision() > 0;
        modified.setText(hasRevisions ? Texts.number(node.modRevision()) : "");
        created.setText(hasRevisions ? Texts.number(node.createRevision()) : "");
        long writes = node instanceof KeyRow row ? row.entry().version() : 0;
        version.setText(writes > 0 ? Texts.number(writes) : "");
        size.setText(node.value()
                .map(value -> texts.get("details.bytes", Texts.number(value.size())))
                .orElse(""));
        boolean hasNoLease = access.has(Trait.LEASES) && node instanceof KeyRow && !node.expires();
        String leaseId = node.lease() == 0 ? "" : Lease.hexId(node.lease());
        noLease.setText(hasNoLease ? texts.get("details.lease.none") : "");
        pastLease.setText(isPast ? leaseId : "");
        lease.setText(isPast ? "" : leaseId);
    }

    private Label addProperty(String name, String id) {
        return addProperty(name, id, Nodes.label("", "property-value"));
    }

    /** Adds a line that is hidden while the label is empty. */
    private <T extends Labeled> T addProperty(String name, String id, T label) {
        label.setId(id);
        properties
                .getChildren()
                .add(Nodes.shownWhen(
                        new PropertyLine(texts.get(name), label),
                        label.textProperty().isNotEmpty()));
        return label;
    }
}
