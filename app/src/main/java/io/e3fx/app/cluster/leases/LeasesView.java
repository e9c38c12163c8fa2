package io.e3fx.app.cluster.leases;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.app.ui.TtlText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Shows a cluster's leases with their remaining TTLs, and the keys and actions of the selected lease. */
final class LeasesView extends BorderPane {

    private static final Duration TICK = Duration.ofMillis(500);

    private static final int MAX_PREVIEWED_KEYS = 5;
    private static final double BAR_STEPS = 100;

    /** Leaves space for several keys when the details are below the table. */
    private static final double MIN_DETAILS_HEIGHT = 220;

    private final Page page;
    private final Controls ui;
    private final LeasesViewModel model;
    private final LeaseList list;
    private final Poll<List<Long>> poll;
    private final boolean isLive;
    private final Table<Long> table;
    private final TextField filter;
    private final Label summary;
    private final Label note;
    private final BooleanProperty isGranting = new SimpleBooleanProperty();
    private final ObservableValue<Boolean> onScreen = Nodes.onScreen(this);
    private final ReadOnlyObjectProperty<List<Long>> selected;
    private boolean isLoadScheduled;

    LeasesView(Page page, LeasesViewModel model, Consumer<TreePath> reveal) {
        this.page = page;
        this.model = model;
        ui = page.controls("leases");
        list = model.list();
        poll = list.poll();
        isLive = !page.session().isSnapshot();
        filter = ui.filter("filter");
        summary = Nodes.label("", "remark");
        note = ui.label("note", "remark", "page-note");
        table = ui.<Long>table("table", "title")
                .column("id", 170, Lease::hexId, (_, _) -> scheduleLoad())
                .atLeast(160);
        if (isLive) {
            table.graphicColumn("left", 200, this::timeLeft, this::timeLeftBar).atLeast(190);
        }
        table.column("granted", 130, id -> text(id, lease -> ui.texts().duration(lease.grantedTtl())))
                .atLeast(120)
                .hiddenBelow(isLive ? 690 : 500)
                .column("keys", 70, id -> text(id, lease -> Texts.number(lease.keyCount())))
                .column("attached", 220, id -> list.isDenied(id) ? ui.text("denied") : text(id, this::preview))
                .atLeast(130);
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        selected = table.selectionProperty();
        list.setShown(this::shown);
        setTop(header());
        VBox details = details(reveal);
        setCenter(Nodes.masterDetail(table, details, 0.75));
        details.setMinHeight(MIN_DETAILS_HEIGHT);
        Button stop = ui.button("stopRevoking", model::stopRevoking);
        Nodes.shownWhen(stop, model.revokingProperty().greaterThan(1));
        setBottom(Nodes.row("task-line", note, stop));
        setMinHeight(0);

        Ticker countdown = new Ticker(page.context().clock(), TICK, () -> {
            list.load();
            table.redraw();
        });
        Subscriptions scope = page.scope();
        scope.add(countdown::stop);
        scope.watch(onScreen, isShown -> {
            if (isLive) {
                poll.activeProperty().set(isShown);
                countdown.setPlaying(isShown);
            } else if (isShown && poll.valueProperty().get().isEmpty()) {
                poll.refresh();
            }
        });
        scope.watch(filter.textProperty(), list::setFilter);
        scope.watch(list.rowsProperty(), table::setRows);
        scope.onChange(list::load, selected);
        // The question must not open over another page, or for leases that the user has left.
        scope.onChange(model::cancelRead, onScreen, filter.textProperty());
        scope.onChange(
                this::show,
                list.updates(),
                poll.failureProperty(),
                page.cluster().stopped(),
                model.keptAliveProperty(),
                model.readingProperty(),
                model.revokingProperty());
    }

    /** Returns the selected lease, unless several are selected. */
    private Optional<Long> single() {
        return selected.get().size() == 1 ? Optional.of(selected.get().getFirst()) : Optional.empty();
    }

    /** Returns the visible leases, and the one whose keys are shown beside them. */
    private List<Long> shown() {
        if (!onScreen.getValue()) {
            return List.of();
        }
        return Stream.concat(single().stream(), table.visibleRows().stream())
                .distinct()
                .toList();
    }

