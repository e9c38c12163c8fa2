package io.e3fx.app.cluster.health;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.cluster.maintenance.MaintenanceView;
import io.e3fx.app.cluster.members.MembersView;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.cluster.members.MembershipActions;
import io.e3fx.app.cluster.timeline.RecentRolesView;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.KnownCause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;

/**
 * Provides the overview on the Cluster page. Also shows critical health findings as banners at the top of all other
 * pages. Confined to the FX thread.
 */
public final class OverviewTool implements Tool {

    /** Creates what only some clusters show below their members. */
    @FunctionalInterface
    public interface Extra {
        Optional<Node> create(Page page, MembersViewModel members, CommandTable commands);
    }

    private static final String ID = "overview";

    /** The checks that other connection settings can make possible. */
    private static final Set<Finding.Check> SETTINGS_CHECKS = Set.of(
            Finding.Check.ADDRESSES,
            Finding.Check.PROXIED,
            Finding.Check.PROXIED_HASHES,
            Finding.Check.GRPC_PROXY,
            Finding.Check.METRICS);

    private final Page page;
    private final MembersViewModel members;
    private final HealthViewModel health;
    private final TimelineViewModel timeline;
    private final Extra extra;

    public static <M> Feature<M> feature(
            Function<M, MembersViewModel> members,
            Function<M, HealthViewModel> health,
            Function<M, TimelineViewModel> timeline,
            Extra extra) {
        return Feature.live(
                (page, of) -> new OverviewTool(page, members.apply(of), health.apply(of), timeline.apply(of), extra),
                MaintenanceTool.RECLAIM);
    }

    private OverviewTool(
            Page page, MembersViewModel members, HealthViewModel health, TimelineViewModel timeline, Extra extra) {
        this.page = page;
        this.members = members;
        this.health = health;
        this.timeline = timeline;
        this.extra = extra;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        MembershipActions membership = new MembershipActions(page, members, commands);
        Optional<MaintenanceTool> maintenanceTool = page.session()
                .maintenance()
                .map(operations -> new MaintenanceTool(
                        page,
                        members,
                        operations,
                        commands,
                        panes::isOverviewLent,
                        () -> panes.open(ID),
                        health::compared));
        Node overview = panes.addOverview(
                ID, page.text("page.overview"), () -> view(commands, panes, membership, maintenanceTool));
        page.scope().watch(panes.overviewShown(), members.tableShownProperty()::set);

        FindingBanners banners = new FindingBanners(finding -> {
            Node show = button(Icon.CLUSTER, "health.show", "show-health", () -> panes.open(ID));
            return Stream.concat(remedies(finding, commands, maintenanceTool).stream(), Stream.of(show))
                    .toList();
        });
        // While the overview is visible, show no health banners, because the overview lists the same findings.
        Runnable update = () -> panes.banners()
                .set(
                        Banners.Source.HEALTH,
                        banners.banners(
                                overview.getScene() == null
                                        ? health.bannersProperty().get()
                                        : List.of()));
        page.scope().onChange(update, health.bannersProperty(), overview.sceneProperty());
    }

    private Node view(
            CommandTable commands,
            ToolPanes panes,
            MembershipActions membership,
            Optional<MaintenanceTool> maintenanceTool) {
        Optional<MaintenanceView> maintenance = maintenanceTool.map(MaintenanceTool::view);
        MembersView table = new MembersView(
                page,
                members,
                membership,
                member -> maintenanceTool.map(tool -> tool.items(member)).orElse(List.of()),
                member -> panes.follow(new Link.MemberLog(member)));

        extra.create(page, members, commands).ifPresent(table::addBelowTable);

        FindingsView findings = new FindingsView(text -> {
            if (text.finding() instanceof Finding.Impaired(String member, KnownCause cause)) {
                return table.remedies(member, cause);
            }
            if (!membersToReconfigure(text.finding()).isEmpty()) {
                return List.of(membership.menu(() -> health.findingsProperty().get().stream()
                        .filter(now -> now.cause().equals(text.cause()))
                        .flatMap(now -> membersToReconfigure(now.finding()).stream())
                        .toList()));
            }
            return remedies(text, commands, maintenanceTool);
        });
        return new OverviewView(
                health,
                members,
                findings,
                table,
                maintenance,
                new RecentRolesView(timeline, panes, page.context().texts()),
                page);
    }

    /**
     * Returns the members that the finding is about, if a membership change could fix the problem. Otherwise returns an
     * empty list.
     */
    private static List<String> membersToReconfigure(Finding finding) {
        return switch (finding) {
            case Finding.Down down -> down.members();
            case Finding.Waiting waiting -> waiting.members();
            case Finding.Unresponsive unresponsive -> unresponsive.members();
            case Finding.Isolated isolated -> isolated.members();
            case Finding.Unstarted unstarted -> unstarted.members();
            case Finding.Diverged diverged -> List.copyOf(diverged.revisions().keySet());
            case Finding.Learners learners -> learners.members();
            case Finding.AlarmActive alarm when alarm.kind() == Alarm.Kind.CORRUPT -> alarm.members();
            default -> List.of();
        };
    }

    private List<Node> remedies(FindingText text, CommandTable commands, Optional<MaintenanceTool> maintenance) {
        if (text.finding() instanceof Finding.DifferentClusters) {
            return List.of(button(Icon.CONNECT, "chooseCluster", "choose-cluster", () -> ClusterChoice.ask(page)));
        }
        if (isAboutSettings(text.finding()) && !members.actions().isLocal()) {
            boolean lacksAddresses = text.finding() instanceof Finding.Unreachable unreachable
                    && unreachable.route() != MemberRoute.Kind.ENTERED;
            String label = lacksAddresses ? "health.addAddresses" : "editConnection";
            return List.of(button(
                    Icon.CONNECT, label, "edit-connection", () -> page.host().editConnection(page.cluster())));
        }
        if (HealthViewModel.isNoSpace(text.finding()) && maintenance.isPresent()) {
            ObservableValue<Boolean> hasSpace = health.belowQuotaProperty();
            return List.of(Nodes.shownWhen(maintenance.get().disarmNoSpaceButton(), hasSpace), reclaim(commands));
        }
        return text.offersReclaim() ? List.of(reclaim(commands)) : List.of();
    }

    private static boolean isAboutSettings(Finding finding) {
        if (finding instanceof Finding.Unchecked unchecked) {
            return SETTINGS_CHECKS.contains(unchecked.check());
        }
        return finding instanceof Finding.Unreachable
                || finding instanceof Finding.EnteredAddressesSilent
                || finding instanceof Finding.HandshakeFails;
    }

    private Node reclaim(CommandTable commands) {
        Button reclaim = button(
                Icon.REFRESH, "maintenance.RECLAIM", "reclaim-space", () -> commands.run(MaintenanceTool.RECLAIM));
        reclaim.setTooltip(new Tooltip(
                Shortcuts.of(MaintenanceTool.RECLAIM.shortcut().orElseThrow()).getDisplayText()));
        return commands.bind(MaintenanceTool.RECLAIM, reclaim);
    }

    private Button button(Icon icon, String text, String id, Runnable action) {
        Button button = Nodes.button(icon, page.text(text), action, Styles.SMALL);
        button.setId(id);
        return button;
    }
}
