package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;

/** The icon, text and colour for a member's role or state. */
public record MemberAppearance(Icon icon, String label, String styleClass) {

    private static final List<String> STYLE_CLASSES = List.of("leader", "follower", "neutral", "degraded", "down");

    static MemberAppearance of(MembersViewModel.Card card, Optional<Downtime> downtime, Texts texts, Instant now) {
        if (downtime.isPresent()
                && downtime.get() != Downtime.CRASHED
                && card.failure().isEmpty()) {
            return new MemberAppearance(Icon.STOP, texts.get(downtime.get().labelKey()), "neutral");
        }
        if (card.isProcess(ProcessState.Stopping.class)) {
            return new MemberAppearance(Icon.STARTING, texts.get("role.stopping"), "degraded");
        }
        if (card.isStarting()) {
            return new MemberAppearance(Icon.STARTING, texts.get("role.starting"), "degraded");
        }
        if (card.isProcess(ProcessState.Paused.class)) {
            return new MemberAppearance(Icon.STALE, texts.get("role.paused"), "degraded");
        }
        if (card.isKilled()) {
            return new MemberAppearance(Icon.DOWN, texts.get("role.killed"), "down");
        }
        if (card.isProcess(ProcessState.Stopped.class) && card.member().observedState() != ObservedState.UNSTARTED) {
            return new MemberAppearance(Icon.STOP, texts.get("badge.stopped"), "down");
        }
        if (card.failure().isPresent()) {
            return new MemberAppearance(Icon.DOWN, texts.get("role.failed"), "down");
        }
        ObservedState state = card.member().observedState();
        boolean isDown = state == ObservedState.DOWN
                || (state == ObservedState.UNREACHABLE && card.process().isPresent());
        return isDown ? down(card, texts, now) : of(card.member(), texts);
    }

    /**
     * Returns the appearance based only on the member's responses to polls. The state of a local member's process is
     * ignored.
     */
    public static MemberAppearance of(ObservedMember member, Texts texts) {
        if (member.isLearner() && member.observedState().isConnected()) {
            return new MemberAppearance(Icon.FOLLOWER, texts.get("role.learner"), "neutral");
        }
        return switch (member.observedState()) {
            case LEADER -> new MemberAppearance(Icon.LEADER, texts.get("role.leader"), "leader");
            case FOLLOWER -> new MemberAppearance(Icon.FOLLOWER, texts.get("role.follower"), "follower");
            case ROLE_UNKNOWN -> new MemberAppearance(Icon.FOLLOWER, texts.get("role.unknown"), "follower");
            case LEADERLESS -> new MemberAppearance(Icon.STALE, texts.get("role.leaderless"), "degraded");
            case ISOLATED -> new MemberAppearance(Icon.STALE, texts.get("role.isolated"), "degraded");
            case UNSTARTED -> new MemberAppearance(Icon.STARTING, texts.get("role.unstarted"), "degraded");
            case UNREACHABLE ->
                member.isUnresponsive()
                        ? unresponsive(texts)
                        : new MemberAppearance(Icon.STALE, texts.get("role.unreachable"), "neutral");
            case DOWN -> new MemberAppearance(Icon.DOWN, texts.get("role.down"), "down");
        };
    }

    private static MemberAppearance down(MembersViewModel.Card card, Texts texts, Instant now) {
        if (card.isProcess(ProcessState.Running.class)) {
            return unresponsive(texts);
        }
        return new MemberAppearance(Icon.DOWN, downLabel(card.member(), texts, now), "down");
    }

    private static MemberAppearance unresponsive(Texts texts) {
        return new MemberAppearance(Icon.STALE, texts.get("role.unresponsive"), "degraded");
    }

    private static String downLabel(ObservedMember member, Texts texts, Instant now) {
        return member.downSince()
                .map(since -> texts.get("role.downSince", texts.duration(Duration.between(since, now))))
                .orElseGet(() -> texts.get("role.down"));
    }

    /** Returns the labels that a member can pass through in a failover. */
    static List<String> failoverLabels(boolean isLocal, Texts texts) {
        if (!isLocal) {
            // The followers report a lost leader until they have elected another.
            return Stream.of("role.unreachable", "role.unresponsive")
                    .map(key -> leaderLabel(texts.get(key), texts))
                    .toList();
        }
        return Stream.of(
                        "role.leader",
                        "role.follower",
                        "role.leaderless",
                        "role.isolated",
                        "role.paused",
                        "role.unresponsive",
                        "role.starting",
                        "role.stopping",
                        "role.killed",
                        "badge.stopped")
                .map(texts::get)
                .toList();
    }

    MemberAppearance asLeader(Texts texts) {
        if (isLeader()) {
            return this;
        }
        return new MemberAppearance(Icon.LEADER, leaderLabel(label, texts), isTroubled() ? styleClass : "leader");
    }

    private static String leaderLabel(String state, Texts texts) {
        return texts.get("role.leader") + " \u00b7 " + state;
    }

    boolean isLeader() {
        return icon == Icon.LEADER;
    }

    boolean isTroubled() {
        return styleClass.equals("degraded") || styleClass.equals("down");
    }

    /** Adds this appearance's style class to the node, and removes the style classes of other appearances. */
    void style(Node node) {
        Nodes.toggleStyleClass(node, "member-state", true);
        STYLE_CLASSES.forEach(name -> Nodes.toggleStyleClass(node, name, name.equals(styleClass)));
    }
}
