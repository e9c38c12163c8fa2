package io.e3fx.app.keys.search;

import atlantafx.base.controls.CustomTextField;
import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.keys.search.SearchViewModel.Trigger;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.Property;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** The Find field, its menu of options, and a removable chip for each option that is set. */
final class SearchForm extends VBox {
    private final Texts texts;
    private final Consumer<Trigger> changed;
    private final CustomTextField queryField = new CustomTextField();
    private final MenuButton options = new MenuButton("", new IconView(Icon.FILTER));
    private final FlowPane chips = new FlowPane();
    private final List<Runnable> resets = new ArrayList<>();
    private final ObjectProperty<TreePath> directory;
    private final Property<Boolean> matchesCase;
    private final Property<Boolean> isRegex;
    private final Property<Query.Place> place;
    private final Property<SearchInput.Lifetime> lifetime;
    private final Property<SearchInput.Size> size;
    private final Property<SearchInput.Change> change;
    private final Property<Boolean> wantsSyntaxError;
    private final Property<Hit.Order> order;
    private TreePath top;
    private boolean isResetting;
    private Runnable beforeDiscard = () -> {};

    SearchForm(Texts texts, TreePath top, Consumer<Trigger> changed) {
        this.texts = texts;
        this.top = top;
        this.changed = changed;
        queryField.setId("search-words");
        queryField.setPromptText(texts.get("search.words"));
        queryField.setAccessibleText(texts.get("search.words"));
        queryField.setLeft(new IconView(Icon.SEARCH));
        options.setId("search-options");
        options.setAccessibleText(texts.get("search.options"));
        options.setTooltip(new Tooltip(texts.get("search.options")));
        options.getStyleClass().addAll(Styles.FLAT, Styles.BUTTON_ICON, Tweaks.NO_ARROW);
        options.setMinWidth(USE_PREF_SIZE);
        directory = new SimpleObjectProperty<>(top);
        chip("directory", directory, () -> this.top, key -> texts.get("search.below", key.toString()));
        matchesCase = toggle("case", "find.case");
        isRegex = regexToggle();
        place = choice("place", Query.Place.values());
        lifetime = choice("lifetime", SearchInput.Lifetime.values());
        size = choice("size", SearchInput.Size.values());
        change = choice("change", SearchInput.Change.values());
        wantsSyntaxError = toggle("broken", "search.broken");
        order = choice("order", Hit.Order.values());
        queryField.textProperty().subscribe((_, _) -> report(Trigger.TYPING));
        queryField.selectionProperty().subscribe((_, selected) -> {
            // The next keystroke would replace the search.
            if (selected.getLength() > 0 && selected.getLength() == queryField.getLength()) {
                beforeDiscard.run();
            }
        });
        Stream.of(directory, matchesCase, isRegex, place, lifetime, size, change, wantsSyntaxError)
                .forEach(option -> option.subscribe((_, _) -> report(Trigger.REQUEST)));
        chips.getStyleClass().add("search-chips");
        getChildren()
                .addAll(
                        Nodes.row("search-field", Nodes.grow(queryField), options),
                        Nodes.shownWhen(chips, Bindings.isNotEmpty(chips.getChildren())));
    }

    CustomTextField field() {
        return queryField;
    }

    ObservableValue<Hit.Order> order() {
        return order;
    }

    SearchInput input() {
        return new SearchInput(
                directory.get(),
                queryField.getText(),
                matchesCase.getValue() ? TimedPattern.Case.EXACT : TimedPattern.Case.IGNORED,
                isRegex.getValue() ? TimedPattern.Kind.EXPRESSION : TimedPattern.Kind.WORDS,
                place.getValue(),
                new SearchInput.Choices(
                        lifetime.getValue(), size.getValue(), change.getValue(), wantsSyntaxError.getValue()));
    }

    RecentSearches.Entry entry() {
        return new RecentSearches.Entry(input(), order.getValue());
    }

    /** Sets what runs before the search is cleared, or may be typed over. */
    void beforeDiscard(Runnable action) {
        beforeDiscard = action;
    }

    /** Returns the labels of the options that are set in a search, as its chips have them. */
    List<String> describeOptions(RecentSearches.Entry entry) {
        SearchInput input = entry.input();
        List<String> labels = new ArrayList<>();
        if (!directoryOf(input).equals(top)) {
            labels.add(texts.get("search.below", input.directory().toString()));
        }
        if (input.caseRule() == TimedPattern.Case.EXACT) {
            labels.add(texts.get("find.case"));
        }
        if (input.kind() == TimedPattern.Kind.EXPRESSION) {
            labels.add(texts.get("find.expression"));
        }
        addLabel(labels, "place", input.place(), Query.Place.NAMES);
        addLabel(labels, "lifetime", input.choices().lifetime(), SearchInput.Lifetime.ANY);
        addLabel(labels, "size", input.choices().size(), SearchInput.Size.ANY);
        addLabel(labels, "change", input.choices().change(), SearchInput.Change.ANY);
        if (input.choices().wantsSyntaxError()) {
            labels.add(texts.get("search.broken"));
        }
        addLabel(labels, "order", entry.order(), Hit.Order.KEY);
        return labels;
    }

