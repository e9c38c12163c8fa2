package io.e3fx.app.connect;

import io.e3fx.app.fx.Background;
import io.e3fx.app.session.CheckResult;
import io.e3fx.app.session.CheckStep;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.ConnectionCheck;
import io.e3fx.app.session.ConnectionFinding;
import io.e3fx.app.ssh.SshTunnel;
import io.e3fx.app.ssh.SshTunnels;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Environment;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/** Checks a connection step by step, can be given up, and hands it over when it can be used. Confined to the FX thread. */
public final class ConnectViewModel implements AutoCloseable {

    /** What is going on. */
    public enum Phase {
        /** Nothing, or the last check was given up. */
        IDLE,
        CHECKING,
        DONE
    }

    /** What was typed can't be meant. */
    public record Wrong(ConnectForm.Field field, String details) {}

    private final Background background;
    private final Environment environment;
    private final SshTunnels tunnels;
    private final ReadOnlyObjectWrapper<Phase> phase = new ReadOnlyObjectWrapper<>(Phase.IDLE);
    private final ReadOnlyObjectWrapper<CheckResult> result = new ReadOnlyObjectWrapper<>(CheckResult.NOTHING);
    private final ReadOnlyObjectWrapper<Optional<Wrong>> wrong = new ReadOnlyObjectWrapper<>(Optional.empty());
    private Subscription running = Subscription.EMPTY;
    private int run;
    private boolean usesSsh;
    private SshTunnel.Hold tunnel = () -> {};
    private Optional<ClusterAccess> checked = Optional.empty();

    /** Nothing was checked yet. */
    public ConnectViewModel(Background background, Environment environment, SshTunnels tunnels) {
        this.tunnels = tunnels;
        this.background = background;
        this.environment = environment;
    }

    /** What is going on. */
    public ReadOnlyObjectProperty<Phase> phaseProperty() {
        return phase.getReadOnlyProperty();
    }

    /** How far the check has come. */
    public ReadOnlyObjectProperty<CheckResult> resultProperty() {
        return result.getReadOnlyProperty();
    }

    /** What of the form is wrong. */
    public ReadOnlyObjectProperty<Optional<Wrong>> wrongProperty() {
        return wrong.getReadOnlyProperty();
    }

    /** Checks what was typed; {@code usable} is told when all is well, without a remark. */
    public void check(ConnectForm form, Consumer<? super ClusterAccess> usable) {
        cancel();
        int mine = ++run;
        usesSsh = !form.ssh().isEmpty();
        checked = Optional.empty();
        wrong.set(Optional.empty());
        result.set(CheckResult.NOTHING);
        phase.set(Phase.CHECKING);
        running = background.runInterruptibly(() -> checkNow(form, mine), outcome -> finish(outcome, usable));
    }

    /** Whether the last check has an SSH step. */
    boolean usesSsh() {
        return usesSsh;
    }

    /** Gives the check up. */
    public void cancel() {
        run++;
        tunnel.close();
        running.unsubscribe();
        running = Subscription.EMPTY;
        if (phase.get() == Phase.CHECKING) {
            phase.set(Phase.IDLE);
        }
    }

    /** What was checked, if it can be used in spite of what was found: something spoke as etcd does. */
    public Optional<ClusterAccess> inSpiteOfAll() {
        boolean isEtcd = result.get()
                .step(CheckStep.VERSION)
                .filter(step -> step instanceof CheckResult.Step.Passed)
                .isPresent();
        return checked.filter(_ -> isEtcd && phase.get() == Phase.DONE);
    }

    /** Where members may be reached that do not answer where they say, as lines for the form. */
    public Optional<String> suggestedMapping() {
        return result.get()
                .step(CheckStep.MEMBERS)
                .flatMap(step -> step instanceof CheckResult.Step.Warned warned
                                && warned.finding() instanceof ConnectionFinding.MembersElsewhere found
                        ? Optional.of(lines(found))
                        : Optional.empty());
    }

    @Override
    public void close() {
        cancel();
    }

    /** What came of it, made on another thread. */
    private record Outcome(Optional<ClusterAccess> access, CheckResult result, Optional<Wrong> wrong) {}

    private Outcome checkNow(ConnectForm form, int mine) throws InterruptedException {
        try {
            ClusterAccess access = form.access(tunnels).in(environment);
            Consumer<CheckResult> progress = now -> background.mailbox().post(() -> showProgress(now, mine));
            return new Outcome(
                    Optional.of(access),
                    new ConnectionCheck(access, environment.scheduler(), progress).run(),
                    Optional.empty());
        } catch (ConnectForm.WrongException e) {
            return new Outcome(
                    Optional.empty(),
                    CheckResult.NOTHING,
                    Optional.of(new Wrong(e.field(), String.valueOf(e.getMessage()))));
        }
    }

    private void showProgress(CheckResult now, int mine) {
        if (mine == run) {
            result.set(now);
        }
    }

    private void finish(Outcome outcome, Consumer<? super ClusterAccess> usable) {
        checked = outcome.access()
                .map(access -> outcome.result().api().map(access::with).orElse(access));
        if (outcome.result().step(CheckStep.SSH).orElse(null) instanceof CheckResult.Step.Passed) {
            // Correcting a field and checking again needs no second login.
            checked.ifPresent(access -> tunnel = access.hold());
        }
        result.set(outcome.result());
        wrong.set(outcome.wrong());
        phase.set(outcome.wrong().isPresent() ? Phase.IDLE : Phase.DONE);
        boolean isClean = outcome.result().isUsable()
                && outcome.result().steps().values().stream().noneMatch(step -> isRemark(outcome.result(), step));
        if (isClean) {
            checked.ifPresent(usable);
        }
    }

    /** By the v3 API only root may ask for members; others need no more than their keys. */
    private static boolean isRemark(CheckResult result, CheckResult.Step step) {
        boolean mayNotAsk = result.api().filter(api -> api == ApiVersion.V3).isPresent()
                && step instanceof CheckResult.Step.Warned(var _, ConnectionFinding.NeedsUser _);
        return step instanceof CheckResult.Step.Warned && !mayNotAsk;
    }

    private static String lines(ConnectionFinding.MembersElsewhere found) {
        TreeMap<Endpoint, Endpoint> reachable = new TreeMap<>(java.util.Comparator.comparing(Endpoint::toString));
        found.members().forEach(member -> reachable.put(member.advertised(), member.suggested()));
        return ConnectForm.lines(reachable);
    }
}
