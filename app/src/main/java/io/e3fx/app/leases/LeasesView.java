package io.e3fx.app.leases;

import atlantafx.base.theme.Styles;
import io.e3fx.app.fx.Durations;
import io.e3fx.app.fx.EmptyState;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Subscriptions;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.fx.Ticking;
import io.e3fx.app.fx.TtlText;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ProblemTexts;
import io.e3fx.app.session.Result;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;

/** The leases of a cluster with their time counting down, the keys of the chosen one, and what can be done with it. */
public final class LeasesView extends BorderPane implements AutoCloseable {

    /** What the pane asks of the page around it. */
    public interface Actions {
        /** Shows a key in the tree. */
        void reveal(Key key);

        /** Puts the ID of a lease on the clipboard and says so. */
        void copy(Lease lease);

        /** Asks whether to end a lease with its keys, and does it. */
        void revoke(Lease lease);
    }

    private static final Duration TICK = Duration.ofMillis(500);
    private static final int NOT_IMPLEMENTED = 501;

    private final LeasesViewModel model;
    private final Texts texts;
    private final ProblemTexts sentences;
    private final Actions actions;
    private final TableView<Lease> table = new TableView<>();
    private final ListView<Key> keys = new ListView<>();
    private final EmptyState empty = new EmptyState();
    private final TextField time = new TextField();
    private final Label problem = Nodes.label("", "field-problem");
    private final Label remark = Nodes.label("", "remark");
    private final ToggleButton keep;
    private final Button grant;
    private final Button copy;
    private final Button revoke;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<Long> shown = Optional.empty();
    private boolean isReadOnly;
    private boolean isShowing;

    /** Shows the model; it is read while the pane is in a window. */
    public LeasesView(LeasesViewModel model, Texts texts, ProblemTexts sentences, Actions actions) {
        this.model = model;
        this.texts = texts;
        this.sentences = sentences;
        this.actions = actions;
        getStyleClass().add("leases");
        grant = Nodes.button(Icon.ADD, texts.get("leases.grant"), this::grant, Styles.ACCENT);
        grant.setId("leases-grant");
        keep = new ToggleButton(texts.get("leases.keep"));
        keep.setId("leases-keep");
        keep.setTooltip(new Tooltip(texts.get("leases.keep.tooltip")));
        keep.setOnAction(_ -> chosen().ifPresent(this::toggle));
        copy = Nodes.button(Icon.COPY, texts.get("leases.copy"), () -> chosen().ifPresent(actions::copy));
        copy.setId("leases-copy");
        revoke = Nodes.button(Icon.DELETE, texts.get("leases.revoke"), () -> chosen().ifPresent(actions::revoke));
        revoke.setId("leases-revoke");
        buildTable();
        buildKeys();
        SplitPane split = new SplitPane(table, keys);
        split.setDividerPositions(0.6);
        List.of(this, split, table, keys).forEach(part -> part.setMinHeight(0));
        setTop(bar());
        setCenter(split);
        setBottom(remark);
        Ticking ticking = new Ticking(TICK, model::tick);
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
        subscriptions.add(model.chosenProperty().subscribe(_ -> show()));
        subscriptions.add(model.keptProperty().subscribe(_ -> showChosen()));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Whether it is known that nothing can be changed. */
    public void setReadOnly(boolean isReadOnlyNow) {
        isReadOnly = isReadOnlyNow;
        time.setDisable(isReadOnly);
        grant.setDisable(isReadOnly);
        showChosen();
    }

    private HBox bar() {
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
        HBox bar = new HBox(time, grant, problem, Nodes.spacer(), keep, copy, revoke);
        List.of(grant, keep, copy, revoke).forEach(button -> button.setMinWidth(USE_PREF_SIZE));
        time.setMinWidth(USE_PREF_SIZE);
        bar.setAlignment(Pos.CENTER_LEFT);
        bar.getStyleClass().add("tool-head");
        return bar;
    }

    private void buildTable() {
        table.setId("leases-table");
        table.setAccessibleText(texts.get("leases.title"));
        table.getStyleClass().add(Styles.DENSE);
        table.getColumns().add(column("id", 190, lease -> constant(lease.name())));
        table.getColumns().add(column("left", 130, this::timeLeft));
        table.getColumns().add(column("granted", 110, lease -> constant(Durations.text(lease.granted()))));
        table.getColumns().add(column("keys", 80, lease -> constant(Texts.number(lease.keyCount()))));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        table.setPlaceholder(empty);
        table.getSelectionModel().selectedItemProperty().subscribe(lease -> {
            if (!isShowing && lease != null) {
                model.choose(lease.id());
            }
        });
    }

    private TableColumn<Lease, String> column(
            String name, double width, Function<Lease, ObservableValue<String>> text) {
        TableColumn<Lease, String> column = new TableColumn<>(texts.get("leases.column." + name));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> text.apply(row.getValue()));
        return column;
    }

