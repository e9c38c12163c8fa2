package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.FirstKeyExample;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Role;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The main pane of a keyspace without keys. It offers the ways to a first key, and points to the other keyspace if that
 * has keys. A running local cluster also shows its endpoints and a shell command.
 */
final class EmptyKeyspace extends VBox {

    /** The space above the column. Centring would move the buttons whenever the example changes its height. */
    private static final double TOP_SHARE = 0.2;

    private final Page page;
    private final ClusterViewModel cluster;
    private final Texts texts;
    private final ApiVersion api;
    private final Optional<LocalViewModel> local;
    private final Label title = Nodes.paragraph("", "first-title");
    private final Label sentence = Nodes.paragraph("", "remark");
    private final Label addresses = Nodes.paragraph("", "first-addresses");
    private final HBox endpoints;
    private final HBox head;
    private final Button newKey;
    private final Button showOther;
    private final Button terminal;
    private final Optional<FirstKeyExample> example;

    EmptyKeyspace(Page page, ClusterViewModel cluster, CommandTable commands) {
        this.page = page;
        this.cluster = cluster;
        texts = page.context().texts();
        api = cluster.session().access().api();
        local = cluster.local();
        getStyleClass().add("first-screen");

        Button copy = Nodes.iconButton(
                Icon.COPY, texts.get("welcome.copy"), () -> commands.run(AppCommand.COPY_ENDPOINTS), Styles.SMALL);
        copy.setId("first-endpoints");
        endpoints = Nodes.row("first-endpoints", addresses, Nodes.unshrinkable(copy));
        head = Nodes.head(
                local.isPresent() ? Icon.CLUSTER : Icon.KEY, Nodes.column("first-titles", title, sentence, endpoints));

        showOther =
                KeyspaceSwitch.offer(page, "show-other-api", () -> commands.run(AppCommand.OTHER_API), Styles.ACCENT);
        newKey = button(Icon.ADD_KEY, AppCommand.NEW_KEY, commands);
        newKey.setId("first-key");
        Button samples = Nodes.shownWhen(
                button(Icon.BOOK, AppCommand.LOAD_SAMPLES, commands),
                commands.offeredProperty(AppCommand.LOAD_SAMPLES));
        terminal = button(Icon.TERMINAL, AppCommand.TERMINAL, commands);
        FlowPane buttons = Nodes.flow(showOther, newKey, samples, terminal);
        Nodes.show(buttons, !cluster.session().isSnapshot());

        VBox column = Nodes.column("first-column", head, buttons);
        example = local.filter(_ -> seesAllKeys()).map(_ -> new FirstKeyExample(page));
        example.ifPresent(column.getChildren()::add);
        Region above = new Region();
        above.prefHeightProperty().bind(heightProperty().multiply(TOP_SHARE));
        column.setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(above, column);

        page.scope()
                .onChange(
                        this::update,
                        sceneProperty(),
                        page.counts(),
                        newKey.disableProperty(),
                        cluster.statusProperty(),
                        page.availability().denied(Need.MAINTAIN),
                        page.safeguard().markedProperty());
        local.ifPresent(model -> page.scope().onChange(this::update, model.stateProperty()));
    }

    /** Focuses the accented button. Returns false if that cannot be used. */
    boolean focus() {
        mainButton().requestFocus();
        return !mainButton().isDisabled() && !cluster.session().isSnapshot();
    }

    private Button mainButton() {
        return showOther.isVisible() ? showOther : newKey;
    }

    /** Lists the endpoints. One that differs from the first only in its port is shortened to that port. */
    private static String abbreviate(List<Endpoint> all) {
        List<String> parts = new ArrayList<>();
        for (Endpoint endpoint : all) {
            boolean repeatsHost =
                    !parts.isEmpty() && endpoint.host().equals(all.getFirst().host());
            parts.add(repeatsHost ? ":" + endpoint.port() : endpoint.toString());
        }
        return String.join(", ", parts);
    }

    private void update() {
        if (getScene() == null) {
            return;
        }
        Optional<KeyCount> other = KeyspaceSwitch.otherKeys(page);
        boolean isReachable = cluster.statusProperty().get().state() != ConnectionStatus.State.STALE;
        boolean isRunning =
                isReachable && local.filter(model -> model.state().isRunning()).isPresent();
        if (other.isPresent()) {
            title.setText(KeyspaceSwitch.message(other.get(), api.other(), texts));
            sentence.setText(texts.get("empty.other", api));
        } else {
            title.setText(texts.get(isRunning ? "empty.running" : "empty.title"));
            sentence.setText(texts.get(api == ApiVersion.V2 ? "directory.empty.sentence" : "empty.sentence"));
        }
        boolean statesFact =
                other.isPresent() || api == ApiVersion.V2 || cluster.session().isSnapshot();
        boolean suggestsKey = isReachable && !isRunning && !newKey.isDisable();
        Nodes.show(sentence, statesFact || suggestsKey);
        Nodes.toggleStyleClass(head, "running", isRunning && other.isEmpty());
        addresses.setText(abbreviate(localEndpoints()));
        Nodes.show(endpoints, isRunning);
        boolean hadFocus = mainButton().equals(getScene().getFocusOwner());
        Nodes.show(showOther, other.isPresent());
        if (hadFocus && !mainButton().equals(getScene().getFocusOwner())) {
            mainButton().requestFocus();
        }
        Nodes.toggleStyleClass(newKey, Styles.ACCENT, other.isEmpty());

        boolean isGuarded = EndpointCommands.isGuarded(page);
        Nodes.show(terminal, example.isEmpty() && !isGuarded);
        example.ifPresent(view -> view.update(isRunning && !isGuarded));
    }

    /** Whether the example's key can be written by this user, and would appear in this tab. */
    private boolean seesAllKeys() {
        String user =
                cluster.session().access().credentials().map(Credentials::user).orElse(Role.ROOT);
        return user.equals(Role.ROOT) && cluster.keys().top().isRoot();
    }

    private List<Endpoint> localEndpoints() {
        return local.map(model -> model.state().connectionEndpoints()).orElse(List.of());
    }

    private Button button(Icon icon, AppCommand command, CommandTable commands) {
        return commands.button(command, icon, texts.get(command.textKey()));
    }
}
