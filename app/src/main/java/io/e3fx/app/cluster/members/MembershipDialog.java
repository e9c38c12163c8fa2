package io.e3fx.app.cluster.members;

import io.e3fx.app.cluster.members.MembershipActions.Action;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.members.ClusterMembership;
import io.e3fx.app.session.members.ClusterMembership.Outcome;
import io.e3fx.app.session.members.MembershipPlan;
import io.e3fx.app.session.members.MembershipPlan.Quorum;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;

/** Shows a live preview of how a membership change affects the quorum, and applies the change on confirmation. */
final class MembershipDialog extends RequestDialog {
    private static final int MAX_PORT = 65535;

    private final Page page;
    private final Controls ui;
    private final Action kind;
    private final Optional<ObservedMember> member;
    private final ObservableValue<ObservedCluster> cluster;
    private final JoinFlags flags;
    private final Set<String> updatedMemberIds;
    private final TextField name;
    private final TextField urls;
    private final CheckBox learner;
    private final Label quorum;
    private final Label caution;
    private final Label obstacle;
    private boolean isBusy;
    private volatile boolean isClosed;

    MembershipDialog(
            Page page,
            Action kind,
            Optional<ObservedMember> member,
            ObservableValue<ObservedCluster> cluster,
            JoinFlags flags,
            Set<String> updatedMemberIds) {
        super(
                page.host().window(),
                kind.icon,
                page.context().texts(),
                "membership." + kind,
                member.map(ObservedMember::name).orElse(""));
        this.page = page;
        this.kind = kind;
        this.member = member;
        this.cluster = cluster;
        this.flags = flags;
        this.updatedMemberIds = updatedMemberIds;
        ui = page.controls("membership");
        name = new TextField(member.map(ObservedMember::name).orElse(""));
        urls = new TextField(
                member.map(known -> MemberRow.urls(known.route().peerUrls())).orElse(""));
        learner = ui.checkBox("learner", true);
        quorum = ui.label("quorum");
        caution = ui.label("caution", "dialog-sentence");
        obstacle = ui.label("obstacle", "field-problem");
        member.ifPresent(known -> append(Nodes.paragraph(known.id() + "  " + urls.getText(), "dialog-path")));
        append(message(ui.text(kind + ".sentence")));
        if (kind == Action.ADD) {
            append(ui.field("name", name), ui.field("urls", urls), learner);
        } else if (kind == Action.UPDATE) {
            append(ui.field("urls", urls));
        }
        append(quorum, caution, obstacle);
        setDestructive(kind == Action.REMOVE);
        writesThrough(page.gate(), Impact.BULK);
        onClosed(() -> isClosed = true);
        scope().onChange(this::preview, cluster, urls.textProperty(), learner.selectedProperty());
    }

