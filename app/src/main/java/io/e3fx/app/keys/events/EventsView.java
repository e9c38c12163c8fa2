package io.e3fx.app.keys.events;

import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/** Lists key events, newest first, and shows the diff of the selected one. */
final class EventsView extends BorderPane {

    private static final double MIN_DIFF_WIDTH = 300;
    private static final double MIN_WIDTH_FOR_LABELS = 800;
    private static final double TABLE_SHARE = 0.62;

    private final Page page;
    private final Controls ui;
    private final Texts texts;
    private final EventNotes notes;
    private final Table<ObservedEvent> table;
    private final ComparisonView comparison;
    private final Label scopeLabel = Nodes.label("", "section-title");
    private final Label past = Nodes.label("", "footer-text");
    private final Label hint = Nodes.paragraph("", "remark", "footer-text");
    private final Latest previousValue;
    private final ChangeSummaries<ObservedEvent> summaries;
    private final ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
    private Optional<Event> selected = Optional.empty();
    private final Button searchFurther = Nodes.unshrinkable(new Button());

    /** Creates the view, with the given buttons in its toolbar. */
    EventsView(Page page, EventsViewModel model, ButtonBase... buttons) {
        this.page = page;
        ui = page.controls("events");
        texts = ui.texts();
        notes = new EventNotes(page);
        comparison = new ComparisonView(page.context().background(), texts);
        comparison.omitSummary();
        var source = new ChangeSummaries.Source<>(
                this::visibleUpdates, EventsView::idOf, this::valuesOf, () -> table().redraw());
        summaries = new ChangeSummaries<>(
                source, ChangeSummaries.READ_DELAY, page.context().background(), texts);
        table = ui.<ObservedEvent>table("table", "accessible")
                .column("time", 85, seen -> seen.seenAt().map(Texts::time).orElse(ui.text("earlier")))
                .hiddenBelow(500)
                .revisionColumn("index", seen -> Texts.number(seen.event().revision()))
                .hiddenBelow(680)
                .column("kind", 115, seen -> ui.text(seen.kind().name()), EventsView::drawKind)
                .hiddenBelow(400)
                .keyColumn("key", 400, seen -> node(seen).path().toString())
                .column("own", 110, this::origin)
                .hiddenBelow(760)
                .column("value", 330, this::change)
                .identifiedBy(EventsView::idOf)
                .onOpen(seen -> page.cluster().keys().reveal(rowOf(seen)));
        // Only the key and the change shrink in a narrow window.
        Stream.of(0, 1, 2, 4).map(table.getColumns()::get).forEach(column -> column.setMinWidth(column.getPrefWidth()));
        table.empty().display(Icon.LIVE, "", "");
        previousValue = new Latest(page.context().background());
        Nodes.shownWhen(hint, comparison.visibleProperty().not());
        List.of(scopeLabel, past).forEach(Nodes::truncating);
        searchFurther.setTooltip(new Tooltip(texts.get("past.further.tooltip")));
        searchFurther.setOnAction(_ -> {
            table.requestFocus();
            model.searchFurther();
        });
        TextField filter = ui.filter("filter");
        filter.textProperty().bindBidirectional(model.filterProperty());
        Nodes.onKey(filter, KeyCode.DOWN, this::focusRows);
        filter.setOnAction(_ -> focusRows());
        HBox bar =
                new WrappingRow("tool-head", filter, scopeLabel, Nodes.spacer(), past, ui.id("further", searchFurther));
        bar.getChildren().addAll(buttons);
        widthProperty().subscribe(width -> abbreviate(List.of(buttons), width.doubleValue() < MIN_WIDTH_FOR_LABELS));
        setTop(bar);
        comparison.setMinSize(0, 0);
        StackPane diff = new StackPane(comparison, hint);
        diff.setMinWidth(MIN_DIFF_WIDTH);
        SplitPane split = Nodes.masterDetail(table, diff, TABLE_SHARE);
        // Until an event is selected, the keys get the space of the diff.
        page.scope().watch(table.selectedProperty().map(Optional::isPresent), isSelected -> {
            split.getItems().remove(diff);
            if (isSelected) {
                split.getItems().add(diff);
                split.setDividerPositions(TABLE_SHARE);
            }
        });
        setCenter(split);
        setMinHeight(0);
        model.visibleProperty().bind(isOnScreen);
        page.scope().add(comparison::close);
        page.scope().add(summaries::close);
        page.scope().add(previousValue::cancel);
        page.scope().watch(model.stateProperty(), this::show);
        page.scope().onChange(this::showSelected, table.selectedProperty());
    }

    Table<ObservedEvent> table() {
        return table;
    }

    /** In a narrow pane, a button that has an icon omits its label, so that the header stays on one line. */
    private static void abbreviate(List<ButtonBase> buttons, boolean isNarrow) {
        for (ButtonBase button : buttons) {
            boolean omitsLabel = isNarrow && button.getGraphic() != null;
            button.setContentDisplay(omitsLabel ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT);
        }
    }

    private void focusRows() {
        if (!table.getItems().isEmpty()) {
            table.ensureSelection();
            table.requestFocus();
        }
    }

    private static KeyNode node(ObservedEvent seen) {
        return seen.event().node();
    }

