package io.e3fx.app.cluster.health;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.cluster.members.MemberCards;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;

/** The overview of the Cluster page, and the banners for critical findings above all other pages. Confined to the FX thread. */
public final class OverviewTool implements Tool {

    private static final String ID = "overview";

    private final Page page;
    private final MembersViewModel members;
    private final HealthViewModel health;

    public static <M> Feature<M> feature(Function<M, MembersViewModel> members, Function<M, HealthViewModel> health) {
        return Feature.live((page, of) -> new OverviewTool(page, members.apply(of), health.apply(of)));
    }

    private OverviewTool(Page page, MembersViewModel members, HealthViewModel health) {
        this.page = page;
        this.members = members;
        this.health = health;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        Button maintenance = button(
                Icon.SETTINGS, "maintenance.title", "overview-maintenance", () -> commands.run(MaintenanceTool.OPEN));
        Nodes.show(maintenance, page.session().maintenance().isPresent());
        MemberCards cards = new MemberCards(
                members,
                url -> page.host().copy(url, page.text("copied.url")),
                member -> panes.open("logs", member),
                maintenance,
                page.context().texts(),
                page.context().clock());
        page.scope().add(cards::close);
        FindingsView findings = new FindingsView(
                "findings", finding -> finding.offersReclaim() ? List.of(reclaim(commands)) : List.of());
        OverviewView overview =
                new OverviewView(health, findings, cards, page.context().texts());
        panes.addClusterSection(ID, page.text("page.overview"), overview);

        FindingsView banners = new FindingsView(
                "health-banners",
                finding -> List.of(
                        finding.offersReclaim()
                                ? reclaim(commands)
                                : button(Icon.CLUSTER, "health.show", "show-health", () -> panes.open(ID))));

        // Hide the banners on the overview, which already lists the same findings.
        Runnable update = () -> panes.banners()
                .set(
                        Banners.Source.HEALTH,
                        banners.banners(
                                overview.getScene() == null
                                        ? health.bannersProperty().get()
                                        : List.of()));
        page.scope().onChange(update, health.bannersProperty(), overview.sceneProperty());
    }

    private Node reclaim(CommandTable commands) {
        return button(
                Icon.REFRESH, "maintenance.RECLAIM", "reclaim-space", () -> commands.run(MaintenanceTool.RECLAIM));
    }

    private Button button(Icon icon, String text, String id, Runnable action) {
        Button button = Nodes.button(icon, page.text(text), action, Styles.SMALL);
        button.setId(id);
        return button;
    }
}