    /**
     * Parses comma-separated peer URLs, each of which needs a scheme and a port. Returns an empty list if any URL is
     * invalid.
     */
    static List<URI> peerUrls(String text) {
        try {
            List<Endpoint> all = Stream.of(text.split(","))
                    .map(url -> new Endpoint(URI.create(url.strip())))
                    .toList();
            boolean areValid = all.stream()
                    .allMatch(url -> url.toString().matches("https?://.+:[1-9]\\d*")
                            && url.port() <= MAX_PORT
                            && !Hosts.isWildcard(url.host()));
            return areValid ? all.stream().map(Endpoint::uri).distinct().toList() : List.of();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    @Override
    protected Node firstFocus() {
        return kind == Action.ADD ? name : kind == Action.UPDATE ? urls : cancelButton();
    }

    @Override
    protected boolean validate() {
        MembershipPlan plan = plan();
        String typed = name.getText().strip();
        if (kind == Action.ADD
                && (!typed.matches("[^\\s,=&;+%]+")
                        || plan.cluster().members().stream()
                                .anyMatch(other -> other.name().equals(typed)))) {
            showError(ui.text("name.wrong"));
            name.requestFocus();
            return false;
        }
        if ((kind == Action.ADD || kind == Action.UPDATE)
                && plan.change().peerUrls().isEmpty()) {
            showError(ui.text("urls.wrong"));
            urls.requestFocus();
            return false;
        }
        return true;
    }

    @Override
    protected void send() {
        apply(plan(), name.getText().strip());
    }

    private MembershipPlan plan() {
        String id = member.map(ObservedMember::id).orElse("");
        MemberChange change = switch (kind) {
            case ADD -> new MemberChange.Add(peerUrls(urls.getText()), learner.isSelected());
            case PROMOTE -> new MemberChange.Promote(id);
            case UPDATE -> new MemberChange.Update(id, peerUrls(urls.getText()));
            case REMOVE -> new MemberChange.Remove(id);
            case FLAGS -> throw new IllegalStateException("not a change");
        };
        return new MembershipPlan(change, cluster.getValue(), Set.copyOf(updatedMemberIds), Set.of());
    }

    private void preview() {
        if (isBusy) {
            return;
        }
        MembershipPlan plan = plan();
        quorum.setText(describe("before", plan.before()) + "\n" + describe("after", plan.after()));
        boolean removes = kind == Action.REMOVE && plan.obstacle().isEmpty();
        String movedNames = plan.cluster().voters().stream()
                .filter(voter -> updatedMemberIds.contains(voter.id()))
                .map(ObservedMember::name)
                .collect(Collectors.joining(", "));
        caution.setText(ui.texts()
                .join(
                        movedNames.isEmpty() ? "" : ui.text("moved", movedNames),
                        plan.cluster().hasUnreachable() ? ui.text("unreachable") : "",
                        removes ? leadership(plan) : "",
                        removes
                                        && plan.receivers()
                                                .equals(plan.target().stream().toList())
                                ? ui.text("disconnects")
                                : ""));
        obstacle.setText(explain(plan).orElse(""));
        action().setDisable(plan.obstacle().isPresent());
    }

    /** Says what a removal does to the leadership; empty if nothing. */
    private String leadership(MembershipPlan plan) {
        boolean isLeaderReachable = plan.cluster().leader().isPresent();
        if (plan.target().equals(plan.cluster().reportedLeader())) {
            return ui.text(isLeaderReachable ? "leader.transferred" : "leader");
        }
        return isLeaderReachable && plan.needsEvidence() ? ui.text("mayTransfer") : "";
    }

    private String describe(String when, Quorum state) {
        return ui.text("quorum", ui.text(when), state.healthy(), state.voters(), state.size(), state.tolerance());
    }

    private Optional<String> explain(MembershipPlan plan) {
        return plan.obstacle()
                .map(found -> ui.text(
                        "obstacle." + found,
                        plan.after().healthy(),
                        plan.after().size()));
    }

    private void apply(MembershipPlan plan, String typed) {
        if (isBusy) {
            return;
        }
        showError("");
        isBusy = true;
        action().setDisable(true);
        caution.setText(ui.text("busy"));
        flags.rememberName(plan.change().peerUrls(), typed);
        ClusterMembership membership = page.session().membership().orElseThrow();
        page.context()
                .background()
                .change(
                        intent(plan.change(), typed),
                        () -> membership.apply(plan, () -> isClosed, this::logTransfer),
                        outcome -> finish(plan, typed, outcome),
                        failure -> fail(
                                failure.is(Reason.OUTCOME_UNKNOWN) || failure.is(Reason.PERMISSION_DENIED)
                                        ? ui.text("failed." + failure.reason())
                                        : page.describe(failure)));
    }

    /** Runs on the thread that applies the change. */
    private void logTransfer(ObservedMember from, ObservedMember to) {
        Runnable log = () -> page.gate()
                .log(ChangeKind.MOVE_LEADER, from.name() + " → " + to.name())
                .accept(ChangeResult.of(ChangeResult.Outcome.APPLIED));
        page.context().background().mailbox().post(log);
    }

    private ChangeIntent<Outcome> intent(MemberChange change, String name) {
        ChangeKind logged = switch (change) {
            case MemberChange.Add _ -> ChangeKind.ADD_MEMBER;
            case MemberChange.Promote _ -> ChangeKind.PROMOTE_MEMBER;
            case MemberChange.Update _ -> ChangeKind.UPDATE_MEMBER;
            case MemberChange.Remove _ -> ChangeKind.REMOVE_MEMBER;
        };
        return new ChangeIntent<>(logged, subject(change, name, change.id()), outcome -> {
            if (!(outcome instanceof Outcome.Applied(List<Member> members))) {
                return ChangeResult.of(ChangeResult.Outcome.UNCHANGED);
            }
            String id = change instanceof MemberChange.Add
                    ? members.stream().filter(change::hasUrls).map(Member::id).collect(Collectors.joining())
                    : change.id();
            return ChangeResult.applied(subject(change, name, id));
        });
    }

    private String subject(MemberChange change, String name, String id) {
        String urls = change.peerUrls().stream().map(String::valueOf).collect(Collectors.joining(","));
        boolean isLearner = change instanceof MemberChange.Add add && add.isLearner();
        return Stream.of(name, id, urls, isLearner ? page.text("role.learner") : "")
                .filter(part -> !part.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private void finish(MembershipPlan plan, String typed, Outcome outcome) {
        switch (outcome) {
            case Outcome.Unhealthy _ -> fail(ui.text("unhealthy"));
            case Outcome.Unverified(List<ObservedMember> voters, boolean isLeaderReachable) -> {
                String names = voters.stream().map(ObservedMember::name).collect(Collectors.joining(", "));
                fail(ui.texts()
                        .join(
                                ui.text("notSent"),
                                ui.text("unverified", names),
                                ui.text(isLeaderReachable ? "unverified.repair" : "unverified.noLeader")));
            }
            case Outcome.NotSent(MembershipPlan current) ->
                fail(ui.texts()
                        .join(
                                ui.text("notSent"),
                                isClosed ? "" : explain(current).orElse(ui.text("changed"))));
            case Outcome.Applied(List<Member> members) -> {
                close();
                page.host().toast(ui.text(kind + ".done", typed));
                if (kind == Action.ADD) {
                    flags.show(plan.change().peerUrls(), members);
                } else if (kind == Action.UPDATE && !plan.after().equals(plan.before())) {
                    updatedMemberIds.add(plan.change().id());
                }
            }
        }
    }

    private void fail(String message) {
        isBusy = false;
        if (isClosed) {
            page.host().warn(message);
        } else {
            showError(message);
            preview();
        }
    }
}
