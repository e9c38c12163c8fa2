package io.e3fx.app.keys.search;

import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.TtlRun;
import java.time.Duration;
import java.util.List;

/** The pane that finds keys in the whole cluster. Confined to the FX thread. */
public final class SearchTool implements SearchView.Actions, Tool {

    private static final String ID = "search";

    /** Opens the search form for the whole cluster. */
    public static final AppCommand OPEN =
            new AppCommand("search", Icon.SEARCH, "Shortcut+Shift+F", AppCommand.Place.FIND);

    /** Opens the search form for the selected directory. */
    public static final AppCommand BELOW = new AppCommand("searchBelow", AppCommand.Place.FIND);

    /** Lists the keys that expire soon. */
    public static final AppCommand EXPIRING = new AppCommand("ending", Icon.CLOCK, AppCommand.Place.FIND);

    /** Toggles the bookmark of the selected key or directory. */
    public static final AppCommand BOOKMARK =
            new AppCommand("bookmark", Icon.STAR, "Shortcut+B", AppCommand.Place.MARK).asToggle();

    public static final List<AppCommand> COMMANDS = List.of(OPEN, BELOW, EXPIRING, BOOKMARK);

    private final Page page;
    private final OperationCommands operations;
    private final MarkedKeys bookmarks;
    private final SearchView view;

    /**
     * Creates the tool for the page's cluster.
     *
     * @param operations runs bulk operations on the results
     */
    public SearchTool(Page page, OperationCommands operations, MarkedKeys bookmarks) {
        this.bookmarks = bookmarks;
        this.page = page;
        this.operations = operations;
        PageContext context = page.context();
        KeyspaceSession session = page.cluster().session();
        SearchViewModel model = new SearchViewModel(
                page.cluster().access(),
                page.cluster().keys().top(),
                session.access().separator(),
                context.background());
        view = new SearchView(model, context.texts(), context.failureMessages(), this, context.clock());
        page.cluster().onWatchUpdates(view::accept);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.scope().add(this::close);
        if (page.cluster().session().isSnapshot()) {
            view.stopCountdown();
        }
        panes.add(ID, page.text("search.title"), Icon.SEARCH, view);
        commands.on(OPEN, () -> prompt(panes, page.cluster().keys().top()))
                .on(BELOW, () -> prompt(panes, page.cluster().selectedDirectory()))
                .on(EXPIRING, () -> {
                    prompt(panes, page.cluster().keys().top());
                    view.searchExpiring();
                })
                .toggle(
                        BOOKMARK,
                        bookmarks.isMarked(page.cluster().keys().selectedProperty()),
                        () -> page.cluster().keys().selectedProperty().get().ifPresent(this::mark));
    }

    private void mark(Key path) {
        boolean isDone = bookmarks.toggle(path);
        boolean isMarked = bookmarks.pathsProperty().get().contains(path);
        if (isDone) {
            page.host().toast(page.text(isMarked ? "bookmark.set" : "bookmark.removed", path.toString()));
        } else {
            page.host().warn(page.text("bookmark.most", MarkedKeys.MAX_MARKS));
        }
    }

    private void prompt(ToolPanes panes, Key directory) {
        panes.open(ID);
        view.prompt(directory);
    }

    @Override
    public void open(Key key) {
        page.cluster().keys().reveal(key);
    }

    @Override
    public void copy(String text) {
        page.host().copy(text, page.text("search.copied"));
    }

    @Override
    public void delete(List<Key> keys) {
        operations.deleteAll(keys);
    }

    @Override
    public void changeTtl(List<Key> keys) {
        operations.askTtl(keys);
    }

    /** Extends the TTLs as a refresh, which neither resends the values nor notifies watchers. */
    @Override
    public void extend(List<Key> keys, Duration more) {
        operations.changeTtl(keys, new TtlRun.Change.Extend(more), TtlRun.Notice.QUIET);
    }

    @Override
    public void removeTtl(List<Key> keys) {
        operations.changeTtl(keys, new TtlRun.Change.Remove(), TtlRun.Notice.NOTIFY);
    }

    private void close() {
        view.close();
        operations.close();
    }
}
