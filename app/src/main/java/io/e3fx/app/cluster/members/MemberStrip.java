package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/**
 * The one-line strip above every page. It shows each member with its role, followed by the quorum, the Raft term and the
 * indexes. If space is short, parts are omitted instead of truncated, but never the leader or the Raft index. Above the
 * table of members, it omits what the table shows.
 */
public final class MemberStrip extends HBox implements AutoCloseable {

    private final MembersViewModel model;
    private final LongSupplier watchedRevision;
    private final Runnable open;
    private final Texts texts;
    private final InstantSource clock;
    private final List<MemberChip> chips = new ArrayList<>();
    private final MemberChip folded;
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
        setPrefWidth(0);
        raftIndex.setTooltip(new Tooltip(
                texts.get(model.actions().isLocal() ? "members.raftIndex.localTip" : "members.raftIndex.remoteTip")));
        folded = Nodes.unshrinkable(new MemberChip(open));
        folded.setId("folded-members");
        Nodes.show(folded.role(), false);
        showFolded(List.of());
        getChildren().addAll(folded, Nodes.spacer(), leader, quorum, term, raftIndex, etcdIndex);
        subscriptions.add(model.cardsProperty().subscribe(this::tick));
        subscriptions.add(model.clusterProperty().subscribe(this::tick));
        subscriptions.onChange(this::tick, model.tableShownProperty(), model.probedProperty());
    }

    /** Updates the strip. Call this periodically, because the strip shows how long a member has been down. */
    public void tick() {
        showChips(model.cardsProperty().get());
        showFacts(model.clusterProperty().get());
        fit();
    }

    /** Focuses the first member, or the table that replaces the members on the overview. */
    public void focus() {
        if (!model.tableShownProperty().get()) {
            Stream.concat(chips.stream(), Stream.of(folded))
                    .filter(Node::isVisible)
                    .findFirst()
                    .ifPresent(Node::requestFocus);
        } else {
            getScene().getRoot().lookupAll("#" + MembersView.TABLE_ID).stream()
                    .filter(table -> Nodes.onScreen(table).getValue())
                    .forEach(table -> {
                        table.requestFocus();
                        MembersView.ensureSelection((TableView<?>) table);
                    });
        }
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    @Override
    protected void layoutChildren() {
        fit();
        super.layoutChildren();
    }

    /** Shows the parts that fit. It measures them without changing them, so an equal result redraws nothing. */
    private void fit() {
        List<MemberChip> listed = model.tableShownProperty().get() ? List.of() : chips;
        List<MemberChip> leaders =
                listed.stream().filter(chip -> chip.appearance().isLeader()).toList();
        List<MemberChip> others = listed.stream()
                .filter(chip -> !leaders.contains(chip))
                .sorted(Comparator.comparing(chip -> !chip.appearance().isTroubled()))
                .toList();
        List<Region> shown = new ArrayList<>(List.of(leader, raftIndex));
        shown.addAll(leaders);
        for (List<? extends Region> parts : byImportance(leaders, others)) {
            shown.addAll(parts);
            double countWidth = shown.containsAll(others) ? 0 : width(folded);
            if (shown.stream().mapToDouble(this::width).sum() + countWidth > getWidth()) {
                shown.removeAll(parts);
                break;
            }
        }
        for (MemberChip chip : chips) {
            Nodes.show(chip, shown.contains(chip));
            Nodes.show(chip.role(), shown.contains(chip.role()));
        }
        for (Label fact : List.of(leader, quorum, term, raftIndex, etcdIndex)) {
            Nodes.show(fact, shown.contains(fact) && !fact.getText().isEmpty());
        }
        showFolded(others.stream().filter(chip -> !shown.contains(chip)).toList());
    }

    /** The parts that may be omitted, in groups that appear together. */
    private List<List<? extends Region>> byImportance(List<MemberChip> leaders, List<MemberChip> others) {
        List<List<? extends Region>> groups = new ArrayList<>();
        // The last two names go together, because a count of one saves hardly any space.
        int singles = Math.max(0, others.size() - 2);
        others.subList(0, singles).forEach(chip -> groups.add(List.of(chip)));
        groups.add(others.subList(singles, others.size()));
        groups.add(roles(others.stream().filter(chip -> chip.appearance().isTroubled())));
        groups.add(roles(leaders.stream()));
        Stream.of(quorum, term, etcdIndex).forEach(fact -> groups.add(List.of(fact)));
        groups.add(roles(others.stream().filter(chip -> !chip.appearance().isTroubled())));
        return groups;
    }

    private static List<Label> roles(Stream<MemberChip> members) {
        return members.map(MemberChip::role).toList();
    }

    private double width(Region part) {
        if (part instanceof Label label && label.getText().isEmpty()) {
            return 0;
        }
        return snapSizeX(getSpacing())
                + snapSizeX(part instanceof MemberChip chip ? chip.widthWithoutRole() : part.prefWidth(-1));
    }

    /** Counts the omitted members. The count looks like the first of them, which is troubled if any is. */
    private void showFolded(List<MemberChip> omitted) {
        folded.show(
                texts.get("members.more", omitted.size()),
                omitted.isEmpty() ? folded.appearance() : omitted.getFirst().appearance(),
                omitted.stream().map(Node::getAccessibleText).collect(Collectors.joining("\n")));
        Nodes.show(folded, !omitted.isEmpty());
    }

    private void showChips(List<MembersViewModel.Card> cards) {
        while (chips.size() > cards.size()) {
            getChildren().remove(chips.removeLast());
        }
        for (int i = 0; i < cards.size(); i++) {
            if (i == chips.size()) {
                chips.add(new MemberChip(open));
                getChildren().add(i, chips.get(i));
            }
            String name = cards.get(i).member().name();
            MemberAppearance appearance = model.appearance(cards.get(i), texts, clock.instant());
            chips.get(i).setId("member-" + name);
            chips.get(i).show(name, appearance, texts.get("members.chip", name, appearance.label()));
        }
    }

    private void showFacts(ObservedCluster cluster) {
        boolean hasLeader = chips.stream().anyMatch(chip -> chip.appearance().isLeader());
        leader.setText(hasLeader || model.actions().downtime().isPresent() ? "" : whyNoLeader(cluster));
        boolean isKnown = !cluster.members().isEmpty() && !model.actions().isStopped();
        String count = cluster.hasUnreachable() ? "members.reachable" : "members.quorum";
        quorum.setText(
                isKnown ? texts.get(count, cluster.upCount(), cluster.members().size()) : "");
        Nodes.toggleStyleClass(quorum, "bad", isKnown && !cluster.hasQuorum());
        boolean isInTable = model.tableShownProperty().get();
        if (isInTable) {
            raftIndex.setText(model.probedProperty().get() ? texts.get("members.raftIndex.probes") : "");
        } else {
            raftIndex.setText(number(
                    model.probedProperty().get() ? "members.raftIndex.probed" : "members.raftIndex",
                    cluster.raftIndex()));
        }
        term.setText(isInTable ? "" : number("members.term", cluster.raftTerm()));
        long watched = watchedRevision.getAsLong();
        OptionalLong revision =
                watched > cluster.etcdIndex().orElse(0) ? OptionalLong.of(watched) : cluster.etcdIndex();
        etcdIndex.setText(isInTable ? "" : number("members.etcdIndex", revision));
    }

    private String number(String text, OptionalLong number) {
        return number.isPresent() ? texts.get(text, Texts.number(number.getAsLong())) : "";
    }

    private String whyNoLeader(ObservedCluster cluster) {
        if (cluster.members().isEmpty()) {
            return texts.get(cluster.failure()
                    .map(failure -> failure.needsLogin() ? "members.login" : "members.failed")
                    .orElse("members.asking"));
        }
        boolean isHiddenByProxy = cluster.isGrpcProxy() && cluster.hasQuorum();
        if (isHiddenByProxy || (cluster.upCount() == 0 && cluster.hasUnreachable())) {
            return texts.get("members.leaderUnknown");
        }
        boolean isRoleUnknown = cluster.members().stream()
                .anyMatch(member -> member.observedState() == ObservedMember.ObservedState.ROLE_UNKNOWN);
        if (!isRoleUnknown) {
            return texts.get("members.noLeader");
        }
        return texts.get(cluster.isAnonymous() ? "members.leaderUnknown" : "members.leaderHidden");
    }

    private static Label fact() {
        return Nodes.unshrinkable(Nodes.label("", "fact"));
    }
}
