package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.activity.ActivityTool;
import io.e3fx.app.cluster.auth.AccountsTool;
import io.e3fx.app.cluster.clients.ClientsTool;
import io.e3fx.app.cluster.health.MemberComparisonTool;
import io.e3fx.app.cluster.health.OverviewTool;
import io.e3fx.app.cluster.leases.LeasesTool;
import io.e3fx.app.cluster.members.MemberPaletteTool;
import io.e3fx.app.cluster.timeline.TimelineTool;
import io.e3fx.app.cluster.usage.StorageTool;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.importexport.ImportExportTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.local.FaultsTool;
import io.e3fx.app.local.LocalOverview;
import io.e3fx.app.local.experiments.ExperimentsTool;
import io.e3fx.app.local.logs.LogsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CopyCommands.CopyAs;
import io.e3fx.app.page.CopyCommands.Menus;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import java.util.List;
import java.util.Optional;

/**
 * The tools that each cluster's page offers. Their panes, sections and pages appear in the order of this list. Register
 * a new tool here.
 */
public final class Tools {

    private static final List<Feature<ClusterViewModel>> ALL = List.of(
            ChangesTool.feature(
                    ClusterViewModel::changes,
                    ClusterViewModel::tasks,
                    ClusterViewModel::editor,
                    of -> of.tabs()::open),
            EventsTool.feature(ClusterViewModel::changes, ClusterViewModel::watched),
            RequestsTool.feature(
                    ClusterViewModel::access,
                    of -> of.members().clusterProperty().get()),
            new Feature<>(CopyAs.commands(Menus.values()), (_, _) -> Optional.empty()),
            new Feature<>(SearchTool.COMMANDS, (_, _) -> Optional.empty()),
            MemberPaletteTool.feature(ClusterViewModel::members),
            OverviewTool.feature(
                    ClusterViewModel::members, ClusterViewModel::health, ClusterViewModel::timeline, LocalOverview::of),
            TimelineTool.feature(ClusterViewModel::timeline),
            ClientsTool.feature(ClusterViewModel::members),
            ExperimentsTool.feature(ClusterViewModel::experiments, ClusterViewModel::timeline),
            FaultsTool.feature(ClusterViewModel::members),
            MemberComparisonTool.feature(ClusterViewModel::members),
            LogsTool.feature(ClusterViewModel::members),
            LeasesTool.feature(),
            AccountsTool.feature(),
            StorageTool.feature(of -> of.members().clusterProperty()),
            ActivityTool.feature(),
            ImportExportTool.feature(
                    ClusterViewModel::changes,
                    ClusterViewModel::tasks,
                    ClusterViewModel::keys,
                    of -> of.members().clusterProperty().get()));

    private Tools() {}

    /** Returns the commands that the tools add to the given part of the menu. */
    public static List<AppCommand> commands(AppCommand.Place place) {
        return ALL.stream()
                .flatMap(feature -> feature.commands().stream())
                .filter(command -> command.place() == place)
                .toList();
    }

    /** Creates the tools for a page. */
    static List<Tool> of(Page page, ClusterViewModel cluster) {
        return ALL.stream()
                .flatMap(feature -> feature.tool().apply(page, cluster).stream())
                .toList();
    }
}
