package io.e3fx.launcher.cli;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.cli.terminal.Table.Cell;
import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterLayout;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberPorts;
import io.e3fx.launcher.cluster.MemberState;
import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.ProcessMemory;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.text.Durations;
import io.e3fx.text.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code e3fx ps}: the members of a cluster, as {@code docker-compose ps} shows containers. */
@Command(
        name = "ps",
        description = "List the members of a cluster: state, role, Raft index, memory, ports.",
        footer = {"", "Examples:", "  e3fx ps", "  e3fx ps demo", "  e3fx ps --json"})
final class PsCommand implements Callable<Integer> {

    private final CommandContext place;

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    PsCommand(CommandContext place) {
        this.place = place;
    }

    /** A member with what the system tells of its process. */
    private record Line(MemberQueries.Told told, OptionalLong memoryBytes, Optional<Duration> uptime) {}

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException {
        KnownCluster known = place.existing(cluster.name());
        ClusterStatus seen = known.look();
        StorageStatus storage = known.storage(seen);
        List<Line> lines = MemberQueries.of(seen).stream().map(PsCommand::line).toList();
        if (json.isWanted()) {
            NodeRuntime runtime = NodeRuntime.find();
            place.print(List.of(JsonOption.text(lines.stream()
                    .map(line -> json(line, seen.layout(), runtime).and(StorageReport.json(storage)))
                    .toList())));
        } else {
            place.print(table(lines).lines(place.colours()));
            place.print(StorageReport.problems(storage, place.colours()));
            place.print(FailedMember.lines(seen));
        }
        return ExitCode.OK;
    }

    private static Line line(MemberQueries.Told told) {
        Optional<MemberState.Running> process = told.seen().state().process();
        return new Line(
                told,
                process.isPresent() ? ProcessMemory.residentBytes(process.get().pid()) : OptionalLong.empty(),
                process.map(MemberState.Running::startedAt)
                        .filter(Instant.EPOCH::isBefore)
                        .map(began -> Duration.between(began, Instant.now())));
    }

    private static Table table(List<Line> lines) {
        Table table = new Table("Name", "Command", "State", "Role", "Term", "Raft index", "Memory", "Uptime", "Ports");
        for (Line line : lines) {
            MemberQueries.Told told = line.told();
            MemberPorts ports = told.seen().member().ports();
            table.row(List.of(
                    Cell.of(told.name()),
                    Cell.of("node --name " + told.name() + " ..."),
                    Cell.of(stateAndFaults(told), tone(told)),
                    Cell.of(told.role().orElse("")),
                    Cell.of(text(told.raftTerm())),
                    Cell.of(text(told.raftIndex())),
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

    private static String stateAndFaults(MemberQueries.Told told) {
        String faults = FaultWords.of(told.faults());
        return state(told) + (faults.isEmpty() ? "" : ", " + faults);
    }

    /** The state in docker-compose's words, and in others for states that it does not have. */
    static String state(MemberQueries.Told told) {
        return switch (told.seen().state()) {
            case MemberState.Up _ when told.isServing() -> "Up";
            case MemberState.Up _ when told.stats().isPresent() -> "Up (no leader)";
            case MemberState.Up _ -> "Up (not responding)";
            case MemberState.Paused _ -> "Paused";
            case MemberState.Stopped _ -> "Stopped";
            case MemberState.Died(var exitCode, var _) -> exitCode.isPresent() ? "Exit " + exitCode.getAsInt() : "Dead";
        };
    }

    static AnsiColours.Tone tone(MemberQueries.Told told) {
        return switch (told.seen().state()) {
            case MemberState.Up _ ->
                told.isServing() && FaultWords.of(told.faults()).isEmpty()
                        ? AnsiColours.Tone.GOOD
                        : AnsiColours.Tone.WARNING;
            case MemberState.Paused _ -> AnsiColours.Tone.WARNING;
            case MemberState.Stopped _ -> AnsiColours.Tone.FAINT;
            case MemberState.Died _ -> AnsiColours.Tone.BAD;
        };
    }

    /** The word of the JSON. */
    static String stateWord(MemberQueries.Told told) {
        return switch (told.seen().state()) {
            case MemberState.Up _ -> told.isServing() ? "up" : "unready";
            case MemberState.Paused _ -> "paused";
            case MemberState.Stopped _ -> "stopped";
            case MemberState.Died _ -> "died";
        };
    }

    /** Why it died, for the JSON. */
    static Optional<String> lastWords(MemberQueries.Told told) {
        return told.seen().state() instanceof MemberState.Died(var _, var lastWords) ? lastWords : Optional.empty();
    }

    private static JsonObject json(Line line, ClusterLayout layout, NodeRuntime runtime) {
        MemberQueries.Told told = line.told();
        MemberState state = told.seen().state();
        var member = told.seen().member();
        return JsonObject.EMPTY
                .with("name", told.name())
                .with("command", NodeCommand.of(runtime, layout, member).arguments())
                .with("state", stateWord(told))
                .with("exitCode", state instanceof MemberState.Died(var code, var _) ? code : JsonObject.NULL)
                .with("pid", state.process().map(MemberState.Running::pid))
                .with("role", told.role())
                .with("raftTerm", told.raftTerm())
                .with("raftIndex", told.raftIndex())
                .and(FaultWords.json(told.faults()))
                .with("memoryBytes", line.memoryBytes())
                .with("uptimeSeconds", line.uptime().map(Duration::toSeconds))
                .with("clientUrl", member.endpoint())
                .with("peerUrl", member.peerUrl())
                .with("dataDirectory", member.dataDirectory())
                .with("logFile", member.logFile())
                .with("lastWords", lastWords(told));
    }
}
