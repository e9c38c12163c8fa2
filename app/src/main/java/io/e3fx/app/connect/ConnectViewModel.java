package io.e3fx.app.connect;

import io.e3fx.app.connect.ConnectForm.InvalidFieldException;
import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.check.OtherMembers;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.TunnelException;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Runs a cancellable, step-by-step connection check and reports the connection if it is usable. Confined to the FX
 * thread.
 */
public final class ConnectViewModel implements AutoCloseable {

    public enum Phase {
        /** No check has run, or the last one was cancelled. */
        IDLE,
        CHECKING,
        DONE,
        /** The form was edited after its check. The result is only advice. */
        OUTDATED
    }

    private final Background background;
    private final Environment environment;
    private final Tunnels tunnels;
    private final ReadOnlyObjectWrapper<Phase> phase = new ReadOnlyObjectWrapper<>(Phase.IDLE);
    private final ReadOnlyObjectWrapper<CheckResult> result = new ReadOnlyObjectWrapper<>(CheckResult.NOTHING);
    private final ReadOnlyObjectWrapper<Optional<InvalidFieldException>> fieldError =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<Endpoint>> otherMembers = new ReadOnlyObjectWrapper<>(List.of());
    private Optional<ConnectForm> checkedForm = Optional.empty();
    private final Latest running;
    private int run;
    private boolean usesTunnel;
    private ProcessTunnel.Hold tunnel = () -> {};
    private Optional<ConnectionSettings> checked = Optional.empty();

    public ConnectViewModel(Background background, Environment environment, Tunnels tunnels) {
        this.tunnels = tunnels;
        this.background = background;
        running = new Latest(background);
        this.environment = environment;
    }

    public ReadOnlyObjectProperty<Phase> phaseProperty() {
        return phase.getReadOnlyProperty();
    }

