package io.e3fx.app.cluster.leases;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import java.util.Optional;
import javafx.beans.property.StringProperty;

/** The Leases page. Confined to the FX thread. */
public record LeasesTool(Page page) implements Tool {

    private static final String ID = "leases";

    public static final AppCommand OPEN =
            new AppCommand(ID, Icon.CLOCK, "Shortcut+3", AppCommand.Place.RAIL, Needs.NO_DIALOG);

    public static <M> Feature<M> feature() {
        return Feature.of((page, _) -> new LeasesTool(page), OPEN);
    }

    /** Adds the Leases page, or a placeholder if the API does not support leases. */
    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.session()
                .leases()
                .ifPresentOrElse(
                        leases -> add(leases, commands, panes),
                        () -> panes.addPage(
                                ID,
                                page.text("leases.title"),
                                Icon.CLOCK,
                                () -> page.v3Only(ID, Icon.CLOCK, commands)));
        commands.on(OPEN, () -> panes.open(ID));
    }

    private void add(ClusterLeases leases, CommandTable commands, ToolPanes panes) {
        ConnectionSettings access = page.session().access();
        LeasesViewModel model = new LeasesViewModel(
                leases, page.context().background(), key -> access.path(key).toString(), this::keepAliveStopped);
        Lazy<LeasesView> view = new Lazy<>(() -> new LeasesView(page, model, key -> {
            commands.run(AppCommand.FOCUS_TREE);
            page.cluster().keys().reveal(key);
        }));
        StringProperty badge = panes.addPage(ID, page.text("leases.title"), Icon.CLOCK, view::get);
        badge.bind(model.keptAliveProperty().map(ids -> ids.isEmpty() ? "" : Texts.number(ids.size())));
        panes.onLink(Link.Lease.class, lease -> {
            panes.open(ID);
            view.get().select(lease.id());
        });
        model.list().follow(page.cluster());
        page.scope().add(model::close);
    }

    private void keepAliveStopped(long id, Optional<EtcdException> reason) {
        String why = reason.map(page::describe).orElseGet(() -> page.text("leases.ended.gone"));
        page.host().warn(page.text("leases.ended", Lease.hexId(id), why));
    }
}
