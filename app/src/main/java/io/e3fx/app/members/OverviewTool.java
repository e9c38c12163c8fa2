package io.e3fx.app.members;

import io.e3fx.app.fx.Subscriptions;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import java.util.function.Consumer;

/** The overview section of the Cluster page. Confined to the FX thread. */
public final class OverviewTool implements Tool {

    private final Page page;
    private final MembersViewModel members;
    private final Consumer<String> selectLog;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates it for the cluster of this page.
     *
     * @param selectLog selects the member of this name in the logs section
     */
    public OverviewTool(Page page, MembersViewModel members, Consumer<String> selectLog) {
        this.page = page;
        this.members = members;
        this.selectLog = selectLog;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        MemberCards cards = new MemberCards(
                members,
                url -> page.host().copy(url, page.text("copied.url")),
                selectLog.andThen(_ -> panes.open("logs")),
                page.context().texts(),
                page.context().clock());
        subscriptions.add(cards::close);
        panes.addClusterSection("overview", page.text("page.overview"), cards);
    }

    @Override
    public void close() {
        subscriptions.close();
    }
}
