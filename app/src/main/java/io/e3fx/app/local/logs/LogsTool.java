package io.e3fx.app.local.logs;

import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.local.LocalMembers;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Function;

/** The logs section of a local cluster's Cluster page. Confined to the FX thread. */
public final class LogsTool implements Tool {

    private static final String ID = "logs";

    public static final AppCommand OPEN = new AppCommand(ID, Icon.TERMINAL, AppCommand.Place.CLUSTER, Needs.NO_DIALOG);

    private final Page page;
    private final MembersViewModel members;

    public static <M> Feature<M> feature(Function<M, MembersViewModel> members) {
        return Feature.live((page, of) -> new LogsTool(page, members.apply(of)), OPEN);
    }

    private LogsTool(Page page, MembersViewModel members) {
        this.page = page;
        this.members = members;
    }

    /** Adds the Logs section if the cluster is local. */
    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        if (members.actions() instanceof LocalMembers local) {
            LogsViewModel logs = new LogsViewModel(local, page.context().background());
            page.scope().add(logs::close);
            panes.addClusterSection(ID, page.text("logs.title"), () -> new LogsView(page, logs, members));
            panes.onLink(Link.MemberLog.class, log -> {
                panes.open(ID);
                logs.select(Optional.of(log.member()));
            });
            commands.on(OPEN, () -> panes.open(ID));
        }
    }
}
