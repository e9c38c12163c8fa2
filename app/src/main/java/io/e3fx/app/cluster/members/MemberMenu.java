package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.geometry.Side;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;

/** A member's menu. The commands for a local process come last; a tooltip says what each does, or why it cannot. */
final class MemberMenu extends MenuButton {

    private final String member;
    private final BiConsumer<MemberCommand, String> run;
    private final Supplier<List<MenuItem>> firstItems;
    private final ContextMenu atPointer = new ContextMenu();
    private final Texts texts;
    private final List<Runnable> itemUpdates = new ArrayList<>();
    private List<MemberCommand> possible = List.of();
    private Function<MemberCommand, Optional<ClusterRejection>> rejections = _ -> Optional.empty();

    MemberMenu(String member, Supplier<List<MenuItem>> firstItems, BiConsumer<MemberCommand, String> run, Texts texts) {
        super("", new IconView(Icon.MORE));
        this.member = member;
        this.firstItems = firstItems;
        this.run = run;
        this.texts = texts;
        setId("menu-" + member);
        getStyleClass().addAll(Styles.BUTTON_ICON, Styles.SMALL, Styles.FLAT, Tweaks.NO_ARROW);
        setTooltip(new Tooltip(texts.get("member.menu", member)));
        setAccessibleText(texts.get("member.menu", member));
        // Open the menu beside the button. If it opened vertically and lacked space, it would cover the button, and a
        // double click would run a menu item.
        setPopupSide(Side.RIGHT);
        setOnShowing(_ -> getItems().setAll(createItems()));
    }

    /**
     * Sets the available commands. While the menu is open, its items are only enabled or disabled, not replaced, so
     * that they do not move under the pointer.
     */
    void show(List<MemberCommand> possible, Function<MemberCommand, Optional<ClusterRejection>> rejections) {
        this.possible = possible;
        this.rejections = rejections;
        itemUpdates.forEach(Runnable::run);
    }

    static String reason(ClusterRejection rejection, Texts texts) {
        return texts.get("rejection." + rejection.reason(), rejection.values().toArray());
    }

    /** Opens the same items as a context menu. */
    void showAt(double screenX, double screenY) {
        atPointer.getItems().setAll(createItems());
        atPointer.show(getScene().getWindow(), screenX, screenY);
    }

    private List<MenuItem> createItems() {
        itemUpdates.clear();
        List<MenuItem> items = new ArrayList<>(firstItems.get());
        // Make leader belongs to the maintenance items before it.
        int firstProcessCommand = possible.indexOf(MemberCommand.LEAD) + 1;
        for (int i = 0; i < possible.size(); i++) {
            MemberCommand command = possible.get(i);
            boolean startsGroup = i == firstProcessCommand || command == MemberCommand.LOG;
            if (startsGroup && !items.isEmpty()) {
                items.add(new SeparatorMenuItem());
            }
            items.add(item(command));
        }
        itemUpdates.forEach(Runnable::run);
        return items;
    }

    private MenuItem item(MemberCommand command) {
        MenuItem item = Nodes.menuItem(texts.get("member." + command), () -> run.accept(command, member));
        item.setId(command + "-" + member);
        Tooltip note = new Tooltip();
        Nodes.explain(item, note);
        itemUpdates.add(() -> {
            Optional<String> reason = rejections.apply(command).map(rejection -> reason(rejection, texts));
            item.setDisable(reason.isPresent() || !possible.contains(command));
            note.setText(reason.orElse(texts.get("member." + command + ".remark")));
        });
        return item;
    }
}