    /** The results of the steps completed so far. */
    public ReadOnlyObjectProperty<CheckResult> resultProperty() {
        return result.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<Optional<InvalidFieldException>> fieldErrorProperty() {
        return fieldError.getReadOnlyProperty();
    }

    /** The addresses of the members that the checked form lacks. They are looked up after the check. */
    ReadOnlyObjectProperty<List<Endpoint>> otherMembersProperty() {
        return otherMembers.getReadOnlyProperty();
    }

    /** Discards the running or finished check, unless it is the check of this form. Its tunnel stays open. */
    void edited(ConnectForm form) {
        if (checkedForm.isEmpty() || checkedForm.get().equals(form)) {
            return;
        }
        stop();
        fieldError.set(Optional.empty());
    }

    /** Starts a check, and calls {@code onUsable} if it passes without warnings. */
    public void check(ConnectForm form, Optional<String> expectedId, Consumer<? super ConnectionSettings> onUsable) {
        cancel();
        int runId = ++run;
        usesTunnel = form.hasTunnel();
        checkedForm = Optional.of(form);
        checked = Optional.empty();
        fieldError.set(Optional.empty());
        result.set(CheckResult.NOTHING);
        phase.set(Phase.CHECKING);
        running.request(() -> checkNow(form, expectedId, runId), outcome -> finish(outcome, onUsable), _ -> cancel());
    }

    boolean isChecking(SshHost host) {
        return phase.get() == Phase.CHECKING
                && checkedForm.filter(form -> form.ssh().equals(host.text())).isPresent();
    }

    /** Whether the last check has a tunnel step. */
    boolean usesTunnel() {
        return usesTunnel;
    }

    public void cancel() {
        tunnel.close();
        stop();
    }

    private void stop() {
        run++;
        checkedForm = Optional.empty();
        otherMembers.set(List.of());
        running.cancel();
        phase.set(
                switch (phase.get()) {
                    case IDLE, CHECKING -> Phase.IDLE;
                    case DONE, OUTDATED -> Phase.OUTDATED;
                });
    }

    /**
     * Returns the settings that were last checked, provided that the server proved to be etcd. Problems that other
     * steps of the check found are ignored. Empty if there is nothing to ignore.
     */
    public Optional<ConnectionSettings> accessIgnoringFindings() {
        boolean isEtcd = result.get()
                .step(CheckStep.VERSION)
                .filter(step -> step instanceof CheckResult.Step.Passed)
                .isPresent();
        return checked.filter(_ -> isEtcd && phase.get() == Phase.DONE && !isClean());
    }

    /** Returns the settings that may resolve what the finished check has found. */
    List<Setting> advisedSettings() {
        if (phase.get() != Phase.DONE) {
            return List.of();
        }
        List<Setting> advised = new ArrayList<>();
        result.get().failure().ifPresent(finding -> advised.addAll(Setting.resolving(finding)));
        for (CheckResult.Step step : result.get().steps().values()) {
            if (step instanceof CheckResult.Step.Warned warned) {
                advised.addAll(Setting.resolving(warned.finding()));
            }
        }
        return advised.stream().distinct().toList();
    }

    /** Suggests address mapping lines for members that do not respond at their advertised URLs. */
    public Optional<String> suggestedMapping() {
        return result.get()
                .step(CheckStep.MEMBERS)
                .flatMap(step -> step instanceof CheckResult.Step.Warned warned
                                && warned.finding() instanceof ConnectionFinding.MembersUnreachable found
                        ? Optional.of(formatMapping(found))
                        : Optional.empty());
    }

    @Override
    public void close() {
        cancel();
    }

    /** The result of a check, built on a background thread. */
    private record Outcome(
            Optional<ConnectionSettings> access, CheckResult result, Optional<InvalidFieldException> fieldError) {}

    private Outcome checkNow(ConnectForm form, Optional<String> expectedId, int runId) throws InterruptedException {
        long startNanos = environment.scheduler().nanoTime();
        try {
            ConnectionSettings access =
                    form.access(tunnels).withEnvironment(environment).expecting(expectedId);
            Consumer<CheckResult> progress = now -> background.mailbox().post(() -> showProgress(now, runId));
            return new Outcome(
                    Optional.of(access),
                    new ConnectionCheck(access, environment.scheduler(), progress).run(),
                    Optional.empty());
        } catch (TunnelException e) {
            var failed = new CheckResult.Step.Failed(
                    environment.scheduler().since(startNanos), new ConnectionFinding.Ssh(e.failure()));
            return new Outcome(Optional.empty(), CheckResult.NOTHING.with(CheckStep.SSH, failed), Optional.empty());
        } catch (InvalidFieldException e) {
            return new Outcome(Optional.empty(), CheckResult.NOTHING, Optional.of(e));
        }
    }

    private void showProgress(CheckResult now, int runId) {
        if (runId == run) {
            result.set(now);
        }
    }

    private void finish(Outcome outcome, Consumer<? super ConnectionSettings> onUsable) {
        checked = outcome.access()
                .map(access -> outcome.result().api().map(access::with).orElse(access));
        if (outcome.result().step(CheckStep.SSH).orElse(null) instanceof CheckResult.Step.Passed) {
            // Keep the tunnel open, so that the user can correct a field and check again without another login.
            checked.ifPresent(access -> tunnel = access.hold());
        }
        result.set(outcome.result());
        fieldError.set(outcome.fieldError());
        phase.set(outcome.fieldError().isPresent() ? Phase.IDLE : Phase.DONE);
        if (isClean()) {
            checked.ifPresent(onUsable);
        }
        boolean isSplit = outcome.result().step(CheckStep.MEMBERS).orElse(null)
                instanceof CheckResult.Step.Warned(var _, ConnectionFinding.DifferentClusters _);
        if (checkedForm.isPresent() && outcome.result().isUsable() && !isSplit) {
            ConnectionSettings access = checked.orElseThrow();
            running.run(() -> OtherMembers.find(access), otherMembers::set);
        }
    }

    private boolean isClean() {
        CheckResult now = result.get();
        return now.isUsable() && now.steps().values().stream().noneMatch(step -> isWarning(now, step));
    }

    /**
     * Whether the user should be warned about this step's result. Lacking permission to list the v3 members needs no
     * warning, because the user can still work with keys.
     */
    private static boolean isWarning(CheckResult result, CheckResult.Step step) {
        boolean isMemberListDenied =
                result.api().filter(api -> api == ApiVersion.V3).isPresent()
                        && step instanceof CheckResult.Step.Warned(var _, ConnectionFinding.NeedsUser _);
        return step instanceof CheckResult.Step.Warned && !isMemberListDenied;
    }

    private static String formatMapping(ConnectionFinding.MembersUnreachable found) {
        TreeMap<Endpoint, Endpoint> reachable = new TreeMap<>(java.util.Comparator.comparing(Endpoint::toString));
        found.members().forEach(member -> reachable.put(member.advertised(), member.suggested()));
        return ConnectForm.formatMapping(reachable);
    }
}
