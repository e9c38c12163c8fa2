package io.e3fx.app.keys.events;

import static io.e3fx.app.page.Needs.Condition.KEYS_SHOWN;
import static io.e3fx.app.page.Needs.Condition.SELECTED_PATH;

import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Notice;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.v2.HiddenKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;

/** The Events pane, which lists the key changes made by any client. Confined to the FX thread. */
public final class EventsTool implements Tool {

    private static final String ID = "events";

    public static final AppCommand OPEN = new AppCommand(ID, Icon.LIVE, AppCommand.Place.PAST, Needs.NO_DIALOG);

    /** Toggles notifications about other clients' changes to the selected key or directory. */
    public static final AppCommand WATCH =
            new AppCommand("watch", Icon.BELL, AppCommand.Place.MARK, Needs.of(KEYS_SHOWN, SELECTED_PATH)).asToggle();

    private final Page page;
    private final ShownCluster cluster;
    private final EventsViewModel model;
    private final EventsView view;
    private final MarkedKeys marked;
    private final WatchedKeysViewModel watched;
    private final ChangeSummaries<ObservedEvent> summaries;

    private final MissedChanges missed;
    private Runnable openPane = () -> {};

    /** The watched paths that change too fast for notifications. */
    private List<TreePath> paused = List.of();

    public static <M> Feature<M> feature(Function<M, UndoViewModel> changes, Function<M, MarkedKeys> watched) {
        return Feature.live((page, of) -> new EventsTool(page, changes.apply(of), watched.apply(of)), OPEN, WATCH);
    }

    private EventsTool(Page page, UndoViewModel changes, MarkedKeys marked) {
        this.marked = marked;
        this.page = page;
        cluster = page.cluster();
        PageContext context = page.context();
        model = new EventsViewModel(
                cluster.keys().top(),
                cluster.session().past(),
                cluster.session().pastRevisions(),
                context.background(),
                context.clock());
        // Update the event list in the next pulse. Updating it together with the key tree would cause one long UI stall
        // during a burst of changes.
        cluster.onWatchUpdates(updates -> context.background().mailbox().post(() -> model.accept(updates)));
        Controls ui = page.controls(ID);
        Button follow = ui.button("selected", Icon.KEY, this::followSelected);
        follow.setTooltip(new Tooltip(follow.getText()));
        view = new EventsView(page, model, watchButton(ui), ui.toggle("pause", model.pausedProperty()), follow);
        watched = new WatchedKeysViewModel(
                marked, this::isFromThisApp, WatchedKeysViewModel.PAUSE, context.background(), context.clock());
        var source =
                new ChangeSummaries.Source<>(this::newestUpdate, EventsView::idOf, view::valuesOf, this::notifyUser);
        summaries = new ChangeSummaries<>(source, Duration.ZERO, context.background(), context.texts());
        cluster.onWatchUpdates(watched::accept);
        missed =
                new MissedChanges(marked, cluster.keys().top(), cluster.access().revisions(), context.background());
        cluster.onWatchUpdates(missed::accept);
        cluster.onWatchUpdates(updates -> updates.forEach(this::notePaused));
        // When the journal changes, recheck which events this app caused: a write's response may arrive after its watch
        // event.
        page.scope().watch(changes.journalProperty(), _ -> {
            view.table().redraw();
            watched.publish();
        });
        page.scope().onChange(this::notifyUser, watched.unseenProperty(), missed.missedProperty());
        page.scope().add(() -> {
            watched.close();
            summaries.close();
            missed.close();
            model.close();
            page.host().notice(cluster, Optional.empty());
        });
    }

    private ToggleButton watchButton(Controls ui) {
        ToggleButton watch = ui.named("watch", new ToggleButton("", Icon.BELL.view()));
        watch.setTooltip(new Tooltip(page.text("menu.watch")));
        ObservableValue<TreePath> followed =
                model.stateProperty().map(state -> state.watch().key());
        Runnable show = () -> watch.setSelected(isWatched(followed.getValue()));
        watch.setOnAction(_ -> {
            mark(followed.getValue());
            show.run();
        });
        page.scope().onChange(show, followed, marked.pathsProperty());
        return watch;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        panes.add(ID, page.text("events.title"), Icon.LIVE, () -> view);
        openPane = () -> {
            panes.open(ID);
            view.table().requestFocus();
        };
        panes.onLink(Link.Events.class, link -> {
            model.follow(link.watch());
            openPane.run();
        });
        panes.onLink(Link.RevisionEvents.class, link -> {
            model.filterProperty().set(Long.toString(link.revision()));
            model.pausedProperty().set(false);
            openPane.run();
        });
        if (cluster.session().pastRevisions().isPresent()) {
            new EventMenu(
                            view.table(),
                            page.text("directoryHistory.browse"),
                            seen -> model.before(seen, view::rowOf),
                            panes::follow)
                    .install(view);
        }
        commands.on(OPEN, () -> {
                    followSelected();
                    openPane.run();
                })
                .toggle(
                        WATCH,
                        marked.isMarked(cluster.keys().selectedProperty()),
                        () -> cluster.keys().selectedProperty().get().ifPresent(this::mark));
    }