    /** Loads the visible rows once the layout that is drawing them has ended. */
    private void scheduleLoad() {
        if (!isLoadScheduled) {
            isLoadScheduled = true;
            page.context().background().mailbox().post(() -> {
                isLoadScheduled = false;
                list.load();
            });
        }
    }

    /** Selects a lease. Clears the filter, and refreshes the list if the lease is not in it yet. */
    void select(long id) {
        filter.clear();
        Runnable selectOnly = () -> {
            table.getSelectionModel().clearSelection();
            table.select(id);
        };
        selectOnly.run();
        if (selected.get().isEmpty()) {
            poll.refresh(selectOnly);
        }
    }

    private VBox header() {
        Label problem = ui.label("problem", "field-problem", "page-note");
        TextField ttlField = ui.input("time", page.text("ttl.prompt"), Styles.SMALL);
        Button grant = ui.button("grant", Icon.ADD, () -> grant(ttlField, problem), Styles.ACCENT);
        Nodes.ignoreDoubleClicks(grant);
        Nodes.onKey(ttlField, KeyCode.ENTER, grant::fire);
        ttlField.setPrefColumnCount(10);
        ttlField.disableProperty().bind(page.availability().denied(Need.PUT));
        grant.disableProperty().bind(ttlField.disableProperty().or(isGranting));
        List.of(ttlField, grant).forEach(control -> Nodes.show(control, isLive));
        return new VBox(new PageHeader(ui.text("title"), summary, filter, ttlField, grant), problem);
    }

    private void grant(TextField ttlField, Label problem) {
        Optional<Duration> typed = TtlText.parse(ttlField.getText());
        problem.setText(typed.isPresent() ? "" : page.text("ttl.wrong"));
        typed.ifPresent(ttl -> page.gate()
                .confirm(
                        Impact.NO_KEY,
                        ui.text("grant.question", ui.texts().duration(ttl)),
                        () -> grant(ttl, ttlField, problem)));
    }

    private void grant(Duration ttl, TextField ttlField, Label problem) {
        isGranting.set(true);
        model.grant(
                ttl,
                id -> {
                    isGranting.set(false);
                    ttlField.clear();
                    select(id);
                },
                failure -> {
                    isGranting.set(false);
                    problem.setText(page.describe(failure));
                });
    }

    private void toggleKeepAlive(ToggleButton keep, long id) {
        if (isKeptAlive(id)) {
            model.release(id);
            return;
        }
        // The model selects the button once the renewal starts.
        keep.setSelected(false);
        page.gate().confirm(Impact.NO_KEY, ui.text("keep.question", Lease.hexId(id)), () -> model.keepAlive(id));
    }

    private VBox details(Consumer<TreePath> reveal) {
        Label title = Nodes.label("", "section-title");
        Table<TreePath> keys = ui.<TreePath>table("keys", "keys")
                .column("attached", 200, TreePath::toString)
                .onOpen(reveal);
        ToggleButton keep = ui.named("keep", new ToggleButton(), Styles.SMALL);
        keep.setOnAction(_ -> single().ifPresent(id -> toggleKeepAlive(keep, id)));
        Button copy = ui.button("copy", Icon.COPY, this::copy);
        Button revoke = ui.button("revoke", Icon.DELETE, () -> new RevokeDialog(page, model).start(selected.get()));
        List.of(keep, revoke).forEach(control -> Nodes.show(control, isLive));
        Runnable show = () -> {
            List<Long> ids = selected.get();
            Optional<Long> id = single();
            boolean isDenied = page.availability().isDenied(Need.DELETE);
            keep.setSelected(id.filter(this::isKeptAlive).isPresent());
            // Leave the toggle enabled while a keep-alive is running, so that the user can always stop it.
            keep.setDisable(!keep.isSelected() && (isDenied || id.isEmpty()));
            copy.setDisable(ids.isEmpty());
            revoke.setDisable(isDenied || ids.stream().allMatch(list::isDenied));
            title.setText(ui.text("selected", ids.size(), id.map(Lease::hexId).orElse("")));
            keys.setRows(id.flatMap(list::lease).map(one -> paths(one).toList()).orElse(List.of()));
            keys.empty()
                    .display(
                            Icon.KEY,
                            "",
                            id.map(this::whyNoKeys).orElse(ui.text(ids.isEmpty() ? "select" : "several")));
        };
        page.scope()
                .onChange(
                        show,
                        selected,
                        model.keptAliveProperty(),
                        list.updates(),
                        page.availability().denial(Need.DELETE));
        return new VBox(Nodes.column("panel-head", title, Nodes.flow(keep, copy, revoke)), Nodes.grow(keys));
    }

