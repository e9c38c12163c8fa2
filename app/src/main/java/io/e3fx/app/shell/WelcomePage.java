package io.e3fx.app.shell;

import atlantafx.base.controls.CustomTextField;
import atlantafx.base.theme.Styles;
import io.e3fx.app.connect.AddressField;
import io.e3fx.app.connect.BareHosts;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.connect.PastedAddresses;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalRow;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.ClusterRow;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The welcome page: start a local cluster, connect to a cluster, or reopen a known one. */
final class WelcomePage extends ScrollPane implements AutoCloseable {

    private final PageContext context;
    private final ConnectionCommands connecting;

    private final LocalCommands local;
    private final Consumer<String> copy;
    private final ObservableValue<Boolean> hasOneRow;
    private final BooleanProperty hasSaved = new SimpleBooleanProperty();
    private final BooleanProperty hasRecent = new SimpleBooleanProperty();
    private final VBox localColumn = new VBox();
    private final Map<LocalViewModel, LocalRow> localRows = new HashMap<>();
    private final CustomTextField address = AddressField.ofClientUrls(this::connectTo);
    private final ObjectProperty<Connection> typed = new SimpleObjectProperty<>();
    private final Banner problem = new Banner();
    private final ConnectionsView connections;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the page.
     *
     * @param openSnapshot prompts for a snapshot to open
     * @param copy copies endpoints to the clipboard
     */
    WelcomePage(
            LocalClusters clusters,
            LocalCommands local,
            ConnectionCommands connecting,
            Runnable openSnapshot,
            Consumer<String> copy,
            PageContext context) {

        this.local = local;
        this.copy = copy;
        this.context = context;
        this.connecting = connecting;
        Texts texts = context.texts();
        getStyleClass().addAll("welcome", "edge-to-edge");

        Button snapshot = Nodes.button(texts.get(AppCommand.OPEN_SNAPSHOT.textKey()), openSnapshot, Styles.FLAT);
        snapshot.setId("open-snapshot");
        connections = new ConnectionsView(connecting, snapshot, copy, texts);
        Button newCluster = Nodes.button(Icon.ADD, texts.get("welcome.new"), local::create, Styles.FLAT);
        newCluster.setAccessibleText(texts.get(AppCommand.NEW_LOCAL.textKey()));
        newCluster.setId("new-local");
        hasOneRow = clusters.listedProperty().flatMap(listed -> hasSaved.map(has -> !has && listed.size() == 1));
        subscriptions.watch(clusters.listedProperty(), this::showLocal);
        connections.hoverProperty().subscribe(_ -> holdRowsAbovePointer());
        VBox localList = new VBox(ClusterRow.heading(texts.get("localClusters.title"), newCluster), localColumn);
        ObservableValue<Boolean> hasNoLocal =
                clusters.defaultCluster().observe(cluster -> !cluster.state().exists() && cluster.isStopped());
        ObservableValue<Boolean> isEmpty = Bindings.createBooleanBinding(
                () -> hasOneRow.getValue() && hasNoLocal.getValue() && !hasRecent.get(),
                hasOneRow,
                hasNoLocal,
                hasRecent);
        PortOffer offer = new PortOffer(isEmpty, this::acceptOffer, clusters, context);
        subscriptions.add(offer::close);
        // The offer comes last, so that it moves no button when it appears.
        VBox column = Nodes.column("home-column", addressBar(), problem, localList, connections, offer);
        // Never shrink the rows, so that the page scrolls instead.
        column.setMinHeight(USE_PREF_SIZE);
        StackPane page = new StackPane(column);
        page.getStyleClass().add("home-page");
        setContent(page);
        setFitToWidth(true);
        setFitToHeight(true);
    }

    /** Lets the user type an address at once. */
    void focusAddress() {
        address.requestFocus();
    }

    /** Updates the health of the connections that have a tab. */
    void showHealth() {
        connections.showHealth();
    }

    /** Returns an action for each local cluster and saved connection. */
    List<PaletteAction> paletteActions(Runnable showHome) {
        List<PaletteAction> actions = new ArrayList<>(local.paletteActions());
        connections.openButtons().forEach((connection, open) -> {
            String details = context.texts().get("palette.connection", connections.details(connection));
            actions.add(new PaletteAction(details, connection.name(), () -> {
                // The row has the progress and Cancel.
                showHome.run();
                scrollTo(open.getParent());
                open.requestFocus();
                open.fire();
            }));
        });
        return actions;
    }

    private void scrollTo(Node row) {
        applyCss();
        layout();
        double visible = getViewportBounds().getHeight();
        double hidden = getContent().getLayoutBounds().getHeight() - visible;
        if (row.getScene() != null && hidden > 0) {
            double bottom = getContent()
                    .sceneToLocal(row.localToScene(row.getLayoutBounds()))
                    .getMaxY();
            setVvalue(Math.clamp((bottom - visible) / hidden, 0, 1));
        }
    }

