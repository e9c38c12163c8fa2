package io.e3fx.app.keys.search;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.Key;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.transformation.SortedList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;

/** The Search pane: the form, the table of hits, and actions on the selected hits. */
public final class SearchView extends BorderPane implements AutoCloseable {

    /** Actions that the pane delegates to the enclosing page. */
    public interface Actions {
        /** Shows a key or directory. */
        void open(Key key);

        /** Copies the text to the clipboard and notifies the user. */
        void copy(String text);

        /** Deletes the keys and directories after confirmation. */
        void delete(List<Key> keys);

        /** Prompts for a new TTL for the keys. */
        void changeTtl(List<Key> keys);

        /** Extends the keys' TTLs. */
        void extend(List<Key> keys, Duration more);

        /** Removes the keys' TTLs. */
        void removeTtl(List<Key> keys);
    }

    /** Keeps the column headers fully visible in a small window. */
    private static final double MIN_WIDTH = 105;

    /** The time that one click adds to a TTL. */
    private static final Duration TTL_EXTENSION = Duration.ofHours(1);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private final SearchViewModel model;
    private final Texts texts;
    private final FailureMessages failureMessages;
    private final Actions actions;
    private final Scheduler clock;
    private boolean isCountingDown = true;
    private final SearchForm form;
    private final TableView<Hit> table = new TableView<>();
    private final TableColumn<Hit, Hit> timeLeft;
    private final Label empty = Nodes.label("", "remark");
    private final Label status = Nodes.label("", "find-count");
    private final Ticker ticking;
    private final Subscriptions subscriptions = new Subscriptions();

    /** Creates the view. Closing it also closes the model. */
    public SearchView(
            SearchViewModel model, Texts texts, FailureMessages failureMessages, Actions actions, Scheduler clock) {
        this.model = model;
        this.texts = texts;
        this.failureMessages = failureMessages;
        this.actions = actions;
        this.clock = clock;
        form = new SearchForm(texts, model.top(), this::search, model::stop);
        timeLeft = column(
                "left",
                110,
                this::left,
                Comparator.comparing(hit -> hit.expiration().orElse(Instant.MAX)));
        getStyleClass().add("search");
        buildTable();
        status.setId("search-status");
        status.setMinWidth(0);
        status.setTooltip(new Tooltip());
        status.getTooltip().textProperty().bind(status.textProperty());
        form.addBeside(
                status,
                Nodes.spacer(),
                timed(action(Icon.ADD, "extend", () -> actions.extend(selectedKeys(), TTL_EXTENSION))),
                timed(action(Icon.CHECK, "keep", () -> actions.removeTtl(selectedKeys()))),
                action(Icon.COPY, "copy", this::copy),
                action(Icon.CLOCK, "time", () -> actions.changeTtl(selectedKeys())),
                action(Icon.DELETE, "delete", () -> actions.delete(selectedKeys())));
        for (Region part : new Region[] {table, this}) {
            part.setMinHeight(0);
        }
        setTop(form);
        setCenter(table);
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        ticking = new Ticker(clock, TICK, this::tick);
        subscriptions.add(ticking::stop);
        subscriptions.add(sceneProperty().subscribe(scene -> {
            if (scene == null) {
                ticking.stop();
            } else {
                ticking.play();
            }
        }));
        subscriptions.add(model.stateProperty().subscribe(_ -> show()));
        subscriptions.add(model.scannedProperty().subscribe(_ -> show()));
        subscriptions.add(model.hits().subscribe(this::show));
    }

    /** Restricts the search to this directory and focuses the query field. */
    public void prompt(Key directory) {
        form.prompt(directory);
    }

    /** Searches for keys that expire within the selected time, or within an hour if none is selected. */
    public void searchExpiring() {
        form.searchExpiring();
    }

    /** Applies watch updates, preserving the selection when a new TTL reorders the rows. */
    public void accept(List<WatchUpdate> updates) {
        Set<Key> before = Set.copyOf(selectedKeys());
        if (model.accept(updates)) {
            reselect(before);
        }
    }

