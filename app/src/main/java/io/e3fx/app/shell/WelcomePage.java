package io.e3fx.app.shell;

import atlantafx.base.controls.CustomTextField;
import atlantafx.base.theme.Styles;
import io.e3fx.app.connect.AddressField;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.local.LocalCard;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.session.check.ApiSearch;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.AppIcon;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.image.ImageView;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The welcome page: start a local cluster, connect to a cluster, or reopen a known one. */
final class WelcomePage extends ScrollPane implements AutoCloseable {

    /** The ways to connect to a cluster. */
    interface Connecting extends ConnectionsView.Actions {
        /** Opens a cluster for which the user has entered only an address. Uses the default key separator. */
        void openNew(ConnectionSettings access);

        /** Runs the connection check to diagnose a failure. */
        void check(String addresses);

        /** Opens the Connect dialog with the advanced fields, such as user and TLS. */
        void showOptions(String addresses);
    }

    private static final double MARK_SIZE = 56;
    private static final String DEFAULT_ADDRESS = "http://127.0.0.1:2379";

    private final PageContext context;
    private final Connecting connecting;

    private final LocalCommands local;
    private final VBox localColumn = Nodes.column("known-clusters");
    private final VBox remoteColumn = Nodes.column("known-clusters");
    private final Map<LocalViewModel, LocalCard> localCards = new HashMap<>();
    private final CustomTextField address = new AddressField(this::connectTo);
    private final Button connect;
    private final Banner problem = new Banner();
    private final ConnectionsView connections;

    private final VBox recent = Nodes.column("recent");
    private final VBox known = Nodes.column("known-clusters");
    private final VBox column = Nodes.column("welcome-column");
    private final HBox hero;
    private boolean hasConnections;
    private boolean hasRecent;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the page.
     *
     * @param openSnapshot prompts for a snapshot to open
     * @param copy copies a command to the clipboard
     */
    WelcomePage(
            LocalClusters clusters,
            LocalCommands local,
            Connecting connecting,
            Runnable openSnapshot,
            Consumer<String> copy,
            PageContext context) {

        this.local = local;
        this.context = context;
        this.connecting = connecting;
        Texts texts = context.texts();
        getStyleClass().addAll("welcome", "edge-to-edge");

        connect = Nodes.button(Icon.CONNECT, texts.get("connect.action"), this::connect, Styles.ACCENT);
        connect.setId("connect");
        HBox cards = new HBox(localColumn, remoteColumn);
        cards.getStyleClass().add("choice-cards");
        cards.setAlignment(Pos.TOP_CENTER);
        // Never shrink the cards, so that the page scrolls when an error message makes a card taller.
        cards.setMinHeight(USE_PREF_SIZE);
        Label promise = Nodes.label(texts.get("welcome.promise"), "promise");
        promise.setWrapText(true);
        connections = new ConnectionsView(connecting, texts);
        Button newCluster = Nodes.button(Icon.ADD, texts.get("local.choose"), local::create);
        newCluster.setId("new-local");
        Button snapshot =
                Nodes.button(Icon.DIRECTORY_OPEN, texts.get(AppCommand.OPEN_SNAPSHOT.textKey()), openSnapshot);
        snapshot.setId("open-snapshot");
        FlowPane more = new FlowPane(newCluster, snapshot);
        more.getStyleClass().add("choice-buttons");
        localColumn.getChildren().add(more);
        subscriptions.watch(clusters.listedProperty(), this::showLocal);
        known.getChildren().setAll(connections, recent);
        remoteColumn.getChildren().setAll(connectCard(), known);
        FirstSteps firstSteps = new FirstSteps(context.texts(), copy);
        subscriptions.watch(clusters.listedProperty(), firstSteps::follow);
        subscriptions.add(firstSteps::close);
        hero = hero();
        column.getChildren().setAll(hero, cards, firstSteps, promise);
        column.setAlignment(Pos.TOP_LEFT);
        StackPane page = new StackPane(column);
        page.getStyleClass().add("welcome-page");
        setContent(page);
        setFitToWidth(true);
        setFitToHeight(true);
    }

    /** Puts saved connections and recent addresses first, if there are any. */
    private void arrange() {
        boolean hasAny = hasConnections || hasRecent;
        if (hasAny == hero.isVisible()) {
            Nodes.show(hero, !hasAny);
            remoteColumn.getChildren().remove(known);
            remoteColumn.getChildren().add(hasAny ? 0 : 1, known);
        }
    }

    /** Scrolls to the cluster's card, which shows the progress or failure of its start. */
    void showStart(LocalViewModel cluster) {
        LocalCard card = localCards.get(cluster);
        applyCss();
        layout();
        double visible = getViewportBounds().getHeight();
        double hidden = getContent().getLayoutBounds().getHeight() - visible;
        if (card != null && hidden > 0) {
            double bottom = getContent()
                    .sceneToLocal(card.localToScene(card.getLayoutBounds()))
                    .getMaxY();
            setVvalue(Math.clamp((bottom - visible) / hidden, 0, 1));
        }
    }

