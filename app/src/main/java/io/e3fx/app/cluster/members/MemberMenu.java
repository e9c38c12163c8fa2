package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.List;
import java.util.function.BiConsumer;
import javafx.geometry.Side;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

/** The menu of a member's commands, each with a one-line explanation. */
final class MemberMenu extends MenuButton {

    private final String member;
    private final BiConsumer<MemberCommand, String> run;
    private final Texts texts;
    private List<MemberCommand> possible = List.of();

    /**
     * Creates an empty menu.
     *
     * @param run runs the selected command
     */
    MemberMenu(String member, BiConsumer<MemberCommand, String> run, Texts texts) {
        super("", new IconView(Icon.MORE));
        this.member = member;
        this.run = run;
        this.texts = texts;
        setId("menu-" + member);
        getStyleClass().addAll(Styles.BUTTON_ICON, Styles.SMALL, Styles.FLAT, Tweaks.NO_ARROW);
        setTooltip(new Tooltip(texts.get("member.menu", member)));
        setAccessibleText(texts.get("member.menu", member));
        // Open to the side. A menu that fits neither below nor above would cover the button, and a double click would
        // then run an item.
        setPopupSide(Side.RIGHT);
        setOnShowing(_ -> list());
    }

    /** Sets the commands for the next time the menu opens, so that an open menu does not change under the pointer. */
    void show(List<MemberCommand> possible) {
        this.possible = possible;
    }

    private void list() {
        getItems().setAll(possible.stream().map(this::item).toList());
        int log = possible.indexOf(MemberCommand.LOG);
        if (log > 0) {
            getItems().add(log, new SeparatorMenuItem());
        }
    }

    private MenuItem item(MemberCommand command) {
        String title = texts.get("member." + command);
        String note = texts.get("member." + command + ".remark");
        VBox words = new VBox(Nodes.label(title, "member-command"), Nodes.label(note, "remark"));
        words.setAccessibleText(title + ". " + note);
        MenuItem item = Nodes.menuItem("", () -> run.accept(command, member));
        item.setGraphic(words);
        item.setId(command + "-" + member);
        return item;
    }
}
