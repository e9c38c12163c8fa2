package io.e3fx.app.shell;

import atlantafx.base.controls.CustomTextField;
import atlantafx.base.theme.Styles;
import io.e3fx.app.connect.AddressField;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.local.LocalCard;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalClustersView;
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
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.AppIcon;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.os.OperatingSystem;
import java.util.List;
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
    private final LocalClusters clusters;
    private final LocalCommands local;
    private final HBox cards = new HBox();
    private final CustomTextField address = new AddressField(this::connectTo);
    private final Button connect;
    private final Banner problem = new Banner();
    private final ConnectionsView connections;
    private final LocalClustersView others;
    private final VBox recent = Nodes.column("recent");
    private final VBox firstSteps = Nodes.column("first-steps");
    private final HBox known = new HBox();
    private final VBox column = Nodes.column("welcome-column");
    private final HBox hero;
    private boolean hasConnections;
    private boolean hasRecent;
    private final Subscriptions subscriptions = new Subscriptions();
    private LocalCard localCard;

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
        this.clusters = clusters;
        this.local = local;
        this.context = context;
        this.connecting = connecting;
        Texts texts = context.texts();
        getStyleClass().addAll("welcome", "edge-to-edge");
        localCard = localCard(clusters.defaultCluster());
        connect = Nodes.button(Icon.CONNECT, texts.get("connect.action"), this::connect, Styles.ACCENT, "large-button");
        connect.setId("connect");
        cards.getChildren().setAll(localCard, connectCard());
        cards.getStyleClass().add("choice-cards");
        cards.setAlignment(Pos.TOP_CENTER);
        // Never shrink the cards, so that the page scrolls when an error message makes a card taller.
        cards.setMinHeight(USE_PREF_SIZE);
        Label promise = Nodes.label(texts.get("welcome.promise"), "promise");
        promise.setWrapText(true);
        connections = new ConnectionsView(connecting, texts);
        others = new LocalClustersView(local, texts);
        subscriptions.add(clusters.knownProperty().subscribe(_ -> showOthers()));
        Button snapshot =
                Nodes.button(Icon.DIRECTORY_OPEN, texts.get(AppCommand.OPEN_SNAPSHOT.textKey()), openSnapshot);
        snapshot.setId("open-snapshot");
        known.getChildren()
                .setAll(
                        Nodes.column("known-clusters", others, snapshot),
                        Nodes.column("known-clusters", connections, recent));
        known.getStyleClass().add("choice-cards");
        known.setMinHeight(USE_PREF_SIZE);
        subscriptions.add(clusters.defaultCluster()
                .addressesProperty()
                .subscribe(now -> now.stream().findFirst().ifPresent(first -> showFirstSteps(first, copy))));
        hero = hero();
        column.getChildren().setAll(hero, cards, known, firstSteps, promise);
        subscriptions.onChange(
                this::arrange,
                clusters.knownProperty(),
                clusters.defaultCluster().phaseProperty());
        column.setAlignment(Pos.TOP_LEFT);
        StackPane page = new StackPane(column);
        page.getStyleClass().add("welcome-page");
        setContent(page);
        setFitToWidth(true);
        setFitToHeight(true);
    }

    /**
     * Moves the lists of known clusters to the top of the page if the user has connections, or local clusters but no
     * default one. They stay in place while the default cluster is starting, so that the Cancel button does not move.
     */
    private void arrange() {
        // The example commands have no TLS or login options, so hide them if the default cluster needs either.
        Nodes.show(
                firstSteps,
                clusters.knownProperty().get().stream()
                        .filter(cluster -> cluster.name().equals(ClusterName.DEFAULT))
                        .allMatch(cluster -> cluster.settings().security().equals(Security.NONE)));
        List<String> names = clusters.knownProperty().get().stream()
                .map(LocalClusters.Known::name)
                .toList();
        boolean hasAny = hasConnections || hasRecent || !(names.isEmpty() || names.contains(ClusterName.DEFAULT));
        boolean isStarting = clusters.defaultCluster().phaseProperty().get() == LocalViewModel.Phase.STARTING;
        if (hasAny == hero.isVisible() && !isStarting) {
            Nodes.show(hero, !hasAny);
            column.getChildren().remove(known);
            column.getChildren().add(hasAny ? 0 : column.getChildren().indexOf(firstSteps), known);
        }
    }

    /** Shows the cluster's startup progress until it completes or its failure is dismissed. */
    void showStart(LocalViewModel cluster) {
        if (cards.getBoundsInParent().getMaxY() > getHeight()) {
            setVvalue(cluster.phaseProperty().get() == LocalViewModel.Phase.STARTING ? getVmax() : 0);
        }
        if (localCard.isFor(cluster)) {
            return;
        }
        localCard.close();
        localCard = localCard(cluster);
        cards.getChildren().set(0, localCard);
        showOthers();
    }

    private void showOthers() {
        others.show(clusters.knownProperty().get(), localCard.clusterName());
    }

    /** Whether the local cluster card currently shows this cluster. */
    boolean shows(LocalViewModel cluster) {
        return localCard.isFor(cluster);
    }

    private LocalCard localCard(LocalViewModel cluster) {
        return new LocalCard(
                cluster,
                clusters.knownProperty(),
                local,
                endpoints -> local.show(cluster, endpoints),
                new LocalCard.Others(local::create, () -> showStart(clusters.defaultCluster())),
                context.texts());
    }

    void showConnections(List<Connection> saved) {
        connections.show(saved);
        hasConnections = !saved.isEmpty();
        arrange();
    }

    /** Shows the recent addresses, most recent first. */
    void showRecent(List<String> addresses) {
        recent.getChildren().setAll(Nodes.label(context.texts().get("recent.title"), "section-title"));
        hasRecent = !addresses.isEmpty();
        Nodes.show(recent, hasRecent);
        arrange();
        for (String text : addresses) {
            Button row = Nodes.button(Icon.HISTORY, text, () -> connectTo(text), Styles.FLAT, "recent-row");
            row.setAlignment(Pos.CENTER_LEFT);
            row.setMaxWidth(Double.MAX_VALUE);
            recent.getChildren().add(row);
        }
    }

    @Override
    public void close() {
        localCard.close();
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

    /**
     * Shows example commands that use the given address of the default local cluster, which need not be running yet.
     */
    private void showFirstSteps(Endpoint address, Consumer<String> copy) {
        firstSteps.getChildren().setAll(Nodes.label(context.texts().get("steps.title"), "section-title"));
        for (ApiVersion api : List.of(ApiVersion.V3, ApiVersion.V2)) {
            firstSteps.getChildren().add(Nodes.label(context.texts().get("steps." + api.name()), "steps-api"));
            for (String line : QuickStartCommands.lines(api, address, OperatingSystem.current())) {
                firstSteps.getChildren().add(command(line, copy));
            }
        }
    }

    private HBox command(String line, Consumer<String> copy) {
        Label code = Nodes.grow(Nodes.label(line, "command-text"));
        code.setMaxWidth(Double.MAX_VALUE);
        return Nodes.row(
                "command",
                code,
                Nodes.iconButton(Icon.COPY, context.texts().get("details.curl.copy", line), () -> copy.accept(line)));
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
                Icon.SETTINGS,
                texts.get("connect.options"),
                () -> connecting.showOptions(address.getText()),
                "large-button");
        options.setId("connect-options");
        FlowPane buttons = new FlowPane(connect, options);
        buttons.getStyleClass().add("choice-buttons");
        VBox card = new VBox(Nodes.head(Icon.CONNECT, titles), field, hint, problem, Nodes.grow(new VBox()), buttons);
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