    /** Adds and removes cards. The others stay, so that they lose neither the focus nor a click in progress. */
    private void showLocal(List<LocalViewModel> listed) {
        Map.copyOf(localCards).forEach((cluster, card) -> {
            if (!listed.contains(cluster)) {
                localCards.remove(cluster);
                localColumn.getChildren().remove(card);
                card.close();
            }
        });
        for (LocalViewModel cluster : listed) {
            if (!localCards.containsKey(cluster)) {
                LocalCard card = new LocalCard(cluster, local, context.texts());
                // The steps and the failure of a start make the card taller.
                card.heightProperty().subscribe((_, _) -> {
                    if (cluster.isStarting() || cluster.failureProperty().get().isPresent()) {
                        context.background().mailbox().post(() -> showStart(cluster));
                    }
                });
                localCards.put(cluster, card);
                localColumn.getChildren().add(listed.indexOf(cluster), card);
            }
        }
    }

    void showConnections(List<Connection> saved) {
        connections.show(saved);
        hasConnections = !saved.isEmpty();
        arrange();
    }

    /** Shows the recent addresses, most recent first. */
    void showRecent(List<String> addresses, Consumer<String> forget) {
        recent.getChildren().setAll(Nodes.label(context.texts().get("recent.title"), "section-title"));
        hasRecent = !addresses.isEmpty();
        Nodes.show(recent, hasRecent);
        arrange();
        for (String text : addresses) {
            Button row = Nodes.button(Icon.HISTORY, text, () -> connectTo(text), Styles.FLAT, "recent-row");
            row.setAlignment(Pos.CENTER_LEFT);
            row.setMaxWidth(Double.MAX_VALUE);
            Button remove = Nodes.iconButton(
                    Icon.CLOSE, context.texts().get("recent.remove", text), () -> forget.accept(text), "recent-remove");
            Nodes.ignoreDoubleClicks(remove);
            recent.getChildren().add(Nodes.row("choice-buttons", Nodes.grow(row), remove));
        }
    }

    @Override
    public void close() {
        localCards.values().forEach(LocalCard::close);
        subscriptions.close();
    }

    private HBox hero() {
        ImageView mark = new ImageView(AppIcon.image(256));
        mark.setFitWidth(MARK_SIZE);
        mark.setFitHeight(MARK_SIZE);
        mark.setSmooth(true);
        VBox words = new VBox(
                Nodes.label(context.texts().get("welcome.title"), "hero-title"),
                Nodes.label(context.texts().get("welcome.subtitle"), "hero-subtitle"));
        words.setAlignment(Pos.CENTER_LEFT);
        return Nodes.row("hero", mark, words);
    }

    private VBox connectCard() {
        Texts texts = context.texts();
        VBox titles = new VBox(
                Nodes.label(texts.get("connect.title"), "choice-title"),
                Nodes.label(texts.get("connect.subtitle"), "choice-subtitle"));
        address.setId("address");
        address.setLeft(new IconView(Icon.LINK));
        address.setPromptText(DEFAULT_ADDRESS);

        address.setOnAction(_ -> connect());
        VBox field = RequestDialog.field(texts.get("connect.address"), address);
        Label hint = Nodes.paragraph(texts.get("connect.hint"), "choice-fact");
        Button options = Nodes.button(
                Icon.SETTINGS, texts.get("connect.options"), () -> connecting.showOptions(address.getText()));
        options.setId("connect-options");
        FlowPane buttons = new FlowPane(connect, options);
        buttons.getStyleClass().add("choice-buttons");
        VBox card = new VBox(Nodes.head(Icon.CONNECT, titles), field, hint, problem, buttons);
        card.getStyleClass().addAll("choice-card", "connect-card");
        return card;
    }

    private void connect() {
        connectTo(address.getText().isBlank() ? address.getPromptText() : address.getText());
    }

    private void connectTo(String text) {
        if (PastedScript.isCommand(text)) {
            address.clear();
            connecting.showOptions(text);
            return;
        }
        try {
            var _ = Endpoint.parseList(text);
        } catch (IllegalArgumentException invalid) {
            problem.display(
                    Banner.Tone.DANGER, context.texts().get("connect.wrong"), String.valueOf(invalid.getMessage()));
            return;
        }
        problem.hide();
        connect.setDisable(true);
        connect.setText(context.texts().get("connect.inProgress"));
        var _ = context.background()
                .request(
                        () -> search(text),
                        found -> searchFinished(text, found),
                        _ -> searchFinished(text, Optional.empty()));
    }

    /**
     * Connects to the typed address, and returns its settings with the API (v2 or v3) to show. Returns empty if the
     * address is invalid or the connection fails.
     */
    private Optional<ConnectionSettings> search(String text) throws InterruptedException {
        try {
            ConnectionSettings access = ConnectForm.of(text).access().withEnvironment(context.environment());
            return ApiSearch.of(access).map(access::with);
        } catch (ConnectForm.InvalidFieldException _) {
            return Optional.empty();
        }
    }

    private void searchFinished(String text, Optional<ConnectionSettings> found) {
        connect.setDisable(false);
        connect.setText(context.texts().get("connect.action"));
        found.ifPresentOrElse(connecting::openNew, () -> connecting.check(text));
    }
}