    private String whyNoKeys(long id) {
        if (list.isDenied(id)) {
            return ui.text("denied");
        }
        return list.lease(id).isPresent() ? ui.text("keys.none") : page.text("tree.loading");
    }

    private void copy() {
        page.host()
                .copy(
                        selected.get().stream().map(Lease::hexId).collect(Collectors.joining("\n")),
                        ui.text("column.id"));
    }

    private void show() {
        Optional<List<Long>> listed = poll.valueProperty().get();
        Optional<String> problem = list.failure().map(failure -> describe(failure, ui.texts(), page::describe));
        table.redraw();
        int keptAlive = model.keptAliveProperty().get().size();
        summary.setText(listed.isPresent() ? ui.text("summary", table.getItems().size(), keptAlive) : "");
        if (listed.isEmpty()) {
            table.empty().display(Icon.CLOCK, ui.text("title"), problem.orElse(page.text("tree.loading")));
            return;
        }
        String status = problem.orElseGet(this::activity);
        if (filter.getText().isBlank() || listed.get().isEmpty()) {
            table.empty().display(Icon.CLOCK, ui.text("none.title"), ui.text("none.sentence"));
        } else if (status.isEmpty()) {
            table.empty().display(Icon.FILTER, ui.text("noMatch"), ui.text("noMatch.sentence"));
        } else {
            table.empty().display(Icon.FILTER, "", status);
        }
        note.setText(status);
    }

    private String activity() {
        if (model.revokingProperty().get() > 0) {
            return ui.text("revoking", model.revokingProperty().get());
        }
        if (model.readingProperty().get() > 0) {
            return ui.text("reading", model.readingProperty().get());
        }
        return list.isSearching() ? ui.text("searching") : "";
    }

    static String describe(EtcdException failure, Texts texts, Function<EtcdException, String> otherwise) {
        return failure.is(FailureCause.UNIMPLEMENTED) ? texts.get("leases.unknown") : otherwise.apply(failure);
    }

    private boolean isKeptAlive(long id) {
        return model.keptAliveProperty().get().contains(id);
    }

    private String text(long id, Function<Lease, String> text) {
        return list.lease(id).map(text).orElse("");
    }

    private String timeLeft(long id) {
        return isKeptAlive(id)
                ? ui.text("kept")
                : list.timeLeft(id).map(left -> left.text(ui.texts())).orElse("");
    }

    private Optional<Node> timeLeftBar(Labeled cell, long id) {
        // A lease that its owner renews is not running out, and its text needs the room.
        Optional<Double> share = isKeptAlive(id)
                ? Optional.of(1.0)
                : list.timeLeft(id).filter(left -> !left.isRenewed()).map(TimeLeft::share);
        ProgressBar bar = (ProgressBar) cell.getProperties().computeIfAbsent("bar", _ -> new ProgressBar(0));
        // A step below a pixel would only repaint the table.
        share.ifPresent(exact -> bar.setProgress(Math.ceil(exact * BAR_STEPS) / BAR_STEPS));
        Nodes.toggleStyleClass(cell, "lease-left", true);
        return share.map(_ -> bar);
    }

    private String preview(Lease lease) {
        String more = lease.keyCount() > MAX_PREVIEWED_KEYS ? ", \u2026" : "";
        return paths(lease)
                .limit(MAX_PREVIEWED_KEYS)
                .map(TreePath::toString)
                .collect(Collectors.joining(", ", "", more));
    }

    private Stream<TreePath> paths(Lease lease) {
        return lease.keys().stream().map(page.session().access()::path);
    }
}
