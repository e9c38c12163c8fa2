package io.e3fx.app.keys.events;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Columns;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.Event;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Watch;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** Lists key events, newest first, and shows the diff of the selected one. */
public final class EventsView extends BorderPane implements AutoCloseable {

    /** Actions that the pane delegates to the enclosing page. */
    public interface Actions {
        /** Shows this key. */
        void open(Key path);

        /** Lists the events of the key or directory that is selected on the page. */
        void followSelected();

        /** Whether the user is notified of other clients' changes at or below this path. */
        boolean isWatched(Key path);

        /** Toggles notifications for this path. */
        void mark(Key path);

        /** Whether this app caused the event. */
        boolean isOwn(Event event);
    }

    /** Keeps the column headers fully visible in a small window. */
    private static final double MIN_WIDTH = 100;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    private final Texts texts;
    private final FailureMessages failureMessages;
    private final Actions actions;
    private final TableView<ObservedEvent> table = new TableView<>();
    private final Label place = Nodes.label("", "section-title");
    private final Label past = Nodes.label("", "footer-text");
    private final ComparisonView comparison;
    private final Label hint;
    private final ToggleButton watch = new ToggleButton();
    private final Button further = new Button();
    private final HBox footer = new HBox(past, further);
    private Key followed = Key.ROOT;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates a view that activates the model while it is in a scene.
     *
     * @param comparison shows an event's diff; closed with this view
     */
    public EventsView(
            EventsViewModel model,
            Texts texts,
            FailureMessages failureMessages,
            Actions actions,
            ComparisonView comparison) {
        this.texts = texts;
        this.failureMessages = failureMessages;
        this.actions = actions;
        this.comparison = comparison;
        getStyleClass().add("events");
        buildTable();
        hint = Nodes.label(texts.get("events.hint"), "remark", "footer-text");
        hint.setWrapText(true);
        SplitPane split = new SplitPane(table, new StackPane(comparison, hint));
        split.setDividerPositions(0.62);
        for (Region part : new Region[] {table, split, this}) {
            part.setMinHeight(0);
        }
        setTop(bar(model));
        setCenter(split);
        buildFooter(model);
        subscriptions.add(
                sceneProperty().subscribe(scene -> model.watchedProperty().set(scene != null)));
        subscriptions.add(model.stateProperty().subscribe(this::show));
        subscriptions.add(table.getSelectionModel().selectedItemProperty().subscribe(_ -> showSelected()));
    }

    public void focus() {
        table.requestFocus();
    }

    /** Selects the newest event, which shows its diff. */
    public void showNewest() {
        table.requestFocus();
        table.getSelectionModel().clearAndSelect(0);
    }

    /** Updates which events are marked as this app's own, and the state of the watch button. */
    public void refresh() {
        table.refresh();
        watch.setSelected(actions.isWatched(followed));
    }

    @Override
    public void close() {
        subscriptions.close();
        comparison.close();
    }

    private HBox bar(EventsViewModel model) {
        place.setId("events-place");
        past.setId("events-past");
        for (Label label : new Label[] {place, past}) {
            label.setMinWidth(0);
            label.setTooltip(new Tooltip());
            label.getTooltip().textProperty().bind(label.textProperty());
        }
        ToggleButton pause = new ToggleButton(texts.get("events.pause"));
        pause.setId("events-pause");
        pause.setMinWidth(ToggleButton.USE_PREF_SIZE);
        pause.getStyleClass().add(Styles.SMALL);
        pause.selectedProperty().bindBidirectional(model.pausedProperty());
        var selected = Nodes.button(Icon.KEY, texts.get("events.chosen"), actions::followSelected, Styles.SMALL);
        selected.setId("events-chosen");
        selected.setMinWidth(ToggleButton.USE_PREF_SIZE);
        watch.setText(texts.get("events.watch"));
        watch.setGraphic(Icon.BELL.view());
        watch.setId("events-watch");
        watch.setTooltip(new Tooltip(texts.get("menu.watch")));
        watch.setMinWidth(ToggleButton.USE_PREF_SIZE);
        watch.getStyleClass().add(Styles.SMALL);
        watch.setOnAction(_ -> actions.mark(followed));
        HBox bar = new HBox(place, Nodes.spacer(), watch, pause, selected);
        bar.setAlignment(Pos.CENTER_LEFT);
        bar.getStyleClass().add("tool-head");
        return bar;
    }

    /** Builds the footer, which says how far back the list goes. */
    private void buildFooter(EventsViewModel model) {
        further.setId("events-further");
        further.setTooltip(new Tooltip(texts.get("past.further.cost")));
        further.setMinWidth(Button.USE_PREF_SIZE);
        further.getStyleClass().add(Styles.SMALL);
        further.setOnAction(_ -> {
            focus();
            model.searchFurther();
        });
        footer.setAlignment(Pos.CENTER_LEFT);
        footer.getStyleClass().add("tool-head");
        setBottom(footer);
    }

