package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

/** Shows why a local member has failed, and the faults injected into it. Hidden if there is neither. */
final class MemberTrouble extends VBox {

    private final Label failure = Nodes.truncating(Nodes.label("", "member-failure"));
    private final Button wipe;
    private final FaultBadge faults;

    MemberTrouble(String member, BiConsumer<MemberCommand, String> run, Texts texts) {
        failure.setWrapText(true);
        failure.setId("failure-" + member);
        wipe = Nodes.button(
                Icon.REFRESH,
                texts.get("member.WIPE"),
                () -> run.accept(MemberCommand.WIPE, member),
                Styles.SMALL,
                Styles.DANGER);
        wipe.setTooltip(new Tooltip(texts.get("member.WIPE.remark")));
        wipe.setId("wipe-" + member);
        faults = new FaultBadge(() -> run.accept(MemberCommand.HEAL, member), texts);
        getStyleClass().add("overview-panel");
        getChildren().addAll(Nodes.label(member, "section-title"), failure, wipe, faults);
    }

    void show(MembersViewModel.Card card, List<InjectedFault> injected, List<ObservedMember> members, Instant now) {
        boolean hasFailed = card.failure().isPresent();
        failure.setText(card.failure().orElse(""));
        Nodes.show(failure, hasFailed);
        Nodes.show(wipe, card.hasUnusableData());
        wipe.setDisable(card.rejection(MemberCommand.WIPE).isPresent());
        faults.show(injected, members, now);
        Nodes.show(this, hasFailed || !injected.isEmpty());
    }
}