    private void notePaused(WatchUpdate update) {
        List<TreePath> before = paused;
        if (update instanceof WatchUpdate.Narrowed narrowed) {
            paused = marked.pathsProperty().get().stream()
                    .filter(path -> path.ranges().stream().anyMatch(narrowed.dropped()::contains))
                    .toList();
        } else if (update instanceof WatchUpdate.Live) {
            paused = List.of();
        }
        if (!paused.equals(before)) {
            paused.stream()
                    .filter(path -> !before.contains(path))
                    .forEach(path -> page.host().warn(page.text("watched.paused", path)));
            notifyUser();
        }
    }

    private void notifyUser() {
        List<ObservedEvent> unseen = watched.unseenProperty().get();
        List<MissedChanges.Missed> gaps = missed.missedProperty().get();
        if (unseen.isEmpty() && gaps.isEmpty()) {
            page.host().notice(cluster, Optional.empty());
            return;
        }
        List<String> sentences = new ArrayList<>();
        describe(gaps, /* isCertain= */ true).ifPresent(sentences::add);
        describe(gaps, /* isCertain= */ false).ifPresent(sentences::add);
        if (!unseen.isEmpty()) {
            sentences.add(message(unseen.getFirst(), unseen.size()));
        }
        String all = page.context().texts().join(sentences.stream());
        Runnable open = gaps.isEmpty()
                ? () -> open(unseen.getFirst().event())
                : () -> reveal(gaps.getFirst().path());
        Notice notice = new Notice(
                page.host().clusters().size() > 1
                        ? page.text("watched.of", page.host().title(cluster), all)
                        : all,
                open,
                () -> {
                    watched.markAllSeen();
                    missed.markAllSeen();
                });
        page.host().notice(cluster, Optional.of(notice));
    }

    private Optional<String> describe(List<MissedChanges.Missed> gaps, boolean isCertain) {
        List<String> paths = gaps.stream()
                .filter(gap -> gap.isCertain() == isCertain)
                .map(gap -> gap.path().toString())
                .toList();
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of(page.text(isCertain ? "watched.missed" : "watched.unknown", String.join(", ", paths)));
    }

    private void reveal(TreePath path) {
        follow(path);
        openPane.run();
        cluster.keys().reveal(path);
    }

    private String message(ObservedEvent newest, int count) {
        TreePath key = newest.event().node().path();
        String one = summaries
                .of(newest)
                .map(summary -> page.text("watched.value", key, summary))
                .orElseGet(() -> page.text("watched." + newest.kind(), key));
        String changes = count == 1 ? one : page.text("watched.more", one, count - 1);
        return paused.isEmpty() ? changes : page.text("watched.incomplete", paused.getFirst(), changes);
    }

    /** The event that the notification names, if it replaced a value. */
    private List<ObservedEvent> newestUpdate() {
        return watched.unseenProperty().get().stream()
                .limit(1)
                .filter(seen -> seen.kind() == ObservedEvent.Kind.CHANGED)
                .toList();
    }

    /**
     * Opens the Events pane for the watched key or directory in which the event occurred. Selects the newest event, so
     * that its diff is shown.
     */
    private void open(Event newest) {
        watched.watchedPath(newest).ifPresent(this::follow);
        openPane.run();
        view.table().getSelectionModel().clearAndSelect(0);
    }

    private void followSelected() {
        follow(cluster.keys().selectedProperty().get().orElse(cluster.keys().top()));
    }

    private void follow(TreePath path) {
        model.follow(cluster.isDirectory(path) ? Watch.subtree(path) : Watch.key(path));
    }

    private boolean isWatched(TreePath path) {
        return marked.pathsProperty().get().contains(path);
    }

    private void mark(TreePath path) {
        if (HiddenKeys.isUnwatched(cluster.access(), path.key())) {
            page.host().warn(page.text("watched.hidden"));
        } else if (marked.toggle(path)) {
            page.host().toast(page.text(isWatched(path) ? "watched.set" : "watched.removed", path.toString()));
        } else {
            page.host().warn(page.text("watched.most", MarkedKeys.MAX_MARKS));
        }
    }

    /**
     * Whether this app caused the event. Writes from other pages that show the same keyspace count too, such as a page
     * that is logged in as a different user.
     */
    private boolean isFromThisApp(Event event) {
        return cluster.isOwn(event.node().path(), event.revision())
                || page.host().clusters().stream()
                        .filter(other -> other.session().hasSameKeys(cluster.session()))
                        .anyMatch(other -> other.isOwn(event.node().path(), event.revision()));
    }
}
