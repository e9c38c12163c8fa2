package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.history.TimeTravelViewModel.State;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Link;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The controls for browsing past revisions, shown above the tree and the editor. */
final class RevisionBar extends VBox {

    private static final int SLIDER_STEPS = 100;

    private final CommandTable commands;
    private final Controls ui;
    private final TextField revision = new TextField();
    private final Slider slider = new Slider();
    private final Label age = Nodes.label("", "revision-age");
    private final Label message = Nodes.paragraph("");
    private final Button searchFurther;
    private final Button oldest;
    private final Labeled changedAt;
    private long shownRevision;
    private boolean isUpdating;

    /** {@code follow} is absent if the page has no Events pane. */
    RevisionBar(
            TimeTravelViewModel model,
            CommandTable commands,
            Texts texts,
            Node laterChange,
            Optional<Consumer<Link>> follow) {
        this.commands = commands;
        ui = new Controls(texts, "revision");
        setId("revision-bar");
        Label title = ui.named("heading", new Label(), "revision-title");
        title.setGraphic(Icon.HISTORY.view());
        title.setLabelFor(revision);
        ui.named("number", revision, Styles.SMALL).setId("revision");
        revision.setOnAction(_ -> {
            shownRevision = 0;
            model.openTyped(revision.getText());
        });
        slider.valueProperty().subscribe((_, value) -> {
            if (!isUpdating) {
                model.moveTo(Math.round(value.doubleValue()));
            }
        });
        searchFurther = new Controls(texts, "past").button("further", Icon.SEARCH, () -> {
            // Move the focus away, because this button is about to be hidden.
            focus();
            model.searchFurther();
        });
        oldest = ui.button(
                "oldest",
                Icon.HISTORY,
                () -> model.moveTo(model.stateProperty().get().oldest()));
        Button restore = button("restore", AppCommand.RESTORE_KEYS);
        restore.getStyleClass().add(Styles.ACCENT);
        Button leave = Nodes.button(
                Icon.CLOSE, texts.get("travel.leave"), () -> commands.run(AppCommand.BROWSE_REVISION), Styles.SMALL);
        HBox position = new WrappingRow(
                "control-group",
                title,
                revision,
                button("previous", AppCommand.PREVIOUS_CHANGE),
                button("next", AppCommand.NEXT_CHANGE),
                Nodes.grow(ui.named("slider", slider, Styles.SMALL)),
                age,
                ui.id("leave", Nodes.unshrinkable(leave)));
        Button deleted = button("deleted", AppCommand.DELETED);
        HBox changes = new WrappingRow(
                "control-group", message, ui.id("further", searchFurther), oldest, Nodes.spacer(), deleted, restore);
        changedAt = follow.map(open -> eventsLink(model, open)).orElseGet(Label::new);
        ui.id("changes", changedAt).setMnemonicParsing(false);
        changedAt.setMinWidth(0);
        changedAt.setTooltip(new Tooltip());
        getChildren().addAll(position, changes, Nodes.row("control-group", changedAt, laterChange));
        Nodes.onKey(this, KeyCode.ESCAPE, leave::fire);
        model.stateProperty().subscribe(this::show);
    }

    private static Labeled eventsLink(TimeTravelViewModel model, Consumer<Link> follow) {
        Hyperlink link = new Hyperlink();
        link.setOnAction(_ -> {
            link.setVisited(false);
            follow.accept(new Link.RevisionEvents(model.stateProperty().get().revision()));
        });
        return link;
    }

    void focus() {
        revision.requestFocus();
    }

    private void show(State state) {
        // Set the field only when the revision changes, so that other updates do not replace what the user is typing.
        if (state.revision() != shownRevision) {
            shownRevision = state.revision();
            revision.setText(Long.toString(shownRevision));
            revision.selectRange(0, revision.isFocused() ? revision.getLength() : 0);
        }
        if (!slider.isValueChanging()) {
            isUpdating = true;
            slider.setMax((double) state.newest());
            slider.setMin((double) state.oldest());
            slider.setValue((double) state.revision());
            slider.setBlockIncrement(Math.ceil((slider.getMax() - slider.getMin()) / SLIDER_STEPS));
            isUpdating = false;
        }
        age.setText(ui.text("age", state.newest() - state.revision()));
        message.setText(state.message());
        changedAt.setText(state.changes());
        changedAt.getTooltip().setText(state.changes());
        changedAt.setVisible(!state.changes().isEmpty());
        Nodes.show(searchFurther, state.canSearch());
        Nodes.show(oldest, state.isCompacted());
    }

    private Button button(String id, AppCommand command) {
        String text = ui.texts().get(command.textKey());
        Button button = commands.button(command, command.icon().orElse(Icon.DELETE), text, Styles.SMALL);
        command.shortcut()
                .ifPresent(keys -> button.setTooltip(
                        new Tooltip(ui.text("ofSelection", Shortcuts.of(keys).getDisplayText()))));
        return ui.id(id, Nodes.unshrinkable(button));
    }
}
