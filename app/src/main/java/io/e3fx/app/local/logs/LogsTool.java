package io.e3fx.app.local.logs;

import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.icons.Icon;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The logs section of a local cluster's Cluster page. Confined to the FX thread. */
public final class LogsTool implements Tool {

    private static final String ID = "logs";

    /** Opens the pane. */
    public static final AppCommand OPEN = new AppCommand(ID, Icon.TERMINAL, AppCommand.Place.CLUSTER);

    public static final List<AppCommand> COMMANDS = List.of(OPEN);

    private final Page page;
    private final MembersViewModel members;
    private final Optional<LogsViewModel> model;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the tool.
     *
     * @param logs empty unless the cluster is local
     */
    public LogsTool(Page page, MembersViewModel members, Optional<LogsViewModel> logs) {
        this.page = page;
        this.members = members;
        this.model = logs;
    }

    /** Adds the Logs section. For a remote cluster, the menu command shows a warning instead. */
    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        model.ifPresentOrElse(
                logs -> {
                    LogsView view = new LogsView(logs, members, actions(logs), page.context());
                    subscriptions.add(view::close);
                    subscriptions.add(logs::close);
                    panes.addClusterSection(ID, page.text("logs.title"), view);
                    commands.on(OPEN, () -> panes.open(ID));
                },
                () -> commands.on(OPEN, () -> page.host().warn(page.text("logs.elsewhere"))));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private LogsView.Actions actions(LogsViewModel logs) {
        return new LogsView.Actions() {
            @Override
            public void copy(String lines) {
                page.host().copy(lines, page.text("logs.copied"));
            }

            @Override
            public void openFolder() {
                try {
                    FileManager.open(logs.folder());
                } catch (IOException _) {
                    page.host().warn(page.text("logs.noFileManager", logs.folder()));
                }
            }
        };
    }
}
