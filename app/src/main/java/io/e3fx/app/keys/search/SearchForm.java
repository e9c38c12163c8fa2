package io.e3fx.app.keys.search;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.ChoiceNames;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The input form of the Search pane. */
final class SearchForm extends VBox {

    private final Texts texts;
    private final HBox first;
    private final Key top;
    private final Consumer<SearchInput> search;
    private final TextField words = new TextField();
    private final ToggleButton matchesCase;
    private final ToggleButton isExpression;
    private final ComboBox<Query.Place> place;
    private final ComboBox<SearchInput.Lifetime> lifetime;
    private final ComboBox<SearchInput.Size> size;
    private final ComboBox<SearchInput.Change> change;
    private final Button directory;
    private final Button start;
    private final Button stop;
    private Key below;

    /**
     * Creates an empty form.
     *
     * @param top the page's top directory
     * @param search receives the submitted input
     */
    SearchForm(Texts texts, Key top, Consumer<SearchInput> search, Runnable stopping) {
        this.texts = texts;
        this.top = top;
        this.below = top;
        this.search = search;
        getStyleClass().add("find-bar");
        words.setId("search-words");
        words.setPromptText(texts.get("search.words"));
        words.setAccessibleText(texts.get("search.words"));
        words.getStyleClass().add(Styles.SMALL);
        words.setMinWidth(120);
        words.setMaxWidth(420);
        words.setOnAction(_ -> search());
        HBox.setHgrow(words, Priority.ALWAYS);
        matchesCase = toggle("find.case", "search-case");
        isExpression = toggle("find.expression", "search-expression");
        place = choice("place", Query.Place.values());
        lifetime = choice("lifetime", SearchInput.Lifetime.values());
        size = choice("size", SearchInput.Size.values());
        change = choice("change", SearchInput.Change.values());
        directory = Nodes.button(Icon.CLOSE, "", () -> prompt(top), Styles.SMALL);
        directory.setId("search-directory");
        directory.setTooltip(new Tooltip(texts.get("search.everywhere")));
        start = Nodes.button(Icon.SEARCH, texts.get("find.query"), this::search, Styles.SMALL, Styles.ACCENT);
        start.setId("search-start");
        stop = Nodes.button(Icon.STOP, texts.get("search.stop"), stopping, Styles.SMALL);
        stop.setId("search-stop");
        start.setMinWidth(USE_PREF_SIZE);
        stop.setMinWidth(USE_PREF_SIZE);
        first = new HBox(words, matchesCase, isExpression, start, stop);
        first.setAlignment(Pos.CENTER_LEFT);
        first.getStyleClass().add("find-row");
        FlowPane choices = new FlowPane(directory, place, lifetime, size, change);
        choices.getStyleClass().add("search-choices");
        getChildren().addAll(first, choices);
        Nodes.show(directory, false);
        showRunning(false);
    }

    /** Restricts the search to this directory and focuses the query field. */
    void prompt(Key next) {
        below = next;
        directory.setText(texts.get("search.below", next.toString()));
        Nodes.show(directory, !next.equals(top));
        words.requestFocus();
        words.selectAll();
    }

    /** Searches for keys that expire within the selected time, or within an hour if none is selected. */
    void searchExpiring() {
        words.clear();
        if (lifetime.getValue() == SearchInput.Lifetime.ANY) {
            lifetime.setValue(SearchInput.Lifetime.HOUR);
        }
        size.setValue(SearchInput.Size.ANY);
        change.setValue(SearchInput.Change.ANY);
        search();
    }

    /** Appends the status and the result actions to the first row. */
    void addBeside(Node... nodes) {
        first.getChildren().addAll(nodes);
    }

    /** Replaces the search button with a stop button while a search is running. */
    void showRunning(boolean isRunning) {
        boolean hadFocus = stop.isFocused();
        Nodes.show(stop, isRunning);
        Nodes.show(start, !isRunning);
        if (hadFocus && !isRunning) {
            start.requestFocus();
        }
    }

    private void search() {
        search.accept(new SearchInput(
                below,
                words.getText(),
                matchesCase.isSelected() ? TimedPattern.Case.EXACT : TimedPattern.Case.IGNORED,
                isExpression.isSelected() ? TimedPattern.Kind.EXPRESSION : TimedPattern.Kind.WORDS,
                place.getValue(),
                new SearchInput.Choices(lifetime.getValue(), size.getValue(), change.getValue())));
    }

    private ToggleButton toggle(String name, String id) {
        ToggleButton toggle = new ToggleButton(texts.get(name + ".sign"));
        toggle.setId(id);
        toggle.getStyleClass().addAll(Styles.SMALL, "find-option");
        toggle.setTooltip(new Tooltip(texts.get(name)));
        toggle.setAccessibleText(texts.get(name));
        toggle.setMinWidth(USE_PREF_SIZE);
        return toggle;
    }

    private <T extends Enum<T>> ComboBox<T> choice(String name, T[] choices) {
        ComboBox<T> box = new ComboBox<>();
        box.setId("search-" + name);
        box.setAccessibleText(texts.get("search." + name));
        box.setConverter(new ChoiceNames<>(texts, "search." + name + "."));
        box.getItems().setAll(List.of(choices));
        box.setValue(choices[0]);
        box.getStyleClass().add(Styles.SMALL);
        return box;
    }
}
