package io.e3fx.app.members;

import io.e3fx.app.fx.SureDialog;
import io.e3fx.app.fx.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.Order;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.stage.Window;

/**
 * Runs member commands, asking for confirmation before deleting data or changing membership. Confined to the FX thread.
 */
final class MemberOrders {

    /** The duration and the delay of injected faults match the command line's defaults. */
    private static final Duration FAULT = Duration.ofMinutes(1);

    private static final Duration DELAY = Duration.ofMillis(200);

    private final MembersViewModel model;
    private final Consumer<String> showLog;
    private final Texts texts;

    /**
     * Creates the runner.
     *
     * @param showLog shows the log of the named member
     */
    MemberOrders(MembersViewModel model, Consumer<String> showLog, Texts texts) {
        this.model = model;
        this.showLog = showLog;
        this.texts = texts;
    }

    void give(MemberCommand command, String member, Window window) {
        switch (command) {
            // Unlike Order.Start, this does not wait until the member is ready: its card shows the progress.
            case START -> send(new Order.StartAfter(member, Duration.ZERO));
            case LEAD -> model.actions().process(member).ifPresent(_ -> send(new Order.Lead(member)));
            case STOP -> send(new Order.Stop(member));
            case KILL -> send(new Order.Kill(member));
            case PAUSE -> send(new Order.Pause(member));
            case RESUME -> send(new Order.Resume(member));
            case ISOLATE -> send(new Order.Isolate(member, FAULT));
            case SLOW -> send(new Order.Slow(member, DELAY, FAULT));
            case HEAL -> heal(member);
            case LOG -> showLog.accept(member);
            case WIPE ->
                ask(
                        window,
                        question("wipeMember", Icon.REFRESH, SureDialog.Tone.DANGER, member),
                        new Order.Wipe(member));
            case REMOVE -> {
                int left = size() - 1;
                ask(
                        window,
                        question("removeMember", Icon.DELETE, SureDialog.Tone.DANGER, member, left, majority(left)),
                        new Order.Remove(member));
            }
        }
    }

    /** Adds a member, after a confirmation. */
    void add(Window window) {
        int next = size() + 1;
        ask(
                window,
                question("addMember", Icon.ADD, SureDialog.Tone.CALM, next, majority(next)),
                new Order.Add(Optional.empty()));
    }

    void heal(String member) {
        send(new Order.Heal(Optional.of(member)));
    }

    void stopAll() {
        model.actions().stop();
        model.refresh();
    }

    private void send(Order order) {
        model.actions().carryOut(order);
        model.refresh();
    }

    private int size() {
        return model.clusterProperty().get().members().size();
    }

    private static int majority(int members) {
        return members / 2 + 1;
    }

    private SureDialog.Question question(String name, Icon icon, SureDialog.Tone tone, Object... facts) {
        return new SureDialog.Question(
                icon,
                texts.get(name + ".title", facts),
                texts.get(name + ".sentence", facts),
                texts.get(name + ".action", facts),
                tone);
    }

    /** The dialog closes without waiting: the cards show the progress, and the main window reports any error. */
    private void ask(Window window, SureDialog.Question question, Order order) {
        new SureDialog(window, question, texts, done -> {
                    done.accept(Optional.empty());
                    send(order);
                })
                .show();
    }
}
