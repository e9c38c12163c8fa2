package io.e3fx.app.local.experiments;

import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Background;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;

/** The experiments of one local cluster, shared by the pages of its tab. Confined to the FX thread. */
public final class ExperimentsViewModel {

    enum Phase {
        IDLE,
        RUNNING,
        CANCELLING
    }

    private final KnownCluster cluster;
    private final Background background;
    private final Function<ClusterException, String> failureMessages;
    private final ObjectProperty<Experiment> selected = new SimpleObjectProperty<>(Experiment.KILL_LEADER);
    private final ObjectProperty<Duration> hold = new SimpleObjectProperty<>(Experiment.DEFAULT_HOLD);
    private final ReadOnlyObjectWrapper<Phase> phase = new ReadOnlyObjectWrapper<>(Phase.IDLE);
    private final ObservableMap<Experiment, Report> reports = FXCollections.observableHashMap();
    private Optional<ExperimentRun> run = Optional.empty();

    /** Creates the model for the cluster in the given folder. Another process may own the cluster. */
    public ExperimentsViewModel(
            Path folder, Background background, Function<ClusterException, String> failureMessages) {
        this.failureMessages = failureMessages;
        this.cluster = new KnownCluster(folder);
        this.background = background;
    }

    /** Returns the function that converts the failure of a cluster command to a message for the user. */
    Function<ClusterException, String> failureMessages() {
        return failureMessages;
    }

    /** The experiment that is shown. It does not change while an experiment is running. */
    ObjectProperty<Experiment> selectedProperty() {
        return selected;
    }

    /** How long the faults of the next run last. */
    public ObjectProperty<Duration> holdProperty() {
        return hold;
    }

    ReadOnlyObjectProperty<Phase> phaseProperty() {
        return phase.getReadOnlyProperty();
    }

    public ObservableValue<Boolean> running() {
        return phase.map(now -> now != Phase.IDLE);
    }

    /** The latest run of each experiment. Do not modify. */
    public ObservableMap<Experiment, Report> reports() {
        return reports;
    }

    /** Shows an experiment, unless one is running. */
    void select(Experiment experiment) {
        if (run.isEmpty()) {
            selected.set(experiment);
        }
    }

    /** Runs the selected experiment, unless one is running. {@code logged} receives the result for the log of changes. */
    void start(String name, Consumer<ChangeResult> logged) {
        if (run.isPresent()) {
            return;
        }
        Experiment experiment = selected.get();
        ExperimentRun started = new ExperimentRun(
                cluster,
                experiment,
                hold.get(),
                event -> background
                        .mailbox()
                        .post(() -> reports.computeIfPresent(experiment, (_, report) -> report.with(event))));
        run = Optional.of(started);
        reports.put(experiment, new Report(experiment, List.of(), Optional.empty()));
        phase.set(Phase.RUNNING);
        background.change(
                started::run,
                outcome -> {
                    run = Optional.empty();
                    Report report = Objects.requireNonNull(reports.get(experiment));
                    reports.put(experiment, report.ended(outcome));
                    logged.accept(report.forLog(name, outcome));
                    phase.set(Phase.IDLE);
                },
                _ -> {
                    // Show no report, because each outcome states whether the faults were healed.
                    run = Optional.empty();
                    reports.remove(experiment);
                    logged.accept(ChangeResult.of(ChangeResult.Outcome.UNKNOWN));
                    phase.set(Phase.IDLE);
                });
    }

    /** Cancels the running experiment, if any. The experiment then removes the faults that it injected. */
    public void cancel() {
        run.ifPresent(running -> {
            running.cancel();
            phase.set(Phase.CANCELLING);
        });
    }
}