    private void reselect(Set<Key> keys) {
        if (!keys.isEmpty()) {
            table.getSelectionModel().clearSelection();
            table.getItems().stream()
                    .filter(hit -> keys.contains(hit.key()))
                    .forEach(table.getSelectionModel()::select);
        }
    }

    @Override
    public void close() {
        subscriptions.close();
        model.close();
    }

    private void search(SearchInput input) {
        boolean isTimed = input.choices().lifetime() != SearchInput.Lifetime.ANY;
        if (isTimed && !timeLeft.isVisible()) {
            table.getSortOrder().setAll(List.of(timeLeft));
        } else if (!isTimed) {
            table.getSortOrder().remove(timeLeft);
        }
        timeLeft.setVisible(isTimed);
        model.search(input);
    }

    private void buildTable() {
        table.setId("search-table");
        table.setAccessibleText(texts.get("search.accessible"));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        TableColumn<Hit, Hit> key = column("key", 380, hit -> hit.key().toString(), Comparator.comparing(Hit::key));
        key.setCellFactory(_ -> new KeyCell());
        table.getColumns().add(key);
        table.getColumns().add(timeLeft);
        table.getColumns()
                .add(column(
                        "index",
                        MIN_WIDTH,
                        hit -> hit.modRevision() == 0 ? "" : Texts.number(hit.modRevision()),
                        Comparator.comparingLong(Hit::modRevision)));
        table.getColumns().add(column("value", 420, Hit::excerpt, Comparator.comparing(Hit::excerpt)));
        timeLeft.setVisible(false);
        SortedList<Hit> sorted = new SortedList<>(model.hits());
        sorted.comparatorProperty().bind(table.comparatorProperty());
        table.setItems(sorted);
        empty.setWrapText(true);
        table.setPlaceholder(empty);
        table.setRowFactory(_ -> row());
    }

