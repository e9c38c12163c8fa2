package io.e3fx.app.keys.search;

import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.NextFrame;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RowClicks;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ListView;
import javafx.scene.control.MultipleSelectionModel;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;

/** The list of results. Selecting results sets the page's selection, so that all key commands apply to them. */
final class SearchView extends BorderPane {
    private final Page page;
    private final KeyTreeViewModel keys;
    private final SearchViewModel model;
    private final SearchForm form;
    private final CommandTable commands;
    private final Consumer<Hit> open;
    private final ListView<Hit> list = new ListView<>();
    private final MultipleSelectionModel<Hit> selection = list.getSelectionModel();

    private final HitValues values;
    private final ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
    private Consumer<Hit> onSelected = _ -> {};
    private Function<TreePath, Charset> charsets = _ -> StandardCharsets.UTF_8;
    private boolean isUpdating;

    SearchView(
            Page page,
            KeyTreeViewModel keys,
            SearchViewModel model,
            SearchForm form,
            CommandTable commands,
            OperationCommands operations,
            Consumer<Hit> open) {
        this.page = page;
        this.keys = keys;
        this.model = model;
        this.form = form;
        this.commands = commands;
        this.open = open;
        values = model.values();
        values.setView(this::hitsOnScreen, this::refreshCells);
        page.scope().add(isOnScreen.subscribe((_, _) -> refreshCells()));
        getStyleClass().add("search");
        list.setId("search-results");
        list.setAccessibleText(page.text("search.accessible"));
        list.setCellFactory(_ -> cell());
        RowClicks.onDoubleClick(list, open);
        list.setMinHeight(0);
        list.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        selection.setSelectionMode(SelectionMode.MULTIPLE);
        selection.getSelectedIndices().subscribe(() -> update(this::publishSelection));
        selection.selectedItemProperty().subscribe((_, _) -> update(this::publishSelection));
        page.scope().add(keys.selectionProperty().subscribe((_, _) -> update(selection::clearSelection)));
        page.scope().onChange(() -> update(this::showHits), model.resultsProperty(), form.order());
        model.resultsProperty().map(SearchViewModel.Results::state).subscribe((_, _) -> refreshCells());
        form.order().subscribe((_, _) -> refreshCells());
        page.scope().add(keys.subscribe((_, _) -> refreshCells()));
        ObservableValue<Boolean> hasTtls = model.resultsProperty().map(_ -> hasTtlFilter());
        HitActions actions = new HitActions(page, commands, operations, selection.getSelectedItems(), hasTtls);
        actions.visibleProperty().subscribe((_, _) -> new NextFrame(this::keepSelectionInView).start());
        setCenter(list);
        setBottom(actions);
        Ticker ticker = new Ticker(page.context().clock(), Duration.ofSeconds(1), this::tick);
        page.scope().add(ticker::stop);
        hasTtls.subscribe(ticker::setPlaying);
    }

    ListView<Hit> list() {
        return list;
    }

    /** Adds what runs after the user has selected a hit. */
    void onSelected(Consumer<Hit> listener) {
        onSelected = onSelected.andThen(listener);
    }

    /** Sets where Replace learns the charset that the user has selected for a key. */
    void setCharsets(Function<TreePath, Charset> selected) {
        charsets = selected;
    }

    /** Selects only this hit, and focuses the list. */
    void select(Hit hit) {
        int index = list.getItems().indexOf(hit);
        selection.clearAndSelect(index);
        list.scrollTo(Math.max(0, index - 2));
        list.requestFocus();
    }

    /** Runs a change to the list, ignoring the selection events that it causes. */
    private void update(Runnable change) {
        if (!isUpdating) {
            isUpdating = true;
            try {
                change.run();
            } finally {
                isUpdating = false;
            }
        }
    }

    private void showHits() {
        List<Hit> hits = model.resultsProperty().get().hits().stream()
                .sorted(form.order().getValue().comparator())
                .toList();
        if (hits.equals(list.getItems())) {
            return;
        }
        Map<TreePath, Long> before = selectedRows();
        Set<TreePath> ids = selection.getSelectedItems().stream().map(Hit::id).collect(Collectors.toSet());
        Optional<TreePath> shown = keys.selectedProperty().get();
        selection.clearSelection();
        list.getItems().setAll(hits);
        int[] kept = IntStream.range(0, hits.size())
                .filter(index -> ids.contains(hits.get(index).id()))
                .toArray();
        if (kept.length > 0) {
            selection.selectIndices(kept[0], kept);
            Arrays.stream(kept)
                    .filter(index -> shown.equals(Optional.of(hits.get(index).key())))
                    .forEach(selection::select);
        }
        if (!before.equals(selectedRows()) || before.isEmpty()) {
            keys.selection()
                    .updateFound(selection.getSelectedItems().stream()
                            .map(Hit::entry)
                            .toList());
        }
    }

