package io.e3fx.app.cluster.members;

import io.e3fx.app.session.members.ObservedMember;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javafx.scene.Node;

/** The icon, text and colour for a member's role or state. */
record MemberAppearance(Icon icon, String word, String styleClass) {

    private static final List<String> STYLE_CLASSES = List.of("leader", "follower", "down", "starting", "leaderless");

    static MemberAppearance of(MembersViewModel.Card card, Texts texts, Instant now) {
        if (card.isProcess(ProcessState.Stopping.class)) {
            return new MemberAppearance(Icon.STARTING, texts.get("role.stopping"), "starting");
        }
        if (card.isStarting()) {
            return new MemberAppearance(Icon.STARTING, texts.get("role.starting"), "starting");
        }
        if (card.isProcess(ProcessState.Paused.class)) {
            return new MemberAppearance(Icon.STALE, texts.get("role.paused"), "down");
        }
        if (card.failure().isPresent()) {
            return new MemberAppearance(Icon.DOWN, texts.get("role.failed"), "down");
        }
        if (card.member().isLearner() && card.member().observedState().isConnected()) {
            return new MemberAppearance(Icon.FOLLOWER, texts.get("role.learner"), "starting");
        }
        return switch (card.member().observedState()) {
            case LEADER -> new MemberAppearance(Icon.LEADER, texts.get("role.leader"), "leader");
            case FOLLOWER -> new MemberAppearance(Icon.FOLLOWER, texts.get("role.follower"), "follower");
            case ROLE_UNKNOWN -> new MemberAppearance(Icon.FOLLOWER, texts.get("role.unknown"), "follower");
            case LEADERLESS -> new MemberAppearance(Icon.STALE, texts.get("role.leaderless"), "leaderless");
            case ISOLATED -> new MemberAppearance(Icon.STALE, texts.get("role.isolated"), "leaderless");
            case UNSTARTED -> new MemberAppearance(Icon.STARTING, texts.get("role.unstarted"), "starting");
            case UNREACHABLE ->
                card.process().isPresent()
                        ? down(card, texts, now)
                        : new MemberAppearance(Icon.STALE, texts.get("role.unreachable"), "starting");
            case DOWN -> down(card, texts, now);
        };
    }

    private static MemberAppearance down(MembersViewModel.Card card, Texts texts, Instant now) {
        return new MemberAppearance(
                Icon.DOWN,
                card.isProcess(ProcessState.Running.class)
                        ? texts.get("role.silent")
                        : downWord(card.member(), texts, now),
                "down");
    }

    private static String downWord(ObservedMember member, Texts texts, Instant now) {
        return member.downSince()
                .map(since -> texts.get("role.downSince", Durations.text(Duration.between(since, now))))
                .orElseGet(() -> texts.get("role.down"));
    }

    /** Whether the member is the leader or a follower. */
    boolean isHealthy() {
        return styleClass.equals("leader") || styleClass.equals("follower");
    }

    /** Adds this appearance's style class to the node, and removes the style classes of other appearances. */
    void style(Node node) {
        STYLE_CLASSES.forEach(name -> Nodes.style(node, name, name.equals(styleClass)));
    }
}
