package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/**
 * The one-line strip above every page. It shows each member with its role, followed by the leader, the quorum, the Raft
 * term and the indexes. It omits the members while the table of members is shown.
 */
public final class MemberStrip extends HBox implements AutoCloseable {

    /** Estimated widths, used to decide what to omit in a narrow window. Labels that do not fit are truncated. */
    private static final double CHIP_WIDTH = 135;

    private static final double COMPACT_CHIP_WIDTH = 90;
    private static final double FACTS_WIDTH = 360;
    private static final double MIN_CHIP_WIDTH = 60;

    private final MembersViewModel model;
    private final LongSupplier watchedRevision;
    private final Runnable open;
    private final Texts texts;
    private final InstantSource clock;
    private final HBox chips = new HBox();
    private final Label leader = fact();
    private final Label quorum = fact();
    private final Label term = fact();
    private final Label raftIndex = fact();
    private final Label etcdIndex = fact();
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the strip.
     *
     * @param watchedRevision the watch's revision, which is known even if no member can be polled; 0 if there is none
     * @param open shows the member details when a member is clicked
     */
    public MemberStrip(
            MembersViewModel model, LongSupplier watchedRevision, Runnable open, Texts texts, InstantSource clock) {
        this.model = model;
        this.watchedRevision = watchedRevision;
        this.open = open;
        this.texts = texts;
        this.clock = clock;
        setId("members");
        getStyleClass().add("member-strip");
        setMinWidth(0);
        raftIndex.setTooltip(new Tooltip(
                texts.get(model.actions().isLocal() ? "members.raftIndex.localTip" : "members.raftIndex.remoteTip")));
        chips.getStyleClass().add("member-chips");
        getChildren().addAll(chips, Nodes.spacer(), leader, quorum, term, raftIndex, etcdIndex);
        subscriptions.add(model.cardsProperty().subscribe(this::tick));
        subscriptions.add(model.clusterProperty().subscribe(this::tick));
        subscriptions.add(model.tableShownProperty().subscribe(isShown -> Nodes.show(chips, !isShown)));
        subscriptions.add(widthProperty().subscribe(_ -> tick()));
    }

    /** Updates the strip. Call this periodically, because the strip shows how long a member has been down. */
    public void tick() {
        List<MembersViewModel.Card> cards = model.cardsProperty().get();
        // Without a leader's chip, a label about the leader takes as much space.
        double spare = getWidth()
                - FACTS_WIDTH
                - (model.clusterProperty().get().leader().isEmpty() ? CHIP_WIDTH : 0);
        showChips(cards, spare < cards.size() * CHIP_WIDTH);
        showFacts(model.clusterProperty().get(), spare / Math.max(1, cards.size()));
    }

    /** Focuses the first member, or the table that replaces the members on the overview. */
    public void focus() {
        if (chips.isVisible()) {
            chips.getChildren().stream().findFirst().ifPresent(Node::requestFocus);
        } else {
            getScene().getRoot().lookupAll("#" + MembersView.TABLE_ID).stream()
                    .filter(table -> Nodes.onScreen(table).getValue())
                    .forEach(Node::requestFocus);
        }
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void showChips(List<MembersViewModel.Card> cards, boolean isCompact) {
        List<String> names = cards.stream().map(card -> card.member().name()).toList();
        List<String> present = chips.getChildren().stream()
                .map(chip -> ((MemberChip) chip).member())
                .toList();
        if (!names.equals(present)) {
            chips.getChildren()
                    .setAll(names.stream()
                            .map(name -> new MemberChip(name, open))
                            .toList());
        }
        boolean namesLeader = false;
        Optional<Downtime> downtime = model.actions().downtime();
        for (int i = 0; i < cards.size(); i++) {
            MemberAppearance appearance = MemberAppearance.of(cards.get(i), downtime, texts, clock.instant());
            boolean isLeader = appearance.icon() == Icon.LEADER;
            namesLeader |= isLeader;
            ((MemberChip) chips.getChildren().get(i)).show(appearance, isCompact && !isLeader, texts);
        }
        Nodes.show(leader, !namesLeader && downtime.isEmpty());
    }

    private void showFacts(ObservedCluster cluster, double chipWidth) {
        boolean isKnown = !cluster.members().isEmpty() && !model.actions().isStopped();
        leader.setText(leader(cluster));
        quorum.setText(texts.get(
                cluster.hasUnreachable() ? "members.reachable" : "members.quorum",
                cluster.upCount(),
                cluster.members().size()));
        Nodes.show(quorum, isKnown && (chipWidth >= COMPACT_CHIP_WIDTH || !cluster.hasQuorum()));
        Nodes.toggleStyleClass(quorum, "bad", isKnown && !cluster.hasQuorum());
        show(term, "members.term", cluster.raftTerm());
        show(raftIndex, "members.raftIndex", chipWidth < MIN_CHIP_WIDTH ? OptionalLong.empty() : cluster.raftIndex());
        long watched = watchedRevision.getAsLong();
        show(
                etcdIndex,
                "members.etcdIndex",
                watched > cluster.etcdIndex().orElse(0) ? OptionalLong.of(watched) : cluster.etcdIndex());
    }

    private void show(Label fact, String text, OptionalLong number) {
        number.ifPresent(known -> fact.setText(texts.get(text, Texts.number(known))));
        Nodes.show(fact, number.isPresent());
    }

    private String leader(ObservedCluster cluster) {
        Optional<ObservedMember> leader = cluster.reportedLeader().filter(member -> !isHalted(member));
        if (leader.isPresent()) {
            return texts.get("members.leader", leader.get().name());
        }
        if (cluster.members().isEmpty()) {
            if (cluster.failure().filter(failure -> failure.is(Reason.NOT_ETCD)).isPresent()) {
                return texts.get("members.failed");
            }
            return texts.get(
                    cluster.failure().filter(EtcdException::needsLogin).isPresent()
                            ? "members.login"
                            : "members.asking");
        }
        boolean isHiddenByProxy = cluster.isGrpcProxy() && cluster.hasQuorum();
        if (isHiddenByProxy || (cluster.upCount() == 0 && cluster.hasUnreachable())) {
            return texts.get("members.leaderUnknown");
        }
        boolean isRoleUnknown = cluster.members().stream()
                .anyMatch(member -> member.observedState() == ObservedMember.ObservedState.ROLE_UNKNOWN);
        return texts.get(isRoleUnknown ? "members.leaderHidden" : "members.noLeader");
    }

    /** A follower may still report a leader whose local process has exited or is paused. */
    private boolean isHalted(ObservedMember member) {
        return model.cardsProperty().get().stream()
                .anyMatch(card -> card.member().id().equals(member.id()) && card.isHalted());
    }

    private static Label fact() {
        return Nodes.unshrinkable(Nodes.label("", "fact"));
    }
}