    private static ObservableValue<String> constant(String text) {
        return new ReadOnlyStringWrapper(text);
    }

    private ObservableValue<String> timeLeft(Lease lease) {
        return Bindings.createStringBinding(
                () -> model.keptProperty().get().contains(lease.id())
                        ? texts.get("leases.kept")
                        : Durations.text(Duration.between(model.nowProperty().get(), lease.expiration())),
                model.nowProperty(),
                model.keptProperty());
    }

    private void buildKeys() {
        keys.setId("leases-keys");
        keys.setAccessibleText(texts.get("leases.keys"));
        keys.setPlaceholder(Nodes.label(texts.get("leases.keys.none"), "remark"));
        keys.setCellFactory(_ -> new KeyCell());
        keys.setOnKeyPressed(press -> {
            if (press.getCode() == KeyCode.ENTER) {
                Optional.ofNullable(keys.getSelectionModel().getSelectedItem()).ifPresent(actions::reveal);
                press.consume();
            }
        });
    }

    private Optional<Lease> chosen() {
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
            model.grant(granted, this::granted);
        });
    }

    private void granted(Result<Long> result) {
        grant.setDisable(isReadOnly);
        switch (result) {
            case Result.Done<Long> _ -> time.clear();
            case Result.Failed<Long>(Problem why) -> problem.setText(sentence(why));
        }
    }

    private void show() {
        isShowing = true;
        List<Lease> leases =
                model.listedProperty().get().map(ClusterLeases.Listed::leases).orElse(List.of());
        if (!leases.equals(table.getItems())) {
            table.getItems().setAll(leases);
        }
        Optional<Lease> chosen = model.chosenProperty()
                .get()
                .flatMap(id -> leases.stream().filter(one -> one.id() == id).findFirst());
        if (!chosen.equals(chosen())) {
            table.getSelectionModel().clearSelection();
            chosen.ifPresent(table.getSelectionModel()::select);
        }
        isShowing = false;
        Optional<Long> id = chosen.map(Lease::id);
        if (!id.equals(shown)) {
            shown = id;
            chosen.ifPresent(table::scrollTo);
        }
        showChosen();
        showRemark();
    }

    private void showChosen() {
        Optional<Lease> lease = chosen();
        List<Key> names = lease.map(Lease::keys).orElse(List.of());
        if (!names.equals(keys.getItems())) {
            keys.getItems().setAll(names);
        }
        keep.setDisable(isReadOnly || lease.isEmpty());
        copy.setDisable(lease.isEmpty());
        revoke.setDisable(isReadOnly || lease.isEmpty());
        keep.setSelected(lease.filter(one -> model.keptProperty().get().contains(one.id()))
                .isPresent());
    }

    private void showRemark() {
        Optional<Problem> why = model.problemProperty().get();
        Optional<ClusterLeases.Listed> listed = model.listedProperty().get();
        int leftOut = listed.map(ClusterLeases.Listed::leftOut).orElse(0);
        empty.say(
                Icon.CLOCK,
                texts.get(listed.isPresent() ? "leases.none.title" : "leases.title"),
                why.map(this::sentence)
                        .orElse(texts.get(listed.isPresent() ? "leases.none.sentence" : "tree.loading")));
        boolean isEmpty = table.getItems().isEmpty();
        remark.setText(why.filter(_ -> !isEmpty)
                .map(this::sentence)
                .orElse(leftOut > 0 ? texts.get("leases.leftOut", leftOut) : ""));
        Nodes.show(remark, !remark.getText().isEmpty());
    }

    private String sentence(Problem why) {
        return why instanceof Problem.NotEtcd reply && reply.httpStatus() == NOT_IMPLEMENTED
                ? texts.get("leases.unknown")
                : sentences.apply(why);
    }

    /** A key by the name that other programs know. */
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
