package io.e3fx.app.keys.events;

import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Watch;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/** Lists key events, newest first, and shows the diff of the selected one. */
final class EventsView extends BorderPane {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    private final Page page;
    private final Controls ui;
    private final Texts texts;
    private final Table<ObservedEvent> table;
    private final ComparisonView comparison;
    private final Label scopeLabel = Nodes.label("", "section-title");
    private final Label past = Nodes.label("", "footer-text");
    private final Button searchFurther = Nodes.unshrinkable(new Button());

    /** Creates the view, with the given buttons in its toolbar. */
    EventsView(Page page, EventsViewModel model, Node... buttons) {
        this.page = page;
        ui = page.controls("events");
        texts = ui.texts();
        comparison = new ComparisonView(page.context().background(), texts);
        table = ui.<ObservedEvent>table("table", "accessible")
                .column("time", 90, seen -> seen.seenAt().map(TIME::format).orElse(ui.text("earlier")))
                .column("index", 100, seen -> Texts.number(seen.event().revision()))
                .column("kind", 115, seen -> ui.text(seen.kind().name()), EventsView::drawKind)
                .column("key", 250, seen -> node(seen).path().toString())
                .column("own", 110, this::origin)
                .column("value", 220, seen -> TreeEntry.of(node(seen)).valuePreview())
                .onOpen(seen -> page.cluster().keys().reveal(node(seen).path()));
        table.empty().display(Icon.LIVE, ui.text("none.title"), ui.text("none.sentence"));
        Label hint = Nodes.shownWhen(
                Nodes.paragraph(ui.text("hint"), "remark", "footer-text"),
                comparison.visibleProperty().not());
        List.of(scopeLabel, past).forEach(Nodes::truncating);
        searchFurther.setTooltip(new Tooltip(texts.get("past.further.tooltip")));
        searchFurther.setOnAction(_ -> {
            table.requestFocus();
            model.searchFurther();
        });
        HBox bar = Nodes.row("tool-head", scopeLabel, Nodes.spacer());
        bar.getChildren().addAll(buttons);
        setTop(bar);
        setCenter(Nodes.masterDetail(table, new StackPane(comparison, hint), 0.62));
        setBottom(Nodes.shownWhen(
                Nodes.row("tool-head", past, ui.id("further", searchFurther)),
                past.textProperty().isNotEmpty()));
        setMinHeight(0);
        model.visibleProperty().bind(Nodes.onScreen(this));
        page.scope().add(comparison::close);
        page.scope().watch(model.stateProperty(), this::show);
        page.scope().onChange(this::showSelected, table.selectedProperty());
    }

    Table<ObservedEvent> table() {
        return table;
    }

    private static KeyNode node(ObservedEvent seen) {
        return seen.event().node();
    }

    private String origin(ObservedEvent seen) {
        return page.cluster().isOwn(node(seen).path(), seen.event().revision()) ? ui.text("own") : "";
    }

    private void show(EventsViewModel.State state) {
        String path = state.watch().key().toString();
        scopeLabel.setText(texts.get(
                state.watch().scope() == Watch.Scope.KEY ? "events.place.key" : "events.place.directory", path));
        past.setText(state.isTruncated() ? texts.get("events.cut", EventRing.MAX_EVENTS) : text(state.past()));

        if (state.past() instanceof EventsViewModel.Past.Read(var coverage)) {
            searchFurther.setText(CoverageTexts.action(coverage, texts));
            Nodes.show(searchFurther, !state.isTruncated() && !coverage.isExhaustive());
        } else {
            Nodes.show(searchFurther, false);
        }
        table.setRows(state.events());
    }

    private String text(EventsViewModel.Past known) {
        return switch (known) {
            case EventsViewModel.Past.Unavailable(var since) -> texts.get("events.since", TIME.format(since));
            case EventsViewModel.Past.Reading _ -> texts.get("past.reading");
            case EventsViewModel.Past.Read(var coverage) -> CoverageTexts.message(coverage, texts);
            case EventsViewModel.Past.Failed(var problem) -> page.describe(problem);
        };
    }

    private void showSelected() {
        Optional<Event> event = table.selected().map(ObservedEvent::event);
        Optional<Bytes> before = event.flatMap(Event::prevNode).flatMap(KeyNode::value);
        Optional<Bytes> after = event.map(Event::node).flatMap(KeyNode::value);
        boolean hasValue = before.isPresent() || after.isPresent();
        Nodes.show(comparison, hasValue);

        if (hasValue) {
            comparison.show(
                    texts.get("events.compare", Texts.number(event.orElseThrow().revision())),
                    before.orElse(Bytes.EMPTY),
                    after.orElse(Bytes.EMPTY));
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
