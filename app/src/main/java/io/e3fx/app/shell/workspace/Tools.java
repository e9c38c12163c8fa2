package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.auth.AccountsTool;
import io.e3fx.app.cluster.health.MemberComparisonTool;
import io.e3fx.app.cluster.health.OverviewTool;
import io.e3fx.app.cluster.leases.LeasesTool;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.cluster.members.MemberPaletteTool;
import io.e3fx.app.cluster.timeline.TimelineChart;
import io.e3fx.app.cluster.timeline.TimelineTool;
import io.e3fx.app.cluster.usage.StorageTool;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.importexport.ImportExportTool;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tabs.DraftsTool;
import io.e3fx.app.keys.undo.ChangesTool;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.local.experiments.ExperimentsTool;
import io.e3fx.app.local.logs.LogsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.session.KeyspaceSession;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The tools of each cluster's page, in the order of their panes, sections and pages. Register a new tool here. */
public final class Tools {

    private static final List<Kind> ALL = List.of(
            Kind.needing(
                    KeyspaceSession::rawRequests,
                    RequestsTool.COMMANDS,
                    (page, of, sender) -> new RequestsTool(
                            page,
                            of.requests(),
                            of.access(),
                            of.kubernetesGuard().guard(sender))),
            Kind.ofCluster(EventsTool.COMMANDS, (page, of) -> new EventsTool(page, of.changes(), of.watched())),
            Kind.ofCluster(ChangesTool.COMMANDS, (page, of) -> new ChangesTool(page, of.changes(), of.tasks())),
            Kind.of(
                    SearchTool.COMMANDS,
                    (page, of) -> new SearchTool(
                            page, new OperationCommands(page, of.changes(), of.tasks()), of.bookmarks())),
            Kind.ofCluster(List.of(), (page, of) -> new DraftsTool(page, of.tabs())),
            Kind.ofCluster(List.of(), (page, of) -> new MemberPaletteTool(page, of.members())),
            Kind.ofCluster(List.of(), (page, of) -> new OverviewTool(page, of.members(), of.health())),
            Kind.ofCluster(TimelineTool.COMMANDS, (page, of) -> new TimelineTool(page, of.timeline())),
            Kind.ofCluster(
                    ExperimentsTool.COMMANDS,
                    (page, of) -> new ExperimentsTool(
                            page,
                            of.experiments(),
                            new ClusterTexts(page.context().texts())::message,
                            () -> TimelineChart.lanes(
                                    of.timeline(), page.context().texts()))),
            Kind.needing(
                    KeyspaceSession::memberReads,
                    MemberComparisonTool.COMMANDS,
                    (page, of, reads) -> new MemberComparisonTool(page, of.members(), reads)),
            Kind.ofCluster(MaintenanceTool.COMMANDS, (page, of) -> new MaintenanceTool(page, of.members())),
            Kind.ofCluster(LogsTool.COMMANDS, (page, of) -> new LogsTool(page, of.members())),
            Kind.of(LeasesTool.COMMANDS, (page, _) -> new LeasesTool(page)),
            Kind.needing(
                    KeyspaceSession::accounts,
                    AccountsTool.COMMANDS,
                    (page, _, accounts) -> new AccountsTool(page, accounts)),
            Kind.of(StorageTool.COMMANDS, (page, _) -> new StorageTool(page)),
            Kind.of(ImportExportTool.COMMANDS, (page, of) -> new ImportExportTool(page, of.changes(), of.tasks())));

    private Tools() {}

    /** The tools' commands for this place in the menu. */
    public static List<AppCommand> commands(AppCommand.Place place) {
        return ALL.stream()
                .flatMap(kind -> kind.commands().stream())
                .filter(command -> command.place() == place)
                .toList();
    }

    /** Creates the tools for a page. */
    static List<Tool> of(Page page, ClusterViewModel cluster) {
        return ALL.stream()
                .flatMap(kind -> kind.create().apply(page, cluster).stream())
                .toList();
    }

    private interface Factory<C> {
        Tool create(Page page, ClusterViewModel cluster, C capability);
    }

    private record Kind(List<AppCommand> commands, BiFunction<Page, ClusterViewModel, Optional<Tool>> create) {

        static Kind of(List<AppCommand> commands, BiFunction<Page, ClusterViewModel, Tool> create) {
            return new Kind(commands, create.andThen(Optional::of));
        }

        /** Declares a tool that is available for clusters but not for snapshots. */
        static Kind ofCluster(List<AppCommand> commands, BiFunction<Page, ClusterViewModel, Tool> create) {
            return new Kind(
                    commands,
                    (page, of) -> of.session().isSnapshot() ? Optional.empty() : Optional.of(create.apply(page, of)));
        }

        /** Declares a tool that is available only if the session has the given capability. */
        static <C> Kind needing(
                Function<KeyspaceSession, Optional<C>> capability, List<AppCommand> commands, Factory<C> factory) {
            return new Kind(
                    commands,
                    (page, of) -> capability.apply(of.session()).map(found -> factory.create(page, of, found)));
        }
    }
}
