package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/** The buttons at the end of a local member's row. */
final class MemberButtons extends HBox {

    private final String memberName;
    private final Button copy;
    private final Button start;
    private final Button stop;
    private final Button kill;
    private final MemberMenu menu;
    private String url = "";

    MemberButtons(String memberName, BiConsumer<MemberCommand, String> run, Consumer<String> copyUrl, Texts texts) {
        this.memberName = memberName;
        menu = new MemberMenu(memberName, run, texts);
        copy = Nodes.iconButton(
                Icon.COPY, texts.get("member.copy", memberName), () -> copyUrl.accept(url), Styles.SMALL);
        start = button(MemberCommand.START, Icon.START, run, texts);
        stop = button(MemberCommand.STOP, Icon.STOP, run, texts);
        kill = button(MemberCommand.KILL, Icon.KILL, run, texts, Styles.DANGER);
        List.of(stop, kill).forEach(Nodes::ignoreDoubleClicks);
        getStyleClass().add("member-buttons");
        getChildren().addAll(copy, start, stop, kill, menu);
    }

    void show(MembersViewModel.Card card, boolean hasFault, List<Endpoint> ownAddresses) {
        url = card.member().clientUrl().map(Object::toString).orElse("");
        List<MemberCommand> possible =
                MemberCommand.possible(card.process(), card.member().observedState(), hasFault);
        menu.show(possible, card::rejection);
        menu.setDisable(card.process().isEmpty());
        // Disable unavailable buttons instead of hiding them. Hiding one would shift the rest, and a second click could
        // land on a different button.
        boolean hasProcess = card.process().flatMap(ProcessState::processId).isPresent();
        enable(copy, !url.isEmpty() && (hasProcess || ownAddresses.contains(Endpoint.parse(url))));
        enable(start, possible.contains(MemberCommand.START));
        enable(stop, possible.contains(MemberCommand.STOP));
        enable(kill, possible.contains(MemberCommand.KILL));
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
            MemberCommand command, Icon picture, BiConsumer<MemberCommand, String> run, Texts texts, String... styles) {
        String id = command.name().toLowerCase(Locale.ROOT);
        String title = texts.get("member." + id, memberName);
        Button button = Nodes.iconButton(picture, title, () -> run.accept(command, memberName), styles);
        button.getStyleClass().add(Styles.SMALL);
        button.setId(id + "-" + memberName);
        return button;
    }
}
