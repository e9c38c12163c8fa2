package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** A local member's card: its role as icon, text and colour, its address, and its commands. */
final class MemberCardView extends VBox {

    private static final String NOTHING = "\u2013";

    private final String memberName;
    private final Texts texts;
    private final InstantSource clock;
    private final IconView icon = new IconView(Icon.MORE);
    private final StackPane glyph = new StackPane(icon);
    private final Label name = Nodes.label("", "member-name");
    private final Label role = Nodes.unshrinkable(Nodes.label("", "role"));
    private final Label url = Nodes.label("", "member-url");
    private final Button copy;
    private final Button start;
    private final Button stop;
    private final Button kill;
    private final Button wipe;
    private final MemberMenu menu;
    private final Label failure = Nodes.truncating(Nodes.label("", "member-failure"));
    private final FaultBadge faults;

    MemberCardView(
            String memberName,
            BiConsumer<MemberCommand, String> run,
            Consumer<String> copyUrl,
            Texts texts,
            InstantSource clock) {

        this.memberName = memberName;
        this.menu = new MemberMenu(memberName, run, texts);
        this.texts = texts;
        this.clock = clock;
        getStyleClass().add("member-card");
        setAccessibleRole(AccessibleRole.PARENT);
        name.setText(memberName);
        glyph.getStyleClass().add("member-glyph");
        copy = Nodes.iconButton(
                Icon.COPY, texts.get("member.copy", memberName), () -> copyUrl.accept(url.getText()), Styles.SMALL);
        start = button(MemberCommand.START, Icon.START, run);
        stop = button(MemberCommand.STOP, Icon.STOP, run);
        kill = button(MemberCommand.KILL, Icon.KILL, run, Styles.DANGER);
        wipe = Nodes.button(
                Icon.REFRESH,
                texts.get("member.WIPE"),
                () -> run.accept(MemberCommand.WIPE, memberName),
                Styles.SMALL,
                Styles.DANGER);
        wipe.setTooltip(new Tooltip(texts.get("member.WIPE.remark")));
        wipe.setId("wipe-" + memberName);
        failure.setWrapText(true);

        failure.setId("failure-" + memberName);

        List.of(stop, kill).forEach(Nodes::ignoreDoubleClicks);
        HBox title = Nodes.row("member-title", name, role, Nodes.spacer(), start, stop, kill);
        HBox address = Nodes.row("member-address", url, copy, Nodes.spacer(), menu);
        VBox words = Nodes.grow(new VBox(title, address));
        HBox head = Nodes.row("member-head", glyph, words);

        faults = new FaultBadge(
                _ -> {
                    // The Heal button is about to disappear. Move the focus now, or it would jump to the next member's
                    // Stop button.
                    menu.requestFocus();
                    run.accept(MemberCommand.HEAL, memberName);
                },
                texts);
        getChildren().addAll(head, failure, wipe, faults);
        setFocusTraversable(false);
    }

    String memberName() {
        return memberName;
    }

    void show(MembersViewModel.Card card, List<InjectedFault> injected) {
        ObservedMember member = card.member();
        MemberAppearance appearance = MemberAppearance.of(card, texts, clock.instant());
        appearance.style(this);
        icon.show(appearance.icon());
        role.setText(appearance.label());
        url.setText(member.clientUrl().map(Object::toString).orElse(NOTHING));
        copy.setDisable(member.clientUrl().isEmpty());

        faults.show(injected, clock.instant());

        failure.setText(card.failure().orElse(""));
        Nodes.show(failure, card.failure().isPresent());

        showButtons(card, !injected.isEmpty());
        setAccessibleText(texts.get("member.accessible", memberName, appearance.label(), url.getText()));
    }

    private void showButtons(MembersViewModel.Card card, boolean hasFault) {
        boolean isLocal = card.process().isPresent();
        List<MemberCommand> possible =
                MemberCommand.possible(card.process(), card.member().observedState(), hasFault);
        Nodes.show(menu, isLocal);
        menu.show(possible, card::rejection);
        // Disable unavailable buttons instead of hiding them. Hiding one would shift the rest, and a second click could
        // land on a different button.
        List.of(start, stop, kill).forEach(button -> Nodes.show(button, isLocal));
        enable(start, possible.contains(MemberCommand.START));
        enable(stop, possible.contains(MemberCommand.STOP));
        enable(kill, possible.contains(MemberCommand.KILL));
        enable(
                wipe,
                card.failure().isPresent() && card.rejection(MemberCommand.WIPE).isEmpty());
        Nodes.show(wipe, card.failure().isPresent());
    }

    /**
     * Enables or disables the button. Before a focused button is disabled, the focus moves to the menu. Otherwise
     * JavaFX would focus the next button, which may be Kill.
     */
    private void enable(Button button, boolean isEnabled) {
        if (!isEnabled
                && button.getScene() != null
                && button.equals(button.getScene().getFocusOwner())) {
            menu.requestFocus();
        }
        button.setDisable(!isEnabled);
    }

    private Button button(
            MemberCommand command, Icon picture, BiConsumer<MemberCommand, String> run, String... styles) {
        String id = command.name().toLowerCase(Locale.ROOT);
        String title = texts.get("member." + id, memberName);
        Button button = Nodes.iconButton(picture, title, () -> run.accept(command, memberName), styles);
        button.getStyleClass().add(Styles.SMALL);
        button.setId(id + "-" + memberName);
        return button;
    }
}
