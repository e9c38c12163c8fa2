package io.e3fx.app.cluster.leases;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.app.ui.TtlText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Shows a cluster's leases with their remaining TTLs, and the keys and actions of the selected lease. */
final class LeasesView extends BorderPane {

    private static final Duration TICK = Duration.ofMillis(500);
    private static final int NOT_IMPLEMENTED = 501;
    private static final int MAX_PREVIEWED_KEYS = 5;

    private final Page page;
    private final Controls ui;
    private final LeasesViewModel model;
    private final Poll<ClusterLeases.Listed> poll;
    private final boolean isLive;
    private final Table<Lease> table;
    private final TextField filter;
    private final Label summary;
    private final Label note;
    private final BooleanProperty isGranting = new SimpleBooleanProperty();

    LeasesView(Page page, LeasesViewModel model, Consumer<Lease> revoke, Consumer<TreePath> reveal) {
        this.page = page;
        this.model = model;
        ui = page.controls("leases");
        poll = model.poll();
        isLive = !page.session().isSnapshot();
        filter = ui.filter("filter");
        summary = Nodes.label("", "remark");
        note = ui.label("note", "remark", "page-note");
        table = ui.<Lease>table("table", "title").identifiedBy(Lease::id).column("id", 170, Lease::hexId);
        if (isLive) {
            table.column("left", 200, this::timeLeft, this::drawTimeLeft);
        }
        table.column("granted", 130, lease -> Durations.text(lease.grantedTtl()))
                .column("keys", 70, lease -> Texts.number(lease.keyCount()))
                .column("attached", 220, this::preview);
        setTop(header());
        setCenter(Nodes.masterDetail(table, details(revoke, reveal), 0.68));
        setBottom(note);
        setMinHeight(0);

        Ticker countdown = new Ticker(page.context().clock(), TICK, table::redraw);
        Subscriptions scope = page.scope();
        scope.add(countdown::stop);
        scope.watch(Nodes.onScreen(this), isShown -> {
            if (isLive) {
                poll.activeProperty().set(isShown);
                countdown.setPlaying(isShown);
            } else if (isShown && poll.valueProperty().get().isEmpty()) {
                poll.refresh();
            }
        });
        scope.onChange(
                this::show,
                poll.valueProperty(),
                poll.failureProperty(),
                model.keptAliveProperty(),
                filter.textProperty());
    }

    /** Selects a lease. Clears the filter, and refreshes the list if the lease is not in it yet. */
    void select(long id) {
        filter.clear();
        table.getSelectionModel().clearSelection();
        table.select(id);
        if (table.selected().isEmpty()) {
            poll.refresh(() -> table.select(id));
        }
    }

    private VBox header() {
        Label problem = ui.label("problem", "field-problem", "page-note");
        TextField ttlField = ui.input("time", page.text("ttl.prompt"), Styles.SMALL);
        Button grant = ui.button("grant", Icon.ADD, () -> grant(ttlField, problem), Styles.ACCENT);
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
        isGranting.set(typed.isPresent());
        typed.ifPresent(ttl -> model.grant(
                ttl,
                id -> {
                    isGranting.set(false);
                    ttlField.clear();
                    select(id);
                },
                failure -> {
                    isGranting.set(false);
                    problem.setText(page.describe(failure));
                }));
    }

