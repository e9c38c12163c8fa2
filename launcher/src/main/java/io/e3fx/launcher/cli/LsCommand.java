package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.cli.terminal.Table.Cell;
import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.core.JsonGenerator;

/** {@code e3fx ls}: all clusters there are. */
@Command(
        name = "ls",
        description = "List all clusters, running or stopped.",
        footer = {"", "Examples:", "  e3fx ls", "  e3fx ls --json"})
final class LsCommand implements Callable<Integer> {

    private final CommandContext place;

    @Mixin
    private final JsonOption json = new JsonOption();

    LsCommand(CommandContext place) {
        this.place = place;
    }

    /** A cluster; not seen when its file is damaged. */
    private record Line(KnownCluster known, Optional<ClusterStatus> seen, long bytes) {

        String state() {
            if (seen.isEmpty()) {
                return "damaged";
            }
            if (!seen.get().isRunning()) {
                return "stopped";
            }
            return switch (seen.get().keeping()) {
                case OWNED -> "running";
                case DETACHED -> "detached";
                case NONE -> "ending";
            };
        }

        /** How many members have a process, paused or not. */
        OptionalLong up() {
            return number(cluster -> cluster.members().stream()
                    .filter(member -> member.state().process().isPresent())
                    .count());
        }

        OptionalLong members() {
            return number(cluster -> cluster.members().size());
        }

        /** The failures of members that ended by themselves while others run. */
        List<String> failures() {
            return seen.map(FailedMember::sentences).orElse(List.of());
        }

        private OptionalLong number(ToLongFunction<ClusterStatus> of) {
            return seen.map(cluster -> OptionalLong.of(of.applyAsLong(cluster))).orElseGet(OptionalLong::empty);
        }
    }

    @Override
    public Integer call() throws CommandFailure {
        List<Line> lines = place.clusters().stream().map(LsCommand::line).toList();
        if (json.isWanted()) {
            place.console().out().println(JsonOption.text(out -> render(out, lines)));
        } else if (lines.isEmpty()) {
            place.console().out().println("No clusters yet. Start one with 'e3fx up'.");
        } else {
            place.print(table(lines).lines(place.colours()));
            for (Line line : lines) {
                line.failures()
                        .forEach(failure ->
                                place.console().out().println(line.known().name() + ": " + failure));
            }
        }
        return ExitCode.OK;
    }

    private static Line line(KnownCluster known) {
        try {
            return new Line(known, Optional.of(known.look()), known.sizeBytes());
        } catch (ClusterException _) {
            return new Line(known, Optional.empty(), known.sizeBytes());
        }
    }

    private static Table table(List<Line> lines) {
        Table table = new Table("Name", "State", "Up", "Client ports", "Data");
        for (Line line : lines) {
            table.row(List.of(
                    Cell.of(line.known().name()),
                    Cell.of(line.state(), tone(line.state())),
                    Cell.of(
                            line.seen().isPresent()
                                    ? line.up().getAsLong()
                                            + " of "
                                            + line.members().getAsLong()
                                    : ""),
                    Cell.of(ports(line)),
                    Cell.of(Amounts.bytes(line.bytes()))));
        }
        return table;
    }

    private static String ports(Line line) {
        return line.seen().stream()
                .flatMap(seen -> seen.layout().members().stream())
                .map(member -> Integer.toString(member.ports().clientPort()))
                .collect(Collectors.joining(", "));
    }

    private static AnsiColours.Tone tone(String state) {
        return switch (state) {
            case "running", "detached" -> AnsiColours.Tone.GOOD;
            case "damaged" -> AnsiColours.Tone.BAD;
            case "ending" -> AnsiColours.Tone.WARNING;
            default -> AnsiColours.Tone.FAINT;
        };
    }

    private static void render(JsonGenerator out, List<Line> lines) {
        out.writeStartArray();
        for (Line line : lines) {
            out.writeStartObject();
            out.writeStringProperty("name", line.known().name());
            out.writeStringProperty("state", line.state());
            JsonOption.field(
                    out, "ownerPid", line.seen().map(ClusterStatus::ownerPid).orElseGet(OptionalLong::empty));
            JsonOption.field(out, "members", line.members());
            JsonOption.field(out, "up", line.up());
            renderUrls(out, line.seen());
            out.writeStringProperty("folder", line.known().folder().toString());
            out.writeNumberProperty("folderBytes", line.bytes());
            renderFailures(out, line.failures());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void renderFailures(JsonGenerator out, List<String> failures) {
        out.writeName("failures");
        if (failures.isEmpty()) {
            out.writeNull();
            return;
        }
        out.writeStartArray();
        failures.forEach(out::writeString);
        out.writeEndArray();
    }

    private static void renderUrls(JsonGenerator out, Optional<ClusterStatus> seen) {
        out.writeName("clientUrls");
        if (seen.isEmpty()) {
            out.writeNull();
            return;
        }
        out.writeStartArray();
        seen.get().layout().endpoints().forEach(url -> out.writeString(url.toString()));
        out.writeEndArray();
    }
}