    private TableColumn<Hit, Hit> column(String name, double width, Function<Hit, String> text, Comparator<Hit> order) {
        TableColumn<Hit, Hit> column = new TableColumn<>(texts.get("search.column." + name));
        column.setPrefWidth(width);
        column.setMinWidth(Math.min(width, MIN_WIDTH));
        column.setReorderable(false);
        column.setComparator(order);
        column.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(row.getValue()));
        column.setCellFactory(_ -> new TextCell(text));
        return column;
    }

    private TableRow<Hit> row() {
        TableRow<Hit> row = new TableRow<>();
        row.addEventHandler(MouseEvent.MOUSE_CLICKED, click -> {
            boolean isSelecting = click.isShortcutDown() || click.isShiftDown();
            if (!row.isEmpty() && !isSelecting && click.getButton() == MouseButton.PRIMARY) {
                actions.open(row.getItem().key());
            }
        });
        return row;
    }

    private Button action(Icon icon, String name, Runnable action) {
        Button button = Nodes.button(icon, texts.get("search." + name), action, Styles.SMALL);
        button.setId("search-" + name);
        button.setMinWidth(USE_PREF_SIZE);
        button.disableProperty()
                .bind(table.getSelectionModel().selectedItemProperty().isNull());
        return button;
    }

    /** Shows the button only while the TTL column is visible. */
    private Button timed(Button button) {
        return Nodes.shownWhen(button, timeLeft.visibleProperty());
    }

    private List<Key> selectedKeys() {
        return table.getSelectionModel().getSelectedItems().stream()
                .map(Hit::key)
                .toList();
    }

    /** Copies one line per selected hit, with its key and value excerpt. */
    private void copy() {
        actions.copy(String.join(
                "\n",
                table.getSelectionModel().getSelectedItems().stream()
                        .map(hit -> hit.excerpt().isEmpty()
                                ? hit.key().text()
                                : hit.key().text() + "\t" + hit.excerpt())
                        .toList()));
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.ESCAPE && model.stateProperty().get() instanceof State.Running) {
            model.stop();
            press.consume();
        } else if (table.isFocused() && !selectedKeys().isEmpty()) {
            if (press.getCode() == KeyCode.ENTER) {
                actions.open(table.getSelectionModel().getSelectedItem().key());
                press.consume();
            } else if (Shortcuts.isDelete(press)) {
                actions.delete(selectedKeys());
                press.consume();
            } else if (COPY.match(press)) {
                copy();
                press.consume();
            }
        }
    }

    /** Shows no remaining TTLs, for the keys of a snapshot. */
    void stopCountdown() {
        isCountingDown = false;
    }

    private String left(Hit hit) {
        if (!isCountingDown) {
            return hit.lease() == 0 ? "" : texts.get("details.lease");
        }
        return hit.expiration()
                .map(end -> Durations.text(Duration.between(clock.instant(), end)))
                .orElse(hit.hasUnknownTtl() ? texts.get("details.lease") : "");
    }

    /** Updates the countdowns in place. Recreating the cells would lose a click in progress. */
    private void tick() {
        model.tick(clock.instant(), update -> {
            Set<Key> before = Set.copyOf(selectedKeys());
            update.run();
            reselect(before);
        });
        if (timeLeft.isVisible()) {
            for (Node cell : table.lookupAll(".table-cell")) {
                if (cell instanceof TextCell written && timeLeft.equals(written.getTableColumn())) {
                    written.updateItem(written.getItem(), written.isEmpty());
                }
            }
        }
    }

    private void show() {
        State now = model.stateProperty().get();
        form.showRunning(now instanceof State.Running);
        Optional<String> problem = problem(now);
        Nodes.style(status, "field-problem", problem.isPresent());
        String counted = texts.get(
                "search.counted", model.hits().size(), model.scannedProperty().get());
        status.setText(
                now instanceof State.None
                        ? ""
                        : problem.map(reason -> counted + ". " + reason).orElse(counted));
        boolean isNothing = now instanceof State.Ended && problem.isEmpty();
        String kind = isNothing ? "nothing" : now instanceof State.Running ? "running" : "none";
        empty.setText(texts.get("search." + kind));
    }

    /** Returns the reason why the results are incomplete, if they are. */
    private Optional<String> problem(State state) {
        return switch (state) {
            case State.None _, State.Running _ -> Optional.empty();
            case State.InvalidPattern(String message) -> Optional.of(texts.get("search.wrong", message));
            case State.Stopped _ -> Optional.of(texts.get("search.stopped"));
            case State.Failed(var reason) -> Optional.of(failureMessages.apply(reason));
            case State.Ended(Search.End end) ->
                switch (end) {
                    case Search.End.Done(int denied) when denied == 0 -> Optional.empty();
                    case Search.End.Done(int denied) -> Optional.of(texts.get("search.refused", denied));
                    case Search.End.Full _ -> Optional.of(texts.get("search.full"));
                    case Search.End.TooSlow(Key key) -> Optional.of(texts.get("search.tooSlow", key.toString()));
                };
        };
    }

    private static class TextCell extends TableCell<Hit, Hit> {
        private final Function<Hit, String> text;

        TextCell(Function<Hit, String> text) {
            this.text = text;
        }

        @Override
        protected void updateItem(Hit hit, boolean isEmpty) {
            super.updateItem(hit, isEmpty);
            setText(isEmpty || hit == null ? null : text.apply(hit));
        }
    }

    /** Shows the path with a key or directory icon. */
    private static final class KeyCell extends TextCell {
        private final IconView glyph = new IconView(Icon.KEY);

        KeyCell() {
            super(hit -> hit.key().toString());
        }

        @Override
        protected void updateItem(Hit hit, boolean isEmpty) {
            super.updateItem(hit, isEmpty);
            glyph.show(hit != null && hit.isDirectory() ? Icon.DIRECTORY : Icon.KEY);
            setGraphic(isEmpty || hit == null ? null : glyph);
        }
    }
}
