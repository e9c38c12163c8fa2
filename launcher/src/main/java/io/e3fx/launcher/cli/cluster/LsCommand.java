package io.e3fx.launcher.cli.cluster;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.cli.terminal.Table.Cell;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.text.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code e3fx ls}: lists all local clusters. */
@Command(
        name = "ls",
        description = "List all clusters, running or stopped.",
        footer = {"", "Examples:", "  e3fx ls", "  e3fx ls --json"})
public final class LsCommand extends Subcommand {

    @Mixin
    private final JsonOption json = new JsonOption();

    public LsCommand(CommandContext context) {
        super(context);
    }

    /** One row of the listing. The status is empty if the cluster's file is corrupt. */
    private record Line(KnownCluster known, Optional<ClusterStatus> status, long bytes) {

        /** The state in the JSON output, whose values must stay stable for scripts. */
        String state() {
            if (status.isEmpty()) {
                return "damaged";
            }
            if (!status.get().isRunning()) {
                return "stopped";
            }
            return switch (status.get().ownership()) {
                case OWNED -> "running";
                case DETACHED -> "detached";
                case NONE -> "ending";
            };
        }

        /** How many members have a process, paused or not. */
        Optional<Long> upCount() {
            return status.map(cluster -> cluster.members().stream()
                    .filter(member -> member.state().processId().isPresent())
                    .count());
        }

        Optional<Long> memberCount() {
            return status.map(cluster -> (long) cluster.members().size());
        }

        /** Describes the crashed members of a running cluster. */
        List<String> failures() {
            return status.map(FailedMember::failureLines).orElse(List.of());
        }
    }

    @Override
    public Integer call() throws CommandFailure {
        List<Line> lines = context.clusters().stream().map(LsCommand::line).toList();
        if (json.isEnabled()) {
            context.printJson(lines.stream().map(this::json).toList());
        } else if (lines.isEmpty()) {
            context.console().out().println("No clusters yet. Start one with 'e3fx up'.");
        } else {
            context.print(table(lines).lines(context.colours()));
            for (Line line : lines) {
                line.failures()
                        .forEach(failure ->
                                context.console().out().println(line.known().name() + ": " + failure));
            }
        }
        return ExitCode.OK;
    }

    private static Line line(KnownCluster known) {
        try {
            return new Line(known, Optional.of(known.readStatus()), known.sizeBytes());
        } catch (ClusterException _) {
            return new Line(known, Optional.empty(), known.sizeBytes());
        }
    }

    private static Table table(List<Line> lines) {
        Table table = new Table("Name", "State", "Up", "Client ports", "Data");
        for (Line line : lines) {
            table.row(List.of(
                    Cell.of(line.known().name()),
                    line.status().map(LsCommand::state).orElseGet(() -> Cell.of("corrupt", AnsiColours.Tone.BAD)),
                    Cell.of(line.upCount()
                            .map(up -> up + " of " + line.memberCount().orElseThrow())
                            .orElse("")),
                    Cell.of(ports(line)),
                    Cell.of(Sizes.text(line.bytes()))));
        }
        return table;
    }

    private static String ports(Line line) {
        return line.status().stream()
                .flatMap(status -> status.layout().members().stream())
                .map(member -> Integer.toString(member.ports().clientPort()))
                .collect(Collectors.joining(", "));
    }

    private static Cell state(ClusterStatus status) {
        boolean isDetached = status.ownership() == ClusterStatus.Ownership.DETACHED;
        String suffix = isDetached ? ", detached" : "";
        return switch (ClusterSummary.read(status).condition()) {
            case STOPPED -> Cell.of("stopped", AnsiColours.Tone.FAINT);
            case STOPPING -> Cell.of("stopping", AnsiColours.Tone.WARNING);
            case PAUSED -> Cell.of("paused" + suffix, AnsiColours.Tone.BAD);
            case NOT_READY -> Cell.of("not ready" + suffix, AnsiColours.Tone.WARNING);
            case NO_QUORUM -> Cell.of("no quorum" + suffix, AnsiColours.Tone.BAD);
            case DEGRADED -> Cell.of("degraded" + suffix, AnsiColours.Tone.WARNING);
            case RUNNING -> Cell.of(isDetached ? "detached" : "running", AnsiColours.Tone.GOOD);
        };
    }

    private JsonObject json(Line line) {
        Optional<ClusterAddresses> addresses = line.status().map(line.known()::addresses);
        addresses.ifPresent(found -> found.warnings().forEach(context::warn));
        return JsonObject.EMPTY
                .with("name", line.known().name())
                .with("state", line.state())
                .with("ownerPid", line.status().map(ClusterStatus::ownerPid))
                .with("members", line.memberCount())
                .with("up", line.upCount())
                .with("clientUrls", addresses.map(ClusterAddresses::endpoints))
                .with("folder", line.known().folder())
                .with("folderBytes", line.bytes())
                .with("failures", line.failures().isEmpty() ? JsonObject.NULL : line.failures());
    }
}
