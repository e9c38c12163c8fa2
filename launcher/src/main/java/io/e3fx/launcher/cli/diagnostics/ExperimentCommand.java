package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cli.command.ClusterOption;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.ExperimentRun;
import io.e3fx.launcher.experiment.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx experiment [NAME]}: runs a failure experiment, or lists the experiments. */
@Command(
        name = "experiment",
        description = {
            "Inject a failure, report what was observed, and heal the cluster.",
            "Without NAME, list the experiments. Ctrl+C cancels and heals."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:the experiment ran as expected, and the cluster is healed",
            "1:the experiment was rejected or failed, or a member did not recover",
            "2:invalid arguments",
            "3:the cluster is not running",
            "5:the cluster is healed, but an observation was unexpected"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx experiment",
            "  e3fx experiment kill-leader",
            "  e3fx experiment -c demo lose-quorum --hold 1m --json"
        })
public final class ExperimentCommand extends Subcommand {

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final YesOption yes = new YesOption();

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            description = "Minimum duration of each fault, up to 30m (default: 10s).")
    private Duration hold = Experiment.DEFAULT_HOLD;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "One of: ${COMPLETION-CANDIDATES}.")
    private Optional<Experiment> name = Optional.empty();

    public ExperimentCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        if (!hold.isPositive() || hold.compareTo(Experiment.MAX_HOLD) > 0) {
            throw invalid("--hold must be between 1ms and " + TimeSpan.format(Experiment.MAX_HOLD));
        }
        if (name.isEmpty()) {
            context.print(json.isEnabled() ? List.of(ExperimentJson.list()) : table());
            return ExitCode.OK;
        }
        KnownCluster known = context.existingCluster(cluster.name());
        known.readStatus().requireRunning();
        new ClusterSetup(known.folder()).requireFinished();
        StoredPassword.check(known.readStatus(), ApiVersion.V3).ifPresent(context::warn);
        if (name.get() == Experiment.WIPE_AND_REJOIN) {
            yes.confirm(context, "one follower's copy of the data");
        }
        try (Interruption _ = new Interruption()) {
            return run(known, name.get());
        }
    }

    private List<String> table() {
        Table table = new Table("Name", "What to expect");
        for (Experiment experiment : Experiment.values()) {
            table.row(experiment.toString(), ExperimentText.expectation(experiment));
        }
        return table.lines(context.colours());
    }

    private int run(KnownCluster known, Experiment experiment) {
        List<ExperimentEvent> events = new ArrayList<>();
        if (!json.isEnabled()) {
            context.print(List.of("Expected: " + ExperimentText.expectation(experiment)));
        }
        Outcome outcome =
                new ExperimentRun(known, experiment, hold, json.isEnabled() ? events::add : this::print).run();
        int status = switch (outcome) {
            case Outcome.Completed(var isAsExpected) -> isAsExpected ? ExitCode.OK : ExitCode.UNEXPECTED;
            case Outcome.ClusterStopped _ -> ExitCode.NOT_RUNNING;
            case Outcome.Cancelled _, Outcome.Failed _, Outcome.NotHealed _, Outcome.Rejected _ -> ExitCode.FAILED;
        };
        // Print even a failure here instead of throwing it. After Ctrl+C the process exits as soon as this method
        // returns, so an exception would not be printed.
        if (json.isEnabled()) {
            context.print(List.of(ExperimentJson.report(experiment, events, outcome, known.name())));
        } else if (outcome instanceof Outcome.Completed || outcome instanceof Outcome.Cancelled) {
            context.print(List.of(ExperimentText.outcome(outcome, known.name())));
        } else {
            context.console().err().println("e3fx: " + ExperimentText.outcome(outcome, known.name()));
        }
        return status;
    }

    private void print(ExperimentEvent event) {
        boolean isUnexpected = event instanceof ExperimentEvent.Observed observed && !observed.isExpected();
        context.print(List.of("%8s  %s%s"
                .formatted(
                        ExperimentText.seconds(event.at()),
                        isUnexpected ? "UNEXPECTED: " : "",
                        ExperimentText.event(event))));
    }
}
