package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/**
 * Shows the faults injected into one member, each with a countdown, and a Heal button. Hidden if there are no faults.
 */
final class FaultBadge extends HBox {

    private final Texts texts;
    private final Label text = Nodes.label("");
    private final Button heal;

    FaultBadge(Runnable healMember, Texts texts) {
        this.texts = texts;
        heal = Nodes.button(Icon.LINK, texts.get("member.HEAL"), healMember, Styles.SMALL);
        heal.setMinWidth(USE_PREF_SIZE);
        getStyleClass().add("fault-badge");
        getChildren().addAll(text, Nodes.spacer(), heal);
    }

    void show(List<InjectedFault> faults, List<ObservedMember> members, Instant now) {
        Nodes.show(this, !faults.isEmpty());
        if (!faults.isEmpty()) {
            String member = faults.getFirst().member();
            heal.setId("heal-" + member);
            heal.setAccessibleText(texts.get("fault.heal", member));
            text.setText(faults.stream()
                    .map(fault -> texts.get(
                            fault.client().isPresent() ? "clientFault.countdown" : "fault.countdown",
                            describe(fault, members),
                            texts.duration(Duration.between(now, fault.endsAt()))))
                    .collect(Collectors.joining("\n")));
        }
    }

    /** Returns the fault's name, with the peers if it affects only some links. */
    private String describe(InjectedFault fault, List<ObservedMember> members) {
        String peers = members.stream()
                .filter(peer -> fault.peerIds().contains(peer.id()))
                .map(ObservedMember::name)
                .collect(Collectors.joining(", "));
        return peers.isEmpty() ? name(fault, texts) : texts.get("fault.peers", name(fault, texts), peers);
    }

    static String name(InjectedFault fault, Texts texts) {
        String name = switch (fault.kind()) {
            case PARTITION -> texts.get(fault.isolates() ? "fault.isolation" : "fault.partition");
            case CLIENT -> InjectedFault.name(fault.client().orElseThrow(), texts);
            case DELAY -> texts.get("fault.delay", fault.delay().toMillis());
        };
        return fault.isOneWay() ? texts.get("fault.oneWay", name) : name;
    }
}