    private VBox details(Consumer<Lease> confirmRevoke, Consumer<TreePath> reveal) {
        Label title = Nodes.label("", "section-title");
        Table<TreePath> keys = ui.<TreePath>table("keys", "keys")
                .column("attached", 200, TreePath::toString)
                .onOpen(reveal);
        ToggleButton keep = ui.named("keep", new ToggleButton(), Styles.SMALL);
        keep.setOnAction(
                _ -> table.selected().map(Lease::id).ifPresent(keep.isSelected() ? model::keepAlive : model::release));
        Button copy = ui.button("copy", Icon.COPY, () -> table.selected().ifPresent(this::copy));
        Button revoke = ui.button("revoke", Icon.DELETE, () -> table.selected().ifPresent(confirmRevoke));
        copy.disableProperty().bind(table.selectedProperty().map(Optional::isEmpty));
        revoke.disableProperty()
                .bind(copy.disableProperty()
                        .or(BooleanExpression.booleanExpression(
                                page.availability().denied(Need.DELETE))));
        // Leave the toggle enabled while a keep-alive is running, so that the user can always stop it.
        keep.disableProperty()
                .bind(revoke.disableProperty().and(keep.selectedProperty().not()));
        List.of(keep, revoke).forEach(control -> Nodes.show(control, isLive));
        Runnable show = () -> {
            Optional<Lease> lease = table.selected();
            title.setText(lease.map(one -> ui.text("selected", one.hexId())).orElse(ui.text("column.id")));
            keep.setSelected(lease.filter(this::isKeptAlive).isPresent());
            keys.setRows(lease.map(one -> paths(one).toList()).orElse(List.of()));
            keys.empty().display(Icon.KEY, "", ui.text(lease.isPresent() ? "keys.none" : "select"));
        };
        page.scope().onChange(show, table.selectedProperty(), model.keptAliveProperty());
        return new VBox(Nodes.column("panel-head", title, Nodes.flow(keep, copy, revoke)), Nodes.grow(keys));
    }

    private void copy(Lease lease) {
        page.host().copy(lease.hexId(), ui.text("column.id"));
    }

    private void show() {
        Optional<ClusterLeases.Listed> listed = poll.valueProperty().get();
        Optional<String> problem = poll.failureProperty().get().map(failure -> describe(failure, ui.texts()));
        table.setRows(model.leases().stream().filter(this::matchesFilter).toList());
        int keptAlive = model.keptAliveProperty().get().size();
        summary.setText(listed.isPresent() ? ui.text("summary", table.getItems().size(), keptAlive) : "");
        if (listed.isEmpty()) {
            table.empty().display(Icon.CLOCK, ui.text("title"), problem.orElse(page.text("tree.loading")));
            return;
        }
        if (model.leases().isEmpty()) {
            table.empty().display(Icon.CLOCK, ui.text("none.title"), ui.text("none.sentence"));
        } else {
            table.empty().display(Icon.FILTER, ui.text("noMatch"), ui.text("noMatch.sentence"));
        }
        int omitted = listed.get().omitted();
        note.setText(problem.orElse(omitted > 0 ? ui.text("leftOut", omitted) : ""));
    }

    static String describe(EtcdException failure, Texts texts) {
        return failure instanceof UnexpectedReplyException reply && reply.httpStatus() == NOT_IMPLEMENTED
                ? texts.get("leases.unknown")
                : new FailureMessages(texts).apply(failure);
    }

    private boolean matchesFilter(Lease lease) {
        String text = filter.getText().strip();
        return lease.hexId().contains(text)
                || paths(lease).anyMatch(key -> key.toString().contains(text));
    }

    private boolean isKeptAlive(Lease lease) {
        return model.keptAliveProperty().get().contains(lease.id());
    }

    private Duration remaining(Lease lease) {
        return Duration.between(page.context().clock().instant(), lease.expiration());
    }

    private String timeLeft(Lease lease) {
        return isKeptAlive(lease) ? ui.text("kept") : Durations.text(remaining(lease));
    }

    private void drawTimeLeft(Labeled cell, Lease lease) {
        ProgressBar bar = (ProgressBar) cell.getProperties().computeIfAbsent("bar", _ -> new ProgressBar(0));
        double share = (double) remaining(lease).toSeconds()
                / Math.max(1, lease.grantedTtl().toSeconds());
        bar.setProgress(isKeptAlive(lease) ? 1 : Math.clamp(share, 0, 1));
        Nodes.toggleStyleClass(cell, "lease-left", true);
        cell.setGraphic(bar);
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
