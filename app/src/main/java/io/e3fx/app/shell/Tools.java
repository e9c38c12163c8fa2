package io.e3fx.app.shell;

import io.e3fx.app.accounts.AccountsTool;
import io.e3fx.app.changes.ChangesTool;
import io.e3fx.app.events.EventsTool;
import io.e3fx.app.exchange.ExchangeTool;
import io.e3fx.app.leases.LeasesTool;
import io.e3fx.app.local.LogsTool;
import io.e3fx.app.members.MaintenanceTool;
import io.e3fx.app.operations.OperationCommands;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.requests.RequestsTool;
import io.e3fx.app.search.SearchTool;
import io.e3fx.app.tabs.DraftsTool;
import java.util.List;
import java.util.function.BiFunction;

/** The tools of each cluster's page, in the order of their panes. A new one is one line here. */
final class Tools {

    private static final List<Kind> ALL = List.of(
            new Kind(RequestsTool.COMMANDS, (page, of) -> new RequestsTool(page, of.requests(), of.access())),
            new Kind(EventsTool.COMMANDS, (page, of) -> new EventsTool(page, of.changes(), of.watched())),
            new Kind(ChangesTool.COMMANDS, (page, of) -> new ChangesTool(page, of.changes(), of.tasks())),
            new Kind(
                    SearchTool.COMMANDS,
                    (page, of) -> new SearchTool(
                            page, new OperationCommands(page, of.changes(), of.tasks()), of.bookmarks())),
            new Kind(List.of(), (page, of) -> new DraftsTool(page, of.tabs())),
            new Kind(MaintenanceTool.COMMANDS, (page, of) -> new MaintenanceTool(page, of.members())),
            new Kind(LogsTool.COMMANDS, (page, of) -> new LogsTool(page, of.members(), of.logs())),
            new Kind(LeasesTool.COMMANDS, (page, of) -> new LeasesTool(page, of.leases())),
            new Kind(AccountsTool.COMMANDS, (page, _) -> new AccountsTool(page)),
            new Kind(ExchangeTool.COMMANDS, (page, of) -> new ExchangeTool(page, of.changes(), of.tasks())));

    private Tools() {}

    /** What the menu has of them at this place. */
    static List<AppCommand> commands(AppCommand.Place place) {
        return ALL.stream()
                .flatMap(kind -> kind.commands().stream())
                .filter(command -> command.place() == place)
                .toList();
    }

    /** Makes them for a page. */
    static List<Tool> of(Page page, ClusterViewModel cluster) {
        return ALL.stream().map(kind -> kind.create().apply(page, cluster)).toList();
    }

    private record Kind(List<AppCommand> commands, BiFunction<Page, ClusterViewModel, Tool> create) {}
}
