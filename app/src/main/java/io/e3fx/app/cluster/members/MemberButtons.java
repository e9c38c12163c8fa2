package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;

/** The buttons at the end of a member's row. A remote cluster has only the menu. */
final class MemberButtons extends HBox {

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass CURSOR = PseudoClass.getPseudoClass("cursor");

    private final String memberName;
    private final Button start;
    private final Button stop;
    private final Button kill;
    private final MemberMenu menu;

    MemberButtons(
            String memberName,
            Supplier<List<MenuItem>> firstItems,
            BiConsumer<MemberCommand, String> run,
            Texts texts) {
        this.memberName = memberName;
        menu = new MemberMenu(memberName, firstItems, run, texts);
        start = button(MemberCommand.START, Icon.START, run, texts);
        stop = button(MemberCommand.STOP, Icon.STOP, run, texts);
        kill = button(MemberCommand.KILL, Icon.KILL, run, texts, Styles.DANGER);
        List.of(stop, kill).forEach(Nodes::ignoreDoubleClicks);
        getStyleClass().add("member-buttons");
        getChildren().addAll(start, stop, kill, menu);
        setOnContextMenuRequested(request -> {
            menu.hide();
            menu.showAt(request.getScreenX(), request.getScreenY());
        });
    }

    /** Continues the background of the table's row. */
    void highlight(boolean isSelected, boolean isTableFocused) {
        pseudoClassStateChanged(SELECTED, isSelected);
        pseudoClassStateChanged(CURSOR, isSelected && isTableFocused);
    }

    MemberMenu menu() {
        return menu;
    }

    void show(MembersViewModel.Card card, boolean hasFault, boolean isLocalCluster) {
        List.of(start, stop, kill).forEach(button -> Nodes.show(button, isLocalCluster));
        List<MemberCommand> possible = MemberCommand.possible(card, hasFault);
        menu.show(possible, card::rejection);
        // Disable unavailable buttons instead of hiding them. Hiding one would shift the rest, and a second click could
        // land on a different button.
        enable(start, possible.contains(MemberCommand.START));
        enable(stop, possible.contains(MemberCommand.STOP));
        enable(kill, possible.contains(MemberCommand.KILL));
    }

    /**
     * Enables or disables the button. Before a focused button is disabled, the focus moves to the menu. Otherwise
     * JavaFX would focus the next button, which may be Kill.
     */
    private void enable(Button button, boolean isEnabled) {
        if (!isEnabled && Nodes.isFocusOwner(button)) {
            menu.requestFocus();
        }
        button.setDisable(!isEnabled);
    }

    private Button button(
            MemberCommand command, Icon picture, BiConsumer<MemberCommand, String> run, Texts texts, String... styles) {
        String id = command.name().toLowerCase(Locale.ROOT);
        String title = texts.get("member." + id, memberName);
        Button button = Nodes.iconButton(picture, title, () -> run.accept(command, memberName), styles);
        button.getStyleClass().add(Styles.SMALL);
        button.setId(id + "-" + memberName);
        return button;
    }
}