    /** An event has a key's plain path, which in the tree may be that of a directory. */
    TreePath rowOf(ObservedEvent seen) {
        if (node(seen) instanceof KeyRow row && !KeyEntry.isMarker(row)) {
            return page.cluster().rowOf(row.path().key());
        }
        return node(seen).path();
    }

    private String change(ObservedEvent seen) {
        Optional<String> summary = seen.event().isUpdate() ? summaries.of(seen) : Optional.empty();
        return summary.orElseGet(() -> TreeEntry.of(node(seen)).valuePreview());
    }

    /** The events on screen that replaced a value. */
    private List<ObservedEvent> visibleUpdates() {
        return isOnScreen.getValue()
                ? table.visibleRows().stream()
                        .filter(seen -> seen.event().isUpdate())
                        .toList()
                : List.of();
    }

    /** Identifies an event without holding its value. */
    static Object idOf(ObservedEvent seen) {
        return List.of(node(seen).path(), seen.event().revision());
    }

    /** Returns a call that gets the values before and after an update. */
    Retries.Call<Optional<ChangeSummaries.Values>> valuesOf(ObservedEvent seen) {
        Retries.Call<Optional<Bytes>> previous = previousValue(seen.event());
        EncryptionKeys encryption = page.context().choices().encryption();
        return () -> ChangeSummaries.Values.of(
                        node(seen).path().key(), previous.call(), node(seen).value())
                .map(both -> both.decrypted(encryption));
    }

    /** The v3 watch omits the previous value. It is taken from the list if possible, and read at its revision if not. */
    private Retries.Call<Optional<Bytes>> previousValue(Event event) {
        Optional<PastRevisions> revisions = page.session().pastRevisions();
        Optional<KeyNode> known = event.prevNode()
                .or(() -> table.getItems().stream()
                        .map(EventsView::node)
                        .filter(earlier -> precedes(earlier, event.node()))
                        .findFirst());
        if (known.isPresent() || revisions.isEmpty()) {
            return () -> known.flatMap(KeyNode::value);
        }
        List<Key> key = List.of(event.node().path().key());
        return () -> revisions.get().keysAt(event.revision() - 1).readAll(key).stream()
                .findFirst()
                .flatMap(KeyEntry::value);
    }

    /** The list may have gaps, so only the version number proves that no write lies between the two. */
    private static boolean precedes(KeyNode earlier, KeyNode later) {
        if (!(earlier instanceof KeyRow first && later instanceof KeyRow second)
                || first.value().isEmpty()) {
            return false;
        }
        boolean isSameKey = first.createRevision() == second.createRevision()
                && first.path().equals(second.path());
        return isSameKey && first.entry().version() + 1 == second.entry().version();
    }

    private String origin(ObservedEvent seen) {
        return page.cluster().isOwn(node(seen).path(), seen.event().revision()) ? ui.text("own") : "";
    }

    private void show(EventsViewModel.State state) {
        scopeLabel.setText(notes.title(state));
        past.setText(notes.note(state));
        Optional<String> action = notes.action(state);
        action.ifPresent(searchFurther::setText);
        Nodes.show(searchFurther, action.isPresent());
        if (state.filter() instanceof EventFilter.None) {
            table.empty().setTexts(ui.text("none.title"), ui.text("none.sentence"));
        } else {
            table.empty().setTexts(ui.text("none.filtered"), "");
        }
        table.setRows(state.events());
    }

    private void showSelected() {
        Optional<Event> event = table.selected().map(ObservedEvent::event);
        if (event.isPresent() && event.equals(selected)) {
            return;
        }
        selected = event;
        previousValue.cancel();
        showHint(ui.text("hint"));
        event.ifPresent(this::readPrevious);
    }

    /** Shows the event's diff. */
    private void readPrevious(Event event) {
        Optional<PastRevisions> revisions = page.session().pastRevisions();
        boolean hadValue = event.node() instanceof KeyRow && (event.isDelete() || event.isUpdate());
        if (!hadValue || event.prevNode().isPresent() || revisions.isEmpty()) {
            compare(event, event.prevNode().flatMap(KeyNode::value));
            return;
        }
        showHint(ui.text("previous.reading"));
        previousValue.request(
                previousValue(event),
                found -> found.ifPresentOrElse(
                        value -> compare(event, Optional.of(value)), () -> showHint(ui.text("previous.missing"))),
                failure -> showHint(
                        failure.is(Reason.COMPACTED)
                                ? ui.text("previous.compacted")
                                : ui.text("previous.failed", page.describe(failure))));
    }

    private void showHint(String text) {
        hint.setText(text);
        Nodes.show(comparison, false);
    }

    private void compare(Event event, Optional<Bytes> before) {
        Optional<Bytes> after = event.node().value();
        if (before.isPresent() || after.isPresent()) {
            Nodes.show(comparison, true);
            comparison.show(
                    texts.get("events.compare", Texts.number(event.revision())),
                    page.context()
                            .decrypted(
                                    event.node().path().key(), before.orElse(Bytes.EMPTY), after.orElse(Bytes.EMPTY)));
        }
    }

    private static void drawKind(Labeled cell, ObservedEvent seen) {
        IconView glyph = (IconView) cell.getProperties().computeIfAbsent("glyph", _ -> Icon.EDIT.view());
        glyph.show(icon(seen));
        cell.setGraphic(glyph);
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
