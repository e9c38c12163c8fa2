package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ConnectionFlags;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.TargetOptions.Target;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.doctor.MachineCheck;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code e3fx doctor}: checks the requirements of a local cluster, or the health of any cluster. */
@Command(
        name = "doctor",
        description = {
            "Check the requirements of a local cluster, or the health of any cluster.",
            "Checks Java, the data directory, disk speed, free space, alarms, the open file"
                    + " limit, and port conflicts.",
            "With --endpoints, observes a v3 cluster and reports the worst that it saw, with the app's checks."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:a cluster can run, or has no critical finding",
            "1:a problem must be fixed first",
            "2:invalid arguments"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx doctor",
            "  e3fx doctor demo --json",
            "  e3fx doctor --endpoints https://10.0.0.1:2379 --cacert ca.pem --user root"
        })
public final class DoctorCommand extends Subcommand {

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ConnectionFlags connection;

    @Option(
            names = "--metrics-url",
            paramLabel = "URL",
            description = "One member's metrics listener; the others are tried at the same port.")
    private Optional<String> metricsUrl = Optional.empty();

    @Option(
            names = "--window",
            paramLabel = "TIME",
            description = "How long to observe (default: 30s, in which etcd measures each round trip once).")
    private Duration window = Duration.ofSeconds(30);

    @Option(names = "--consistency", description = "Also compare HashKV, for which each member reads its database.")
    private boolean checksConsistency;

    public DoctorCommand(CommandContext context) {
        super(context);
        this.connection = new ConnectionFlags(context, Duration.ofSeconds(5));
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        List<MachineFinding> findings = connection.endpoints().isPresent() ? examine() : checkMachine();
        if (json.isEnabled()) {
            context.printJson(findings.stream().map(DoctorCommand::json).toList());
        } else {
            context.print(lines(findings, context.colours()));
        }
        boolean canRun = findings.stream().noneMatch(found -> found.verdict() == MachineFinding.Verdict.FAIL);
        return canRun ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<MachineFinding> checkMachine() throws CommandFailure, InterruptedException {
        for (var option : spec.commandLine().getParseResult().matchedOptions()) {
            if (!List.of("--json", "--cluster").contains(option.longestName())) {
                throw invalid(option.longestName() + " requires --endpoints");
            }
        }
        KnownCluster local = context.cluster(cluster.name());
        connection.warnOfOtherCluster(local);
        return new MachineCheck(local).findings();
    }

    private List<MachineFinding> examine() throws CommandFailure, ClusterException, IOException, InterruptedException {
        if (window.toSeconds() < 5 || window.compareTo(Duration.ofHours(1)) > 0) {
            throw invalid("--window must be between 5s and 1h");
        }
        Optional<Endpoint> metrics =
                fromArguments(() -> metricsUrl.map(url -> Endpoint.parse(url.replaceFirst("(?<!/)/metrics$", ""))));
        Target target = connection.resolve(cluster.name(), ApiVersion.V3);

        if (context.console().isTerminal()) {
            context.console().err().println("Observing the cluster for " + window.toSeconds() + " s...");
        }
        EtcdctlLines etcdctl = new EtcdctlLines(context.environment(), connection.etcdctlOptions());
        return new HealthReport(target.options(), metrics, isLocal(target.members()), etcdctl)
                .examine(target.members(), window, checksConsistency);
    }

    /** Whether all addresses belong to one running local cluster. */
    private boolean isLocal(List<Endpoint> addresses) {
        try {
            return context.home().clusters().stream()
                    .anyMatch(local -> addresses.stream().allMatch(local::runsAt));
        } catch (IOException _) {
            // Unreadable local clusters must not prevent the examination of another cluster.
            return false;
        }
    }

    private static List<String> lines(List<MachineFinding> findings, AnsiColours colours) {
        int widest = findings.stream()
                .mapToInt(found -> found.check().length())
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        for (MachineFinding found : findings) {
            lines.add(verdict(found, colours)
                    + "  "
                    + found.check()
                    + " ".repeat(widest - found.check().length())
                    + "  "
                    + found.message());
            found.remedy().ifPresent(remedy -> lines.add(" ".repeat(widest + 8) + remedy));
            found.commands().forEach(command -> lines.add(" ".repeat(widest + 10) + command));
        }
        return lines;
    }

    private static String verdict(MachineFinding found, AnsiColours colours) {
        return switch (found.verdict()) {
            case OK -> colours.paint(AnsiColours.Tone.GOOD, "ok  ");
            case WARN -> colours.paint(AnsiColours.Tone.WARNING, "warn");
            case FAIL -> colours.paint(AnsiColours.Tone.BAD, "fail");
        };
    }

    private static JsonObject json(MachineFinding found) {
        String commands =
                found.commands().stream().map(command -> "\n" + command).collect(Collectors.joining());
        return JsonObject.EMPTY
                .with("check", found.check())
                .with("verdict", found.verdict())
                .with("what", found.message())
                .with("remedy", found.remedy().map(remedy -> remedy + commands));
    }
}