    /** Adds and removes rows. The others stay, so that they lose neither the focus nor a click in progress. */
    private void showLocal(List<LocalViewModel> listed) {
        Map.copyOf(localRows).forEach((cluster, row) -> {
            if (!listed.contains(cluster)) {
                localRows.remove(cluster);
                localColumn.getChildren().remove(row);
                row.close();
            }
        });
        for (LocalViewModel cluster : listed) {
            if (!localRows.containsKey(cluster)) {
                LocalRow row = new LocalRow(cluster, hasOneRow, local, copy, context.background(), context.texts());
                // A failure makes the row taller.
                row.heightProperty().subscribe((_, _) -> {
                    if (cluster.failureProperty().get().isPresent()) {
                        context.background().mailbox().post(() -> scrollTo(row));
                    }
                });
                row.hoverProperty().subscribe(_ -> holdRowsAbovePointer());
                localRows.put(cluster, row);
                localColumn.getChildren().add(listed.indexOf(cluster), row);
            }
        }
    }

    private void holdRowsAbovePointer() {
        boolean isPointerBelow = connections.isHover();
        for (Node row : localColumn.getChildren().reversed()) {
            ((LocalRow) row).holdHeight(isPointerBelow);
            isPointerBelow |= row.isHover();
        }
    }

    void showConnections(List<Connection> saved) {
        hasSaved.set(!saved.isEmpty());
        connections.show(saved);
    }

    /** Shows the recent clusters, most recent first. */
    void showRecent(List<RecentCluster> clusters, Consumer<RecentCluster> forget) {
        hasRecent.set(!clusters.isEmpty());
        connections.showRecent(clusters, forget);
    }

    @Override
    public void close() {
        localRows.values().forEach(LocalRow::close);
        subscriptions.close();
    }

    private HBox addressBar() {
        Texts texts = context.texts();
        address.setId("address");
        address.setLeft(new IconView(Icon.LINK));
        address.setPromptText(texts.get("welcome.address"));
        address.setAccessibleText(address.getPromptText());
        address.setTooltip(new Tooltip(texts.get("welcome.address.tip", PortOffer.ADDRESS)));
        address.setOnAction(_ -> connect());
        Button options = Nodes.button(
                texts.get("connect.options"), () -> connecting.showOptions(address.getText()), Styles.FLAT);
        options.setId("connect-options");
        ObservableValue<Boolean> isOpening =
                typed.flatMap(connecting::isOpening).orElse(false);
        Button connect = Nodes.button("", this::connect);
        connect.setId("connect");
        connect.textProperty().bind(isOpening.map(is -> texts.get(is ? "connect.inProgress" : "connect.action")));
        Button cancel = Nodes.button(
                texts.get("cancel"),
                () -> {
                    address.requestFocus();
                    connecting.cancel(typed.get());
                },
                Styles.FLAT);
        cancel.setId("cancel-connect");
        // Cancel takes the place of the options, so that it never appears where Connect was clicked.
        cancel.visibleProperty().bind(isOpening);
        options.visibleProperty().bind(cancel.visibleProperty().not());
        return Nodes.row(
                "home-address-bar", Nodes.grow(address), connect, Nodes.unshrinkable(new StackPane(options, cancel)));
    }

    private void acceptOffer() {
        address.setText(PortOffer.ADDRESS);
        connect();
    }

    private void connect() {
        connectTo(address.getText().isBlank() ? PortOffer.ADDRESS : address.getText());
    }

    private void connectTo(String text) {
        if (PastedScript.isCommand(text)) {
            address.clear();
            problem.hide();
            if (AddressField.hasOnlyPuts(text)) {
                problem.display(
                        Banner.Tone.INFO,
                        context.texts().get("welcome.puts"),
                        context.texts().get("welcome.puts.where"));
            } else {
                connecting.showOptions(text);
            }
            return;
        }
        String understood = PastedAddresses.read(text);
        try {
            var _ = ConnectForm.of(understood, '/').access();
        } catch (ConnectForm.InvalidFieldException invalid) {
            problem.display(
                    Banner.Tone.DANGER, context.texts().get("connect.wrong"), invalid.describe(context.texts()));
            return;
        }
        problem.hide();
        String completed = BareHosts.withPort(understood, "");
        if (!completed.equals(text)) {
            address.setText(completed);
            address.end();
        }
        Connection connection = connecting.newConnection(completed);
        // A corrected address replaces the attempt that is in progress.
        Optional.ofNullable(typed.get())
                .filter(last -> !last.equals(connection))
                .ifPresent(connecting::cancel);
        typed.set(connection);
        connecting.open(connection);
    }
}
