package io.e3fx.app.cluster.maintenance;

import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The maintenance section of the Cluster page, and its confirmations. Confined to the FX thread. */
public final class MaintenanceTool implements Tool {

    private static final String ID = "maintenance";

    /** Opens the pane. */
    public static final AppCommand OPEN = new AppCommand(ID, Icon.SETTINGS, AppCommand.Place.CLUSTER);

    /** Compacts, defragments and disarms NOSPACE, after a confirmation. */
    public static final AppCommand RECLAIM = new AppCommand("reclaimSpace", Icon.REFRESH, AppCommand.Place.CLUSTER);

    private final Page page;
    private final MembersViewModel members;

    public static <M> Feature<M> feature(Function<M, MembersViewModel> members) {
        return Feature.live((page, of) -> new MaintenanceTool(page, members.apply(of)), OPEN, RECLAIM);
    }

    private MaintenanceTool(Page page, MembersViewModel members) {
        this.page = page;
        this.members = members;
    }

    /** Adds the Maintenance section. If the API does not support it, the menu commands show a warning instead. */
    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.cluster()
                .session()
                .maintenance()
                .ifPresentOrElse(
                        maintenance -> {
                            MaintenanceView view = view(maintenance, commands);
                            page.scope().add(view::close);
                            panes.addClusterSection(ID, page.text("maintenance.title"), view);
                            commands.on(OPEN, () -> panes.open(ID));
                        },
                        () -> List.of(OPEN, RECLAIM)
                                .forEach(command ->
                                        commands.on(command, () -> page.host().warn(page.text("maintenance.v2")))));
    }

    private MaintenanceView view(ClusterMaintenance maintenance, CommandTable commands) {
        PageContext context = page.context();
        MaintenanceViewModel model = new MaintenanceViewModel(
                maintenance,
                members.clusterProperty()::get,
                context.background(),
                context.texts(),
                context.failureMessages());
        commands.on(RECLAIM, () -> {
            if (page.safeguard().mayMaintain()) {
                commands.run(OPEN);
                model.refresh(() -> confirmIfPossible(model, Action.RECLAIM));
            }
        });
        // RECLAIM is omitted here, because the command palette already lists it as a menu command.
        commands.offer(() -> Stream.of(Action.values())
                .filter(action -> action != Action.RECLAIM)
                .filter(action ->
                        action.isRead() || !page.safeguard().readOnlyProperty().get())
                .map(action -> new PaletteAction(
                        page.text("maintenance.title"), page.text("maintenance." + action + ".title"), () -> {
                            commands.run(OPEN);
                            model.refresh(() -> confirmIfPossible(model, action));
                        }))
                .toList());
        return new MaintenanceView(
                model, page.safeguard().readOnlyProperty(), action -> confirm(model, action), context.texts());
    }

    private void confirmIfPossible(MaintenanceViewModel model, Action action) {
        if (model.isPossible(action)) {
            confirm(model, action);
        } else {
            page.host().warn(page.text("palette.notPossible", page.text("maintenance." + action + ".title")));
        }
    }

    private void confirm(MaintenanceViewModel model, Action action) {
        String what = page.text("maintenance." + action + ".title");
        new MaintenanceDialog(page.host().window(), action, model, page.context(), work -> {
                    if (action.isRead()) {
                        work.run();
                    } else {
                        page.safeguard().confirmIfProduction(what, work);
                    }
                })
                .show();
    }
}
