package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.shell.settings.ClusterSighting;
import io.e3fx.app.shell.settings.ProductionMarks;
import io.e3fx.app.shell.settings.ProductionMarks.Standing;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Controls;
import io.e3fx.client.members.ObservedCluster;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.util.Subscription;

/**
 * Applies the decision of {@link ProductionMarks} to one page, and offers the mark if the user must decide. Confined to
 * the FX thread.
 */
final class ProductionMark {

    private final Page page;
    private final SettingsStore settingsStore;
    private final ObservableValue<ObservedCluster> members;
    private final Controls ui;
    private final Banner offer = new Banner();
    private final Node accept;
    private final Node decline;
    private ClusterSighting cluster;

    ProductionMark(Page page, ObservableValue<ObservedCluster> members, SettingsStore settingsStore) {
        this.page = page;
        this.members = members;
        this.settingsStore = settingsStore;
        ui = page.controls("production");
        accept = ui.button("accept", this::mark, Styles.SMALL, Styles.ACCENT);
        decline = ui.button("decline", this::unmark, Styles.SMALL);
        cluster = sighting();
    }

    Banner offer() {
        return offer;
    }

    /** Keeps the page up to date with the members and the settings, until unsubscribed. */
    Subscription follow() {
        show();
        return members.subscribe((_, _) -> membersChanged())
                .and(settingsStore.productionProperty().subscribe((_, _) -> show()))
                .and(settingsStore.onConnectionsChanged(this::connectionsChanged));
    }

    void toggle() {
        if (page.safeguard().markedProperty().get()) {
            unmark();
        } else {
            mark();
        }
    }

    private void membersChanged() {
        ClusterSighting now = sighting();
        boolean isChanged = !now.equals(cluster);
        cluster = now;
        settingsStore.remember(marks().withMembersOf(cluster));
        if (isChanged) {
            show();
        }
    }

    private void connectionsChanged() {
        cluster = sighting();
        show();
    }

    private void mark() {
        settingsStore.remember(marks().with(cluster));
    }

    private void unmark() {
        marks().savedName(cluster, settingsStore.connectionsProperty().get())
                .ifPresent(name -> page.host().warn(ui.text("stillSaved", name)));
        settingsStore.remember(
                marks().without(cluster, settingsStore.connectionsProperty().get()));
    }

    private void show() {
        Standing standing = page.session().isSnapshot()
                ? new Standing.Unmarked()
                : marks().standing(cluster, settingsStore.connectionsProperty().get());
        Optional<String> doubt = switch (standing) {
            case Standing.Marked _, Standing.Unmarked _ -> Optional.empty();
            case Standing.Unknown _ -> Optional.of(ui.text("unknown"));
            case Standing.Possible(String production) -> Optional.of(ui.text("possible", production));
        };
        page.safeguard().setProduction(standing instanceof Standing.Marked, doubt);
        if (standing instanceof Standing.Possible(String production)) {
            offer.display(
                    Banner.Tone.WARNING,
                    ui.text("offer.title"),
                    ui.text("offer.sentence", production),
                    accept,
                    decline);
        } else {
            offer.hide();
        }
    }

    private ClusterSighting sighting() {
        String name = page.host().ownership(page.cluster()).own().name();
        return settingsStore.sighting(name, page.session(), members.getValue());
    }

    private ProductionMarks marks() {
        return settingsStore.productionProperty().getValue();
    }
}
