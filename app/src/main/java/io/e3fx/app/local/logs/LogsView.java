package io.e3fx.app.local.logs;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TextNames;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.app.ui.value.Finder;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The members' merged logs, or one member's. It follows the end until the user scrolls up. */
final class LogsView extends BorderPane implements AutoCloseable {

    private static final KeyCombination FIND = new KeyCodeCombination(KeyCode.F, KeyCombination.SHORTCUT_DOWN);

    /** The actions that the view delegates to the window. */
    interface Actions {
        /** Puts the lines on the clipboard. */
        void copy(String lines);

        /** Shows the folder with the logs in the system's file manager. */
        void openFolder();
    }

    private final LogsViewModel model;
    private final HBox names = new HBox();
    private final TextBuffer buffer = new TextBuffer();
    private final TextView view;
    private final Finder finder;
    private final Subscriptions subscriptions = new Subscriptions();
    private List<String> members = List.of();
    private boolean isShowing;

    LogsView(LogsViewModel model, MembersViewModel members, Actions actions, PageContext context) {
        this.model = model;
        Texts texts = context.texts();
        view = new TextView(buffer, List.of(), TextNames.of(texts.get("logs.title"), texts::get));
        view.setId("log");
        view.wrapsProperty().bind(context.choices().wrapsProperty());
        finder = new Finder(context.values(), buffer, view::find, view::requestFocus);
        ToggleButton follow = new ToggleButton(texts.get("logs.follow"));
        follow.setId("log-follow");
        follow.getStyleClass().add(Styles.SMALL);
        follow.selectedProperty().bindBidirectional(model.followsProperty());
        names.getStyleClass().add("log-names");
        names.getChildren().add(button(Optional.empty(), texts.get("logs.all")));
        Button copy = Nodes.button(Icon.COPY, texts.get("logs.copy"), () -> actions.copy(buffer.text()), Styles.SMALL);
        copy.setId("log-copy");
        Button folder = Nodes.button(Icon.DIRECTORY_OPEN, texts.get("logs.folder"), actions::openFolder, Styles.SMALL);
        folder.setId("log-folder");
        Button find = Nodes.button(Icon.SEARCH, texts.get("logs.find"), finder::find, Styles.SMALL);
        find.setId("log-find");
        HBox head = new HBox(names, Nodes.spacer(), follow, find, copy, folder);
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("tool-head");
        setTop(new VBox(head, finder.bar()));
        setCenter(view);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        view.addEventFilter(ScrollEvent.SCROLL, turn -> {
            if (turn.getDeltaY() > 0) {
                model.followsProperty().set(false);
            }
        });
        subscriptions.add(members.cardsProperty().subscribe(this::showNames));
        subscriptions.add(model.memberProperty().subscribe(_ -> showSelected()));
        subscriptions.add(model.textProperty().subscribe(this::show));
        subscriptions.add(buffer.stateProperty().subscribe((_, _) -> moved()));
        subscriptions.add(sceneProperty().subscribe(scene -> model.setVisible(scene != null)));
    }

    @Override
    public void close() {
        subscriptions.close();
        view.wrapsProperty().unbind();
        finder.close();
        view.close();
    }

    private void showNames(List<MembersViewModel.Card> cards) {
        List<String> now = cards.stream().map(card -> card.member().name()).toList();
        if (!now.equals(members)) {
            members = now;
            names.getChildren().remove(1, names.getChildren().size());
            now.forEach(name -> names.getChildren().add(button(Optional.of(name), name)));
            model.setMembers(now);
            showSelected();
        }
    }

    private ToggleButton button(Optional<String> member, String text) {
        ToggleButton button = new ToggleButton(text);
        button.setId("log-" + member.orElse("all"));
        button.setUserData(member);
        button.setMnemonicParsing(false);
        button.getStyleClass().add(Styles.SMALL);
        button.setOnAction(_ -> {
            model.select(member);
            showSelected();
        });
        return button;
    }

    private void showSelected() {
        Optional<String> selected = model.memberProperty().get();
        names.getChildren().forEach(node -> ((ToggleButton) node).setSelected(selected.equals(node.getUserData())));
    }

    /** Shows the text, scrolled to the end. */
    private void show(String text) {
        isShowing = true;
        buffer.show(text);
        buffer.select(text.length(), text.length());
        isShowing = false;
    }

    /** Stops following the log when the user moves the caret or selects text, so that the text does not scroll away. */
    private void moved() {
        if (!isShowing) {
            model.followsProperty().set(false);
        }
    }

    private void pressed(KeyEvent press) {
        if (FIND.match(press)) {
            finder.find();
            press.consume();
        } else {
            finder.escape(press);
        }
    }
}
