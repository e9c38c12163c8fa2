package io.e3fx.app.cluster.members;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;

/**
 * Runs member commands, asking for confirmation before deleting data or changing membership. Confined to the FX thread.
 *
 * @param showLog shows the log of the named member
 */
record MemberCommandRunner(MembersViewModel model, Consumer<String> showLog, Page page) {

    /** How long an injected fault lasts. This value and {@code DELAY} match the command line's defaults. */
    private static final Duration FAULT_DURATION = Duration.ofMinutes(1);

    private static final Duration DELAY = Duration.ofMillis(200);

    void run(MemberCommand command, String member) {
        switch (command) {
            case START -> send(new ClusterCommand.Start(List.of(member)));
            case LEAD -> disrupt(new ClusterCommand.Lead(member));
            case STOP -> disrupt(new ClusterCommand.Stop(member));
            case KILL -> disrupt(new ClusterCommand.Kill(member));
            case PAUSE -> disrupt(new ClusterCommand.Pause(member));
            case RESUME -> send(new ClusterCommand.Resume(member));
            case ISOLATE -> disrupt(new ClusterCommand.Isolate(member, FAULT_DURATION));
            case SLOW -> disrupt(new ClusterCommand.Slow(member, DELAY, FAULT_DURATION));
            case CLIENT_FAULT -> new ClientFaultDialog(page, this::send).show(Optional.of(member));
            case HEAL -> send(new ClusterCommand.Heal(Optional.of(member)));
            case LOG -> showLog.accept(member);
            case PROMOTE ->
                page.form(Icon.CHEVRON_UP, "membership.PROMOTE", member)
                        .paragraph(afterNewVoter())
                        .focusingCancel()
                        .writing(page.gate(), Impact.BULK)
                        .confirm(() -> send(new ClusterCommand.Promote(member)));
            case WIPE -> destroy(page.form(Icon.REFRESH, "wipeMember", member), new ClusterCommand.Wipe(member));
            case REMOVE -> {
                int left = (int) voters().stream()
                        .filter(voter -> !voter.name().equals(member))
                        .count();
                destroy(
                        page.form(Icon.DELETE, "removeMember", member, left, majority(left)),
                        new ClusterCommand.Remove(member));
            }
        }
    }

    /** Adds a member, after a confirmation. */
    void add() {
        CheckBox learner = page.controls("membership").checkBox("learner", false);
        Label effect = Nodes.paragraph("", "dialog-sentence");
        String asVoter = afterNewVoter();
        effect.textProperty()
                .bind(learner.selectedProperty()
                        .map(isLearner -> isLearner ? page.text("addMember.learner") : asVoter));
        page.form(Icon.ADD, "addMember")
                .add(learner)
                .add(effect)
                .writing(page.gate(), Impact.BULK)
                .confirm(() -> send(new ClusterCommand.Add(Optional.empty(), learner.isSelected())));
    }

    private String afterNewVoter() {
        int next = voters().size() + 1;
        return page.text("addMember.voter", next, majority(next));
    }

    void stopAll() {
        page.gate().confirm(Impact.NO_KEY, page.text("menu.stopLocal"), () -> {
            model.actions().stop();
            model.refresh();
        });
    }

    private void disrupt(ClusterCommand fault) {
        page.gate().confirm(Impact.NO_KEY, new CommandNames(page.context().texts()).of(fault), () -> send(fault));
    }

    private void destroy(Form question, ClusterCommand command) {
        question.destructive().writing(page.gate(), Impact.BULK).confirm(() -> send(command));
    }

    private void send(ClusterCommand command) {
        model.actions().execute(command);
        model.refresh();
    }

    private List<ObservedMember> voters() {
        return model.clusterProperty().get().voters();
    }

    private static int majority(int members) {
        return members / 2 + 1;
    }
}
