package io.e3fx.app.cluster.timeline;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.icons.Icon;
import java.util.function.Function;

/** The Timeline section of the Cluster page. Confined to the FX thread. */
public final class TimelineTool implements Tool {

    static final String ID = "timeline";

    public static final AppCommand OPEN = new AppCommand(ID, Icon.HISTORY, AppCommand.Place.RAIL, Needs.NO_DIALOG);

    private final Page page;
    private final TimelineViewModel model;

    public static <M> Feature<M> feature(Function<M, TimelineViewModel> timeline) {
        return Feature.live((page, of) -> new TimelineTool(page, timeline.apply(of)), OPEN);
    }

    private TimelineTool(Page page, TimelineViewModel model) {
        this.page = page;
        this.model = model;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        TimelineTexts texts = new TimelineTexts(page.context().texts());
        panes.addClusterSection(
                ID,
                texts.get("title"),
                () -> new TimelineView(
                        model,
                        page.availability().denied(Need.MAINTAIN),
                        page.gate(),
                        texts,
                        page.context().failureMessages()));
        commands.on(OPEN, () -> panes.open(ID));
    }
}