    private <T> void addLabel(List<String> labels, String name, T choice, T initial) {
        if (!choice.equals(initial)) {
            labels.add(texts.get("search." + name + "." + choice));
        }
    }

    /** A recent search stays within the only directory that the tree shows by now. */
    private TreePath directoryOf(SearchInput recent) {
        return recent.directory().isAtOrBelow(top) ? recent.directory() : top;
    }

    /** Runs a recent search again. */
    void recall(RecentSearches.Entry entry) {
        set(entry.input(), directoryOf(entry.input()));
        order.setValue(entry.order());
        queryField.requestFocus();
        queryField.end();
        report(Trigger.REQUEST);
    }

    /** Sets the directory that is searched unless the user selects another, and searches there. */
    void setTop(TreePath next) {
        top = next;
        directory.set(next);
        chips.getChildren().removeIf(chip -> "search-directory".equals(chip.getId()));
    }

    /** Restricts the search to this directory and focuses the field. */
    void prompt(TreePath below) {
        beforeDiscard.run();
        directory.set(below);
        queryField.requestFocus();
        queryField.selectAll();
    }

    void type(String text) {
        queryField.requestFocus();
        queryField.setText(text);
        queryField.end();
    }

    /** Enters a search as if it had been typed, but below this directory. */
    void fill(SearchInput input, TreePath below) {
        set(input, below);
        report(Trigger.TYPING);
    }

    private void set(SearchInput input, TreePath below) {
        isResetting = true;
        directory.set(below);
        queryField.setText(input.text());
        matchesCase.setValue(input.caseRule() == TimedPattern.Case.EXACT);
        isRegex.setValue(input.kind() == TimedPattern.Kind.EXPRESSION);
        place.setValue(input.place());
        lifetime.setValue(input.choices().lifetime());
        size.setValue(input.choices().size());
        change.setValue(input.choices().change());
        wantsSyntaxError.setValue(input.choices().wantsSyntaxError());
        isResetting = false;
    }

    void searchValues() {
        place.setValue(Query.Place.NAMES_AND_VALUES);
    }

    /** Searches for keys that expire within the selected time, or within an hour if none is selected. */
    void searchExpiring() {
        SearchInput.Lifetime selected = lifetime.getValue();
        reset();
        prompt(top);
        order.setValue(Hit.Order.TTL);
        lifetime.setValue(selected == SearchInput.Lifetime.ANY ? SearchInput.Lifetime.HOUR : selected);
    }

    /** Clears the text, and all options but "Names and values". */
    void reset() {
        beforeDiscard.run();
        boolean keepsPlace = place.getValue() == Query.Place.NAMES_AND_VALUES;
        isResetting = true;
        queryField.clear();
        resets.forEach(Runnable::run);
        if (keepsPlace) {
            searchValues();
        }
        isResetting = false;
        report(Trigger.TYPING);
    }

    private void report(Trigger trigger) {
        if (!isResetting) {
            changed.accept(trigger);
        }
    }

    private Property<Boolean> toggle(String name, String textKey) {
        CheckMenuItem item = new CheckMenuItem(texts.get(textKey));
        options.getItems().add(item);
        chip(name, item.selectedProperty(), _ -> item.getText());
        return item.selectedProperty();
    }

    private Property<Boolean> regexToggle() {
        CheckMenuItem item = new CheckMenuItem(texts.get("find.expression"));
        Tooltip tooltip = new Tooltip(texts.get("search.expression.tip"));
        options.getItems().add(item);
        chip("expression", item.selectedProperty(), _ -> item.getText()).setTooltip(tooltip);
        Nodes.explain(item, tooltip);
        return item.selectedProperty();
    }

    private <T> Property<T> choice(String name, T[] choices) {
        Property<T> value = new SimpleObjectProperty<>(choices[0]);
        Function<T, String> text = choice -> texts.get("search." + name + "." + choice);
        options.getItems().add(Nodes.choiceMenu(texts.get("search." + name), List.of(choices), value, text));
        chip(name, value, text);
        return value;
    }

    private <T> Button chip(String name, Property<T> option, Function<T, String> text) {
        T initial = option.getValue();
        return chip(name, option, () -> initial, text);
    }

    private <T> Button chip(String name, Property<T> option, Supplier<T> initial, Function<T, String> text) {
        resets.add(() -> option.setValue(initial.get()));
        Button chip = Nodes.button(
                Icon.CLOSE,
                "",
                () -> {
                    queryField.requestFocus();
                    option.setValue(initial.get());
                },
                Styles.SMALL);
        chip.setId("search-" + name);
        chip.maxWidthProperty().bind(widthProperty());
        option.subscribe((_, now) -> {
            chip.setText(text.apply(now));
            chip.setAccessibleText(texts.get("search.remove", chip.getText()));
            chips.getChildren().remove(chip);
            if (!now.equals(initial.get())) {
                chips.getChildren().add(chip);
            }
        });
        return chip;
    }
}
