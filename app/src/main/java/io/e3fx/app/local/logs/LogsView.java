package io.e3fx.app.local.logs;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FileManager;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TextNames;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.app.ui.value.Finder;
import io.e3fx.icons.Icon;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** The members' merged logs, or one member's. It follows the end until the user scrolls up. */
final class LogsView extends BorderPane {

    private static final KeyCombination FIND = new KeyCodeCombination(KeyCode.F, KeyCombination.SHORTCUT_DOWN);

    private final LogsViewModel model;
    private final HBox names = Nodes.row("log-names");
    private final TextBuffer buffer = new TextBuffer();
    private final TextView view;
    private final Finder finder;

    private List<String> members = List.of();
    private boolean isShowing;

    LogsView(Page page, LogsViewModel model, MembersViewModel members) {
        this.model = model;
        PageContext context = page.context();
        Controls ui = page.controls("logs");
        view = new TextView(buffer, List.of(), TextNames.of(ui.text("title"), page::text));
        view.setId("log");
        view.wrapsProperty().bind(context.choices().wrapsProperty());
        finder = new Finder(context.values(), buffer, view::highlightMatches, view::requestFocus);
        names.getChildren().add(button(Optional.empty(), ui.text("all")));
        HBox head = new WrappingRow(
                "tool-head",
                names,
                Nodes.spacer(),
                ui.toggle("follow", model.followsProperty()),
                ui.button("find", Icon.SEARCH, finder::find),
                ui.button("copy", Icon.COPY, () -> page.host().copy(buffer.text(), ui.text("copied"))),
                ui.button("folder", Icon.DIRECTORY_OPEN, () -> openFolder(page)));
        setTop(new VBox(head, finder.bar()));
        setCenter(view);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        view.addEventFilter(ScrollEvent.SCROLL, turn -> {
            if (turn.getDeltaY() > 0) {
                model.followsProperty().set(false);
            }
        });
        buffer.stateProperty().subscribe((_, _) -> moved());
        Subscriptions scope = page.scope();
        scope.add(Subscription.combine(view.wrapsProperty()::unbind, finder::close, view::close));
        scope.watch(members.cardsProperty(), this::showNames);
        scope.watch(model.memberProperty(), _ -> showSelected());
        scope.watch(model.textProperty(), this::show);
        scope.watch(Nodes.onScreen(this), model::setVisible);
    }

    private void openFolder(Page page) {
        try {
            FileManager.open(model.folder());
        } catch (IOException _) {
            page.host().warn(page.text("logs.noFileManager", model.folder()));
        }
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
