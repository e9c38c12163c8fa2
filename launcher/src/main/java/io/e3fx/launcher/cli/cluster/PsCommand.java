package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.cli.terminal.Table.Cell;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.ProcessMemory;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.text.Durations;
import io.e3fx.text.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code e3fx ps}: lists the members of a cluster in the style of {@code docker-compose ps}. */
@Command(
        name = "ps",
        description = "List the members of a cluster: state, role, Raft index, memory, ports.",
        footer = {"", "Examples:", "  e3fx ps", "  e3fx ps demo", "  e3fx ps --json"})
public final class PsCommand extends Subcommand {

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    public PsCommand(CommandContext context) {
        super(context);
    }

    /** A member's status, with the process statistics from the operating system. */
    private record Line(MemberReport report, OptionalLong memoryBytes, Optional<Duration> uptime) {}

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException {
        KnownCluster known = context.existingCluster(cluster.name());
        ClusterStatus seen = known.readStatus();
        StorageStatus storage = known.storage(seen);
        List<Line> lines = MemberReport.of(seen).stream().map(PsCommand::line).toList();
        if (json.isEnabled()) {
            NodeRuntime runtime = NodeRuntime.find();
            context.printJson(lines.stream()
                    .map(line -> json(line, seen.layout(), runtime).withAll(StorageReport.json(storage)))
                    .toList());
        } else {
            context.print(table(lines).lines(context.colours()));
            context.print(StorageReport.problems(storage, context.colours()));
            context.print(FailedMember.lines(seen));
        }
        StoredPassword.check(seen, ApiVersion.V2).ifPresent(context::warn);
        return ExitCode.OK;
    }

    private static Line line(MemberReport report) {
        Optional<Long> pid = report.observed().state().processId();
        return new Line(
                report,
                pid.map(ProcessMemory::residentBytes).orElse(OptionalLong.empty()),
                pid.flatMap(ProcessHandle::of)
                        .flatMap(process -> process.info().startInstant())
                        .map(startedAt -> Duration.between(startedAt, Instant.now())));
    }

    private static Table table(List<Line> lines) {
        Table table = new Table("Name", "Command", "State", "Role", "Term", "Raft index", "Memory", "Uptime", "Ports");
        for (Line line : lines) {
            MemberReport report = line.report();
            MemberPorts ports = report.observed().member().ports();
            table.row(List.of(
                    Cell.of(report.name()),
                    Cell.of("node --name " + report.name() + " ..."),
                    Cell.of(stateAndFaults(report), tone(report)),
                    Cell.of(report.isLearner() ? "learner" : report.role().orElse("")),
                    Cell.of(text(report.raftTerm())),
                    Cell.of(text(report.raftIndex())),
                    Cell.of(
                            line.memoryBytes().isPresent()
                                    ? Sizes.text(line.memoryBytes().getAsLong())
                                    : ""),
                    Cell.of(line.uptime().map(Durations::text).orElse("")),
                    Cell.of(ports.clientPort() + " (clients), " + ports.peerPort() + " (peers)")));
        }
        return table;
    }

    private static String text(OptionalLong number) {
        return number.isPresent() ? Long.toString(number.getAsLong()) : "";
    }

    private static String stateAndFaults(MemberReport report) {
        String faults = FaultText.of(report.faults());
        return state(report) + (faults.isEmpty() ? "" : ", " + faults);
    }

    /** Returns the label of the member's state, using docker-compose's terms where they apply. */
    static String state(MemberReport report) {
        return switch (report.observed().state()) {
            case ProcessState.Up _ when report.isServing() -> "Up";
            case ProcessState.Up _ when report.isInSetup() -> "Up (not ready)";
            case ProcessState.Up _ when report.response().isPresent() -> "Up (no leader)";
            case ProcessState.Up _ -> "Up (not responding)";
            case ProcessState.Paused _ -> "Paused";
            case ProcessState.Stopped _ -> "Stopped";
            case ProcessState.Failed failed when failed.isKilled() -> "Exit " + ProcessState.Failed.KILLED + ", killed";
            case ProcessState.Failed(var exitCode, var _, var _, var _) ->
                exitCode.isPresent() ? "Exit " + exitCode.getAsInt() : "Dead";
        };
    }

    static AnsiColours.Tone tone(MemberReport report) {
        return switch (report.observed().state()) {
            case ProcessState.Up _ ->
                report.isServing() && FaultText.of(report.faults()).isEmpty()
                        ? AnsiColours.Tone.GOOD
                        : AnsiColours.Tone.WARNING;
            case ProcessState.Paused _ -> AnsiColours.Tone.WARNING;
            case ProcessState.Stopped _ -> AnsiColours.Tone.FAINT;
            case ProcessState.Failed _ -> AnsiColours.Tone.BAD;
        };
    }

    /** Returns the value of the JSON field {@code state}. */
    static String jsonState(MemberReport report) {
        return switch (report.observed().state()) {
            case ProcessState.Up _ -> report.isServing() ? "up" : "unready";
            case ProcessState.Paused _ -> "paused";
            case ProcessState.Stopped _ -> "stopped";
            case ProcessState.Failed _ -> "died";
        };
    }

    /** Returns the cause of the member's crash, for the JSON field {@code lastWords}. */
    static Optional<String> failureMessage(MemberReport report) {
        return report.observed().state() instanceof ProcessState.Failed failed
                ? failed.failureMessage()
                : Optional.empty();
    }

    private static JsonObject json(Line line, ClusterLayout layout, NodeRuntime runtime) {
        MemberReport report = line.report();
        ProcessState state = report.observed().state();
        var member = report.observed().member();
        return JsonObject.EMPTY
                .with("name", report.name())
                .with("command", NodeCommand.of(runtime, layout, member).arguments())
                .with("state", jsonState(report))
                .with("exitCode", state instanceof ProcessState.Failed failed ? failed.exitCode() : JsonObject.NULL)
                .with("pid", state.processId())
                .with("role", report.role())
                .with("isLearner", report.isLearner())
                .with("raftTerm", report.raftTerm())
                .with("raftIndex", report.raftIndex())
                .withAll(FaultText.json(report.faults()))
                .with("memoryBytes", line.memoryBytes())
                .with("uptimeSeconds", line.uptime().map(Duration::toSeconds))
                .with("clientUrl", member.endpoint())
                .with("peerUrl", member.peerUrl())
                .with("dataDirectory", member.dataDirectory())
                .with("logFile", member.logFile())
                .with("lastWords", failureMessage(report));
    }
}
