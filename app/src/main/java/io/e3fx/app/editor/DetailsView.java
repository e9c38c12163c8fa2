package io.e3fx.app.editor;

import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Subscriptions;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.Trait;
import io.e3fx.app.terminal.ApiRequests;
import io.e3fx.app.terminal.RequestText;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What is known of a key beside its value: indexes, size, time to live, and the requests for it as curl lines. */
public final class DetailsView extends ScrollPane implements AutoCloseable {

    private static final Pattern JSON_VALUE = Pattern.compile("\"value\":\"[^\"]*+\"");

    private final EditorActions actions;
    private final Texts texts;
    private final TtlPane ttl;
    private final ClusterAccess access;
    private final Supplier<RequestText> requestText;
    private final VBox content = new VBox();
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<KeyNode> shown = Optional.empty();

    /**
     * Shows the model's key.
     *
     * @param ttl shows the time to live; closed with this
     * @param access the connection whose requests are shown
     * @param requestText writes requests to the member that is read from
     * @param mailbox shows a key one pulse after its value, so that the two are not one long stall
     */
    public DetailsView(
            EditorViewModel model,
            EditorActions actions,
            Texts texts,
            TtlPane ttl,
            ClusterAccess access,
            Supplier<RequestText> requestText,
            FxMailbox mailbox) {
        this.actions = actions;
        this.texts = texts;
        this.ttl = ttl;
        this.access = access;
        this.requestText = requestText;
        getStyleClass().addAll("details", "edge-to-edge");
        content.getStyleClass().add("details-content");
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        subscriptions.add(model.stateProperty()
                .subscribe(
                        _ -> mailbox.post(() -> show(model.stateProperty().get().shown()))));
    }

    /** Disables the controls that change the TTL. */
    public void setTtlDenied(boolean isDenied) {
        ttl.setDenied(isDenied);
    }

    @Override
    public void close() {
        subscriptions.close();
        ttl.close();
    }

    private void show(Optional<KeyNode> node) {
        if (node.equals(shown) && !content.getChildren().isEmpty()) {
            return;
        }
        shown = node;
        content.getChildren().setAll(Nodes.label(texts.get("details.title"), "section-title"));
        if (node.isEmpty()) {
            Label remark = Nodes.label(texts.get("details.nothing"), "remark");
            remark.setWrapText(true);
            content.getChildren().add(remark);
            return;
        }
        KeyNode now = node.get();
        if (now.createRevision() > 0) {
            property("details.modifiedIndex", "modified-index", Texts.number(now.modRevision()));
            property("details.createdIndex", "created-index", Texts.number(now.createRevision()));
        }
        if (now.version() > 0) {
            property("details.version", "version", Texts.number(now.version()));
        }
        now.value()
                .ifPresent(value ->
                        property("details.size", "size", texts.get("details.bytes", Texts.number(value.size()))));
        property("details.kind", "kind", texts.get(now.isDirectory() ? "details.directory" : "details.key"));
        addTime(now);
        addCurl(now);
    }

    /** A directory of the v3 API is there with its keys: it has no time of its own. */
    private void addTime(KeyNode node) {
        boolean hasTime = access.has(Trait.DIRECTORIES) || !node.isDirectory();
        if (hasTime && !node.key().isRoot()) {
            ttl.show(node);
            content.getChildren().add(ttl);
        }
    }

    private void addCurl(KeyNode node) {
        RequestText text = requestText.get();
        ApiRequests requests = ApiRequests.to(access);
        content.getChildren().add(Nodes.label(texts.get("details.curl"), "section-title", "later-section"));
        line(
                "details.curl.get",
                text.curl(node.isDirectory() ? requests.readBelow(node.key()) : requests.read(node.key())));
        node.value()
                .flatMap(value -> requests.save(node, value))
                .ifPresent(save -> line("details.curl.swap", text.curl(save)));
        if (node.isDirectory()) {
            line("details.curl.watch", text.curl(requests.watch(node.key())));
        }
    }

    /** One request; a value is only hinted at, but copied whole. */
    private void line(String name, String command) {
        Label code = Nodes.label(hint(command), "command-text");
        code.setWrapText(true);
        code.setMinHeight(Label.USE_PREF_SIZE);
        code.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(code, Priority.ALWAYS);
        String title = texts.get(name);
        Node copy = Nodes.iconButton(
                Icon.COPY,
                texts.get("details.curl.copy", title),
                () -> actions.copy(command, texts.get("copied.line.CURL")));
        Label heading = Nodes.label(title, "property-name");
        heading.setWrapText(true);
        HBox head = new HBox(heading, Nodes.spacer(), copy);
        head.setAlignment(Pos.CENTER_LEFT);
        VBox box = new VBox(head, code);
        box.getStyleClass().add("command");
        content.getChildren().add(box);
    }

    private static String hint(String command) {
        int value = command.indexOf("'value=");
        return value < 0
                ? JSON_VALUE.matcher(command).replaceFirst("\"value\":\"\u2026\"")
                : command.substring(0, value) + "'value=\u2026'";
    }

    private void property(String name, String id, String value) {
        Label label = Nodes.label(value, "property-value");
        label.setId(id);
        content.getChildren().add(new PropertyLine(texts.get(name), label));
    }
}
