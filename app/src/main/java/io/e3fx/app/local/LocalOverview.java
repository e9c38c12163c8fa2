package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.SharedAccess;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The lines that a local cluster adds to the overview: the button that heals several members, the removed members, and where it is shared. */
public final class LocalOverview extends VBox {

    /** The computer may join another network. */
    private static final Duration ADDRESS_INTERVAL = Duration.ofSeconds(30);

    private final Page page;
    private final LocalViewModel cluster;
    private final Latest reading;
    private final Label address = Nodes.paragraph("");
    private final Node sharing;

    /** Returns empty for a cluster that is not local. */
    public static Optional<Node> of(Page page, MembersViewModel members, CommandTable commands) {
        return members.actions() instanceof LocalMembers local
                ? Optional.of(new LocalOverview(page, local.cluster(), members, commands))
                : Optional.empty();
    }

    private LocalOverview(Page page, LocalViewModel cluster, MembersViewModel members, CommandTable commands) {
        this.page = page;
        this.cluster = cluster;
        reading = new Latest(page.context().background());
        SettingsDialogs settings = new SettingsDialogs(
                cluster,
                page.host(),
                page.gate(),
                page.context().background(),
                page.context().texts());
        address.setGraphic(Icon.CONNECT.view());
        sharing = Nodes.row(
                "overview-line",
                address,
                button("overview-address", "share.address", settings::share),
                button("overview-unshare", "share.stop", settings::stopSharing));
        Node healing = Nodes.row("overview-line", button("heal-all", "menu.healAll", () -> {
            // The button is about to disappear, and the focus must not land on one that stops a member.
            requestFocus();
            commands.run(AppCommand.HEAL_ALL);
        }));
        VBox removed = new VBox();
        getChildren().addAll(healing, removed, sharing);
        page.scope()
                .watch(
                        cluster.stateProperty().map(LocalState::removedMembers),
                        names -> removed.getChildren()
                                .setAll(names.stream()
                                        .map(name -> removedLine(name, members))
                                        .toList()));
        ObservableValue<Boolean> canHeal = commands.enabledProperty(AppCommand.HEAL_ALL);
        // A single member has its own button.
        page.scope()
                .onChange(
                        () -> Nodes.show(healing, canHeal.getValue() && countImpaired(members) > 1),
                        canHeal,
                        members.faultsProperty(),
                        cluster.stateProperty(),
                        cluster.pendingProperty());

        Ticker ticker = new Ticker(page.context().clock(), ADDRESS_INTERVAL, this::showSharing);
        ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
        page.scope().add(ticker::stop);
        page.scope().add(reading::cancel);
        page.scope()
                .onChange(
                        () -> {
                            ticker.setPlaying(isOnScreen.getValue() && cluster.isShared());
                            showSharing();
                        },
                        isOnScreen,
                        cluster.stateProperty(),
                        cluster.pendingProperty());
    }

    private Node removedLine(String member, MembersViewModel members) {
        Label text = Nodes.paragraph(page.text("local.removed", member));
        text.setGraphic(Icon.INFO.view());
        Button delete = button(
                "delete-data-" + member,
                "local.removed.delete",
                () -> page.form(Icon.DELETE, "deleteMemberData", member)
                        .destructive()
                        .writing(page.gate(), Impact.NO_KEY)
                        .confirm(() -> {
                            // The button is about to disappear.
                            requestFocus();
                            members.actions().execute(new ClusterCommand.Remove(member));
                        }));
        // Only the owner of a running cluster changes its files.
        return Nodes.row(
                "overview-line",
                text,
                Nodes.shownWhen(delete, cluster.stateProperty().map(LocalState::isRunning)));
    }

    private long countImpaired(MembersViewModel members) {
        if (cluster.pendingProperty().get() != LocalViewModel.Pending.NONE) {
            return 0;
        }
        Stream<String> halted = cluster.state().members().stream()
                .filter(observed -> !(observed.state() instanceof ProcessState.Up))
                .map(observed -> observed.member().name());
        return Stream.concat(halted, members.faultsProperty().get().stream().map(InjectedFault::member))
                .distinct()
                .count();
    }

    private Button button(String id, String textKey, Runnable run) {
        Button button = Nodes.button(page.text(textKey), run, Styles.SMALL);
        button.setId(id);
        return Nodes.unshrinkable(button);
    }

    private void showSharing() {
        Nodes.show(sharing, cluster.isSetToShare());
        if (!cluster.isShared()) {
            reading.cancel();
            address.setText(page.text("share.stopped"));
            return;
        }
        ClusterStatus status = cluster.state().status().orElseThrow();
        reading.run(
                () -> describe(
                        new KnownCluster(cluster.folder()).addresses(status).own()),
                address::setText);
    }

    private String describe(ClusterLayout layout) {
        Texts texts = page.context().texts();
        String where;
        try {
            List<SharedAccess.Network> networks = SharedAccess.networks(layout);
            where = networks.isEmpty()
                    ? texts.get("share.atNoAddress")
                    : texts.get("share.at", networks.getFirst().firstEndpoint());
        } catch (IOException _) {
            where = texts.get("local.fact.shared");
        }
        return texts.join(where, layout.settings().security().isOpen() ? texts.get("local.fact.insecure") : "");
    }
}
