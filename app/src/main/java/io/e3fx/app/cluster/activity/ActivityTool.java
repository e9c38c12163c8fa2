package io.e3fx.app.cluster.activity;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.activity.ClusterActivity;
import io.e3fx.icons.Icon;
import java.util.function.Supplier;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/** The Activity page. Confined to the FX thread. */
public final class ActivityTool implements Tool {

    private static final String ID = "activity";
    private static final AppCommand OPEN =
            new AppCommand(ID, Icon.LIVE, "Shortcut+6", AppCommand.Place.RAIL, Needs.NO_DIALOG);

    private final Page page;

    public static <M> Feature<M> feature() {
        return Feature.live((page, _) -> new ActivityTool(page), OPEN);
    }

    private ActivityTool(Page page) {
        this.page = page;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        StringProperty badge = new SimpleStringProperty("");
        Supplier<Node> content = () -> page.session()
                .activity()
                .<Node>map(activity -> view(activity, panes, badge))
                .orElseGet(() -> page.v3Only(ID, Icon.LIVE, commands));
        panes.addPage(ID, page.text("activity.title"), Icon.LIVE, content).bind(badge);
        commands.on(OPEN, () -> panes.open(ID));
    }

    private Node view(ClusterActivity activity, ToolPanes panes, StringProperty badge) {
        ActivityViewModel model = new ActivityViewModel(page, activity);
        page.scope().add(model::stop);
        badge.bind(model.runningProperty().map(isRunning -> isRunning ? page.text("activity.badge") : ""));
        return new ActivityView(page, model, watch -> panes.follow(new Link.Events(watch)));
    }
}