    private void publishSelection() {

        List<Hit> hits = List.copyOf(selection.getSelectedItems());
        Hit lead = selection.getSelectedItem();
        if (!hits.isEmpty()) {
            Hit shown = lead != null && hits.contains(lead) ? lead : hits.getLast();
            keys.selection().selectFound(hits.stream().map(Hit::entry).toList(), shown.key());
            onSelected.accept(shown);
        } else {
            keys.selection().updateFound(List.of());
        }
    }

    /** The selected hits with their mod revisions. */
    private Map<TreePath, Long> selectedRows() {
        return selection.getSelectedItems().stream().collect(Collectors.toMap(Hit::key, Hit::modRevision, Math::min));
    }

    private HitCell cell() {
        return new HitCell(
                page,
                keys,
                hit -> model.state() instanceof State.Bookmarks
                        ? Icon.STAR
                        : hit.isDirectory() ? Icon.DIRECTORY : Icon.KEY,
                this::badge,
                this::value);
    }

    /** The row of actions may have covered the result that was just selected. */
    private void keepSelectionInView() {
        layout();
        if (!selection.isEmpty() && list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
            flow.scrollTo(selection.getSelectedIndex());
        }
    }

    /** Creates the link that replaces text in the selected results, or else in all. So it needs no selection. */
    Node replaceLink(OperationCommands operations, Runnable onUse) {
        Hyperlink link = page.controls("search").named("replace", new Hyperlink());
        link.setOnAction(_ -> {
            link.setVisited(false);
            onUse.run();
            new ReplaceDialog(page, operations, form.input(), selection.getSelectedItems(), list.getItems(), charsets)
                    .show();
        });
        page.scope().onChange(() -> updateReplace(link), model.resultsProperty(), selection.selectedItemProperty());
        return link;
    }

    private void updateReplace(Node link) {
        boolean hasResults = !list.getItems().isEmpty() && !(model.state() instanceof State.Waiting);
        Nodes.show(
                link,
                form.input().searchesValues() && hasResults && !page.session().isSnapshot());
        List<Hit> hits = selection.isEmpty() ? list.getItems() : selection.getSelectedItems();
        link.setDisable(model.state() instanceof State.Running || hits.stream().allMatch(Hit::isDirectory));
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.UP && !press.isShiftDown() && selection.getSelectedIndex() <= 0) {
            form.field().requestFocus();
        } else if (selection.isEmpty()) {
            return;
        } else if (press.getCode() == KeyCode.ENTER) {
            open.accept(selection.getSelectedItem());
        } else if (press.getCode() == KeyCode.F2) {
            // Run the command here, because the list would consume F2 before the menu sees it.
            commands.run(AppCommand.EDIT);
        } else if (Shortcuts.isDelete(press)) {
            commands.run(AppCommand.DELETE);

        } else {
            return;
        }
        press.consume();
    }

    private boolean hasTtlFilter() {
        return form.input().choices().lifetime() != SearchInput.Lifetime.ANY;
    }

    /** A key's line is there before its value is read, so that the rows do not move under the pointer. */
    private Optional<String> value(Hit hit) {
        if (!hit.excerpt().isEmpty()) {
            return Optional.of(hit.excerpt());
        }
        if (hit.isDirectory() || !model.omitsValues()) {
            return Optional.empty();
        }
        return Optional.of(values.of(hit));
    }

    private List<Hit> hitsOnScreen() {
        return isOnScreen.getValue() ? Table.visibleRows(list, list.getItems()) : List.of();
    }

    private String badge(Hit hit) {
        if (form.order().getValue() == Hit.Order.MODIFIED) {
            return hit.modRevision() == 0 ? "" : Texts.number(hit.modRevision());
        }
        if (!hasTtlFilter()) {
            return "";
        }
        boolean countsDown =
                !page.session().isSnapshot() && !page.cluster().source().isPast();
        Texts texts = page.context().texts();
        Instant now = page.context().clock().instant();
        Optional<String> left = hit.lease() != 0
                ? model.timeLeft(hit.lease()).map(time -> time.text(texts))
                : hit.expiration().map(end -> texts.duration(Duration.between(now, end)));
        return left.filter(_ -> countsDown).orElseGet(() -> page.text("details.lease"));
    }

    private void tick() {
        if (!isOnScreen.getValue()) {
            return;
        }
        model.showTtls(list.lookupAll(".list-cell").stream()
                .flatMap(node -> node instanceof HitCell cell && cell.isVisible()
                        ? Stream.ofNullable(cell.getItem())
                        : Stream.empty())
                .map(Hit::lease)
                .toList());
        refreshCells();
    }

    private void refreshCells() {
        for (Node node : list.lookupAll(".list-cell")) {
            if (node instanceof HitCell cell) {
                cell.refresh();
            }
        }
    }
}