    private void buildTable() {
        table.setId("events-table");
        table.setAccessibleText(texts.get("events.accessible"));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        table.getColumns()
                .add(column(
                        "time",
                        90,
                        seen -> seen.seenAt().map(TIME::format).orElseGet(() -> texts.get("events.earlier"))));
        table.getColumns()
                .add(column("index", 100, seen -> Texts.number(seen.event().revision())));
        TableColumn<ObservedEvent, String> kind = column("kind", 115, seen -> texts.get("events." + seen.kind()));
        kind.setCellFactory(_ -> new KindCell());
        table.getColumns().add(kind);
        table.getColumns()
                .add(column("key", 250, seen -> seen.event().node().key().toString()));
        table.getColumns().add(column("own", 110, seen -> actions.isOwn(seen.event()) ? texts.get("events.own") : ""));
        table.getColumns()
                .add(column(
                        "value", 220, seen -> TreeEntry.of(seen.event().node()).valuePreview()));
        EmptyState empty = new EmptyState();
        empty.display(Icon.LIVE, texts.get("events.none.title"), texts.get("events.none.sentence"));
        table.setPlaceholder(empty);
        table.setRowFactory(_ -> row());
        table.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ENTER) {
                selected().ifPresent(this::open);
                press.consume();
            }
        });
    }

    private TableRow<ObservedEvent> row() {
        TableRow<ObservedEvent> row = new TableRow<>();
        row.addEventHandler(MouseEvent.MOUSE_CLICKED, _ -> {
            if (!row.isEmpty()) {
                open(row.getItem());
            }
        });
        return row;
    }

    private TableColumn<ObservedEvent, String> column(String name, double width, Function<ObservedEvent, String> text) {
        TableColumn<ObservedEvent, String> column = Columns.text(texts.get("events.column." + name), width, text);
        column.setMinWidth(Math.min(width, MIN_WIDTH));
        return column;
    }

    private void open(ObservedEvent seen) {
        actions.open(seen.event().node().key());
    }

    private Optional<ObservedEvent> selected() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem());
    }

    /** Preserves the selected event as new ones are added at the top. */
    private void show(EventsViewModel.State state) {
        followed = state.place().key();
        watch.setSelected(actions.isWatched(followed));
        String path = followed.toString();
        place.setText(texts.get(
                state.place().scope() == Watch.Scope.KEY ? "events.place.key" : "events.place.directory", path));
        past.setText(state.isTruncated() ? texts.get("events.cut", EventRing.MAX_EVENTS) : text(state.past()));
        Nodes.show(footer, !past.getText().isEmpty());
        if (state.past() instanceof EventsViewModel.Past.Read(var coverage)) {
            further.setText(CoverageTexts.action(coverage, texts));
            Nodes.show(further, !state.isTruncated() && !coverage.isExhaustive());
        } else {
            Nodes.show(further, false);
        }
        Optional<ObservedEvent> before = selected();
        table.getItems().setAll(state.events());
        before.ifPresent(table.getSelectionModel()::select);
    }

    private String text(EventsViewModel.Past known) {
        return switch (known) {
            case EventsViewModel.Past.Unavailable(var since) -> texts.get("events.since", TIME.format(since));
            case EventsViewModel.Past.Reading _ -> texts.get("past.reading");
            case EventsViewModel.Past.Read(var coverage) -> CoverageTexts.message(coverage, texts);
            case EventsViewModel.Past.Failed(var problem) -> failureMessages.apply(problem);
        };
    }

    private void showSelected() {
        Optional<Event> event = selected().map(ObservedEvent::event);
        Optional<Bytes> before = event.flatMap(Event::prevNode).flatMap(KeyNode::value);
        Optional<Bytes> after = event.map(Event::node).flatMap(KeyNode::value);
        boolean hasValue = before.isPresent() || after.isPresent();
        Nodes.show(comparison, hasValue);
        Nodes.show(hint, !hasValue);
        if (hasValue) {
            comparison.show(
                    texts.get("events.compare", Texts.number(event.orElseThrow().revision())),
                    before.orElse(Bytes.EMPTY),
                    after.orElse(Bytes.EMPTY));
        }
    }

    /** Shows the kind of event with its icon. */
    private static final class KindCell extends TableCell<ObservedEvent, String> {
        private final IconView glyph = new IconView(Icon.EDIT);

        @Override
        protected void updateItem(String text, boolean isEmpty) {
            super.updateItem(text, isEmpty);
            ObservedEvent seen = isEmpty ? null : getTableRow().getItem();
            setText(isEmpty ? null : text);
            if (seen != null) {
                glyph.show(icon(seen));
            }
            setGraphic(seen == null ? null : glyph);
        }

        private static Icon icon(ObservedEvent seen) {
            return switch (seen.kind()) {
                case CREATED -> seen.event().node() instanceof DirectoryNode ? Icon.ADD_DIRECTORY : Icon.ADD_KEY;
                case CHANGED -> Icon.EDIT;
                case DELETED -> Icon.DELETE;
                case EXPIRED -> Icon.CLOCK;
            };
        }
    }
}
