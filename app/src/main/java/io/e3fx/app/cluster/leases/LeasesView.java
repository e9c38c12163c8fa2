package io.e3fx.app.cluster.leases;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.app.ui.TtlText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Shows a cluster's leases with their remaining TTLs, and the keys and actions of the selected lease. */
public final class LeasesView extends BorderPane implements AutoCloseable {

    /** The actions that the view delegates to its page. */
    public interface Actions {
        /** Shows a key in the tree. */
        void reveal(Key key);

        /** Copies the lease ID to the clipboard and notifies the user. */
        void copy(Lease lease);

        /** Revokes the lease, which deletes its keys, after a confirmation. */
        void revoke(Lease lease);
    }

    private static final Duration TICK = Duration.ofMillis(500);
    private static final int NOT_IMPLEMENTED = 501;

    private final LeasesViewModel model;
    private final Texts texts;
    private final FailureMessages failureMessages;
    private final Actions actions;
    private final LeaseTable table;
    private final TextField filter = new TextField();
    private final Label summary = Nodes.label("", "remark");
    private final Label selected = Nodes.label("", "section-title");
    private final ListView<Key> keys = new ListView<>();
    private final Label noKeys = Nodes.label("", "remark");
    private final EmptyState empty = new EmptyState();
    private final TextField time = new TextField();
    private final Label problem = Nodes.label("", "field-problem");
    private final Label note = Nodes.label("", "remark");
    private final ToggleButton keep;
    private final Button grant;
    private final Button copy;
    private final Button revoke;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<Long> shown = Optional.empty();
    private boolean isReadOnly;
    private boolean isShowing;

