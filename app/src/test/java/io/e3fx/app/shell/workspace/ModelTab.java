package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.keys.editor.ModelDrafts;
import io.e3fx.app.keys.search.ModelSearch;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.RowPreviews;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeLines;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.Keyspaces;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.client.Retries;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.run.JournalFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A tab with its real session, watch and view-models. In place of the views, it asks for all rows and previews.
 * Confined to the thread that runs the mailbox.
 */
final class ModelTab implements Drafts.Listener, AutoCloseable {
    private static final Texts TEXTS = Texts.load();
    /** More rows do not fit on a screen. */
    private static final int MAX_VISIBLE_ROWS = 60;

    final ClusterViewModel cluster;
    final KeysViewModel page;
    final KeyTreeViewModel keys;
    final DirectoryTableViewModel table;
    final ModelSearch search;

    private final Keyspaces keyspaces;
    private final Drafts drafts;
    private final Drafts.Membership membership;
    private int previewCount;
    private boolean isOpen = true;

    ModelTab(ConnectionSettings access, Background background, Path folder) {
        PageContext context = new PageContext(
                background,
                TEXTS,
                new FailureMessages(TEXTS),
                access.environment(),
                new JournalFolder(folder.resolve("journal")),
                new ChangeLogs(folder.resolve("changes"), Runnable::run),
                new ValueChoices());
        keyspaces = new Keyspaces(_ -> {}, context.clock());
        keyspaces.show(access.api());
        cluster = new ClusterViewModel(
                keyspaces.opener(access), MemberActions.none(), new TimelineViewModel(false, context.clock()), context);
        // The health checks would take most of the time.
        keyspaces.setProbing(false);
        keyspaces.setHidden(true);
        keys = cluster.keys();
        page = new KeysViewModel(cluster, () -> {}, background.mailbox()::post);
        search = new ModelSearch(page.search(), keys.top());
        table = page.table();
        table.setView(this::tableRows, this::redraw);
        keys.previews().add(new RowPreviews.Viewport(this::visible, this::redraw));
        keys.subscribe((_, _) -> redraw());
        keys.linesProperty().subscribe((_, _) -> redraw());
        page.contentProperty().subscribe((_, _) -> redraw());
        page.start();
        keys.counts().setActive(true);
        drafts = new Drafts(folder.resolve("drafts"), background);
        membership = drafts.join("model", "model", Ownership.LOCAL, cluster.editor(), this);
        cluster.start();
    }

    private void redraw() {
        table.update(shownTable().isPresent());
        visible().map(keys.previews()::complete).forEach(keys.counts()::of);
    }

    private Stream<TreeEntry> visible() {
        Stream<TreeEntry> nodes = lines().stream()
                .flatMap(line -> line.row() instanceof TreeRow.Node node ? Stream.of(node.entry()) : Stream.empty());
        return Stream.concat(nodes, tableRows().stream());
    }

    List<TreeLine> lines() {
        TreeLines lines = keys.linesProperty().get();
        return IntStream.range(0, Math.min(lines.size(), MAX_VISIBLE_ROWS))
                .mapToObj(lines::get)
                .toList();
    }

    /** The directory whose table is on screen. */
    Optional<TreePath> shownTable() {
        return page.contentProperty().get() instanceof KeysViewModel.Content.Table(TreePath directory)
                ? Optional.of(directory)
                : Optional.empty();
    }

    List<TreeEntry> tableRows() {
        Children rows = shownTable().isPresent() ? table.listed() : Children.none();
        return IntStream.range(0, Math.min(rows.size(), MAX_VISIBLE_ROWS))
                .mapToObj(rows::get)
                .toList();
    }

    List<Draft> drafts() {
        return ModelDrafts.of(cluster.editor());
    }

    /** Reads a preview, and passes it on if the user confirms it. */
    void startTask(Retries.Call<Optional<Plan>> preview, Consumer<Plan> confirmed) {
        previewCount++;
        cluster.context()
                .background()
                .poll(preview, () -> previewCount--, plan -> plan.ifPresent(isOpen ? confirmed : Plan::close), _ -> {});
    }

    boolean hasTask() {
        return previewCount > 0 || cluster.tasks().runningCountProperty().get() > 0;
    }

    boolean isNarrowed() {
        return cluster.statusProperty().get().state() == ConnectionStatus.State.NARROWED;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Quits as the app does, once the drafts are stored. */
    void quit() {
        drafts.flush(_ -> close());
    }

    @Override
    public void restored(List<TreePath> paths) {}

    @Override
    public void unclaimed(List<Draft> others) {}

    @Override
    public void corrupt(int count) {
        throw new AssertionError(count + " corrupt drafts");
    }

    @Override
    public void warn(Drafts.StorageError error) {
        throw new AssertionError(error);
    }

    @Override
    public void close() {
        if (!isOpen) {
            return;
        }
        isOpen = false;
        membership.unsubscribe();
        page.close();
        keyspaces.close();
        cluster.close();
        cluster.session().close();
    }
}