    /** Creates the view. Leases are polled while it is in a scene. */
    public LeasesView(LeasesViewModel model, Texts texts, FailureMessages failureMessages, Actions actions) {
        this.model = model;
        this.texts = texts;
        this.failureMessages = failureMessages;
        this.actions = actions;
        getStyleClass().add("leases");
        grant = Nodes.button(Icon.ADD, texts.get("leases.grant"), this::grant, Styles.ACCENT);
        grant.setId("leases-grant");
        keep = new ToggleButton(texts.get("leases.keep"));
        keep.setId("leases-keep");
        keep.setTooltip(new Tooltip(texts.get("leases.keep.tooltip")));
        keep.setOnAction(_ -> selectedLease().ifPresent(this::toggle));
        copy = Nodes.button(
                Icon.COPY, texts.get("leases.copy"), () -> selectedLease().ifPresent(actions::copy));
        copy.setId("leases-copy");
        revoke = Nodes.button(
                Icon.DELETE, texts.get("leases.revoke"), () -> selectedLease().ifPresent(actions::revoke));
        revoke.setId("leases-revoke");
        table = new LeaseTable(model, texts);
        buildTable();
        buildKeys();
        BorderPane details = details();
        SplitPane split = new SplitPane(table, details);
        split.setDividerPositions(0.68);
        List.of(this, split, table, details).forEach(part -> part.setMinHeight(0));
        setTop(header());
        setCenter(split);
        setBottom(note);
        Ticker ticking = new Ticker(model.scheduler(), TICK, model::tick);
        subscriptions.add(ticking::stop);
        subscriptions.add(sceneProperty().subscribe(scene -> {
            if (scene == null) {
                ticking.stop();
            } else {
                ticking.play();
            }
        }));
        subscriptions.add(model.listedProperty().subscribe(_ -> show()));
        subscriptions.add(model.problemProperty().subscribe(_ -> show()));
        subscriptions.add(model.selectedProperty().subscribe(_ -> showSelection()));
        subscriptions.add(model.keptAliveProperty().subscribe(_ -> show()));
        subscriptions.add(filter.textProperty().subscribe(this::show));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    public void setReadOnly(boolean isReadOnlyNow) {
        isReadOnly = isReadOnlyNow;
        time.setDisable(isReadOnly);
        grant.setDisable(isReadOnly);
        showDetails();
    }

    /** Hides the countdown and the commands, for the leases of a snapshot. */
    void showStoredLeases() {
        table.hideTimeLeft();
        List.of(time, grant, keep, revoke).forEach(control -> Nodes.show(control, false));
    }

    private VBox header() {
        time.setId("leases-time");
        time.setPromptText(texts.get("ttl.prompt"));
        time.setAccessibleText(texts.get("leases.time"));
        time.setPrefColumnCount(10);
        time.setOnKeyPressed(press -> {
            if (press.getCode() == KeyCode.ENTER) {
                grant();
                press.consume();
            }
        });
        problem.setId("leases-problem");
        problem.setWrapText(true);
        Nodes.shownWhen(problem, problem.textProperty().isNotEmpty());
        filter.setId("leases-filter");
        filter.setPromptText(texts.get("leases.filter"));
        filter.setAccessibleText(texts.get("leases.filter"));
        List.of(filter, time, grant).forEach(control -> control.getStyleClass().add(Styles.SMALL));
        return new VBox(new PageHeader(texts.get("leases.title"), summary, filter, time, grant), problem);
    }

    private BorderPane details() {
        FlowPane bar = new FlowPane(keep, copy, revoke);
        bar.getStyleClass().add("panel-actions");
        bar.getChildren().forEach(button -> button.getStyleClass().add(Styles.SMALL));
        VBox head = new VBox(selected, bar);
        head.getStyleClass().add("panel-head");
        BorderPane details = new BorderPane();
        details.setTop(head);
        details.setCenter(keys);
        return details;
    }

    private void buildTable() {
        table.setPlaceholder(empty);
        table.getSelectionModel().selectedItemProperty().subscribe(lease -> {
            if (!isShowing && lease != null) {
                model.select(lease.id());
            }
        });
    }

    private void buildKeys() {
        keys.setId("leases-keys");
        keys.setAccessibleText(texts.get("leases.keys"));
        keys.setPlaceholder(noKeys);
        keys.setCellFactory(_ -> new KeyCell());
        keys.setOnKeyPressed(press -> {
            if (press.getCode() == KeyCode.ENTER) {
                Optional.ofNullable(keys.getSelectionModel().getSelectedItem()).ifPresent(actions::reveal);
                press.consume();
            }
        });
    }

    private Optional<Lease> selectedLease() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem());
    }

    private void toggle(Lease lease) {
        if (keep.isSelected()) {
            model.keepAlive(lease.id());
        } else {
            model.release(lease.id());
        }
    }

    private void grant() {
        Optional<Duration> typed = TtlText.parse(time.getText());
        problem.setText(typed.isPresent() ? "" : texts.get("ttl.wrong"));
        typed.ifPresent(granted -> {
            grant.setDisable(true);
            model.grant(
                    granted,
                    () -> {
                        grant.setDisable(isReadOnly);
                        time.clear();
                    },
                    failure -> {
                        grant.setDisable(isReadOnly);
                        problem.setText(message(failure));
                    });
        });
    }

    /** A lease that was selected elsewhere, or was just granted, must not be hidden by the filter. */
    private void showSelection() {
        if (!model.selectedProperty().get().equals(selectedLease().map(Lease::id))) {
            filter.clear();
        }
        show();
    }

    private boolean matchesFilter(Lease lease) {
        String text = filter.getText().strip();
        return lease.name().contains(text)
                || lease.keys().stream().anyMatch(key -> key.toString().contains(text));
    }

    private void show() {
        isShowing = true;
        Optional<List<Lease>> all = model.listedProperty().get().map(ClusterLeases.Listed::leases);
        List<Lease> leases =
                all.orElse(List.of()).stream().filter(this::matchesFilter).toList();
        summary.setText(all.map(listed -> texts.get(
                        "leases.summary",
                        leases.size(),
                        model.keptAliveProperty().get().size()))
                .orElse(""));
        if (!leases.equals(table.getItems())) {
            table.getItems().setAll(leases);
        }
        Optional<Lease> selectedLease = model.selectedProperty()
                .get()
                .flatMap(id -> leases.stream().filter(one -> one.id() == id).findFirst());
        if (!selectedLease.equals(selectedLease())) {
            table.getSelectionModel().clearSelection();
            selectedLease.ifPresent(table.getSelectionModel()::select);
        }
        isShowing = false;
        Optional<Long> id = selectedLease.map(Lease::id);
        if (!id.equals(shown)) {
            shown = id;
            selectedLease.ifPresent(table::scrollTo);
        }
        showDetails();
        showNote();
    }

    private void showDetails() {
        Optional<Lease> lease = selectedLease();
        selected.setText(
                lease.map(one -> texts.get("leases.selected", one.name())).orElseGet(() -> texts.get("leases.keys")));
        noKeys.setText(texts.get(lease.isPresent() ? "leases.keys.none" : "leases.select"));
        List<Key> names = lease.map(Lease::keys).orElse(List.of());
        if (!names.equals(keys.getItems())) {
            keys.getItems().setAll(names);
        }
        keep.setDisable(isReadOnly || lease.isEmpty());
        copy.setDisable(lease.isEmpty());
        revoke.setDisable(isReadOnly || lease.isEmpty());
        keep.setSelected(lease.filter(one -> model.keptAliveProperty().get().contains(one.id()))
                .isPresent());
    }

    private void showNote() {
        Optional<EtcdException> reason = model.problemProperty().get();
        Optional<ClusterLeases.Listed> listed = model.listedProperty().get();
        int omitted = listed.map(ClusterLeases.Listed::omitted).orElse(0);
        empty.display(
                Icon.CLOCK,
                texts.get(listed.isPresent() ? "leases.none.title" : "leases.title"),
                reason.map(this::message)
                        .orElse(texts.get(listed.isPresent() ? "leases.none.sentence" : "tree.loading")));
        boolean isEmpty = listed.filter(all -> !all.leases().isEmpty()).isEmpty();
        if (!isEmpty) {
            empty.display(Icon.FILTER, texts.get("leases.noMatch"), texts.get("leases.noMatch.sentence"));
        }
        note.setText(reason.filter(_ -> !isEmpty)
                .map(this::message)
                .orElse(omitted > 0 ? texts.get("leases.leftOut", omitted) : ""));
        Nodes.show(note, !note.getText().isEmpty());
    }

    private String message(EtcdException reason) {
        return reason instanceof UnexpectedReplyException reply && reply.httpStatus() == NOT_IMPLEMENTED
                ? texts.get("leases.unknown")
                : failureMessages.apply(reason);
    }

    /** Shows a key by its full name. */
    private final class KeyCell extends ListCell<Key> {
        KeyCell() {
            setOnMouseClicked(_ -> Optional.ofNullable(getItem()).ifPresent(actions::reveal));
        }

        @Override
        protected void updateItem(Key key, boolean isEmpty) {
            super.updateItem(key, isEmpty);
            setText(isEmpty || key == null ? null : key.toString());
        }
    }
}
