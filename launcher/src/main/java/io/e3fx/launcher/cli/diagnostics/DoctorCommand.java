package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.doctor.MachineCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code e3fx doctor}: checks the requirements of a local cluster and suggests fixes. */
@Command(
        name = "doctor",
        description = {
            "Check the requirements of a local cluster and suggest fixes.",
            "Checks Java, the data directory, disk speed, free space, alarms, the open file"
                    + " limit, and port conflicts."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {"0:a cluster can run", "1:a problem must be fixed first", "2:invalid arguments"},
        footer = {"", "Examples:", "  e3fx doctor", "  e3fx doctor demo --json"})
public final class DoctorCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    public DoctorCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        List<MachineFinding> findings = new MachineCheck(context.cluster(cluster.name())).findings();
        if (json.isWanted()) {
            context.print(List.of(
                    JsonOption.text(findings.stream().map(DoctorCommand::json).toList())));
        } else {
            context.print(lines(findings, context.colours()));
        }
        boolean canRun = findings.stream().noneMatch(found -> found.verdict() == MachineFinding.Verdict.FAIL);
        return canRun ? ExitCode.OK : ExitCode.FAILED;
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
                    + found.what());
            found.remedy().ifPresent(remedy -> lines.add(" ".repeat(widest + 8) + remedy));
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
        return JsonObject.EMPTY
                .with("check", found.check())
                .with("verdict", found.verdict())
                .with("what", found.what())
                .with("remedy", found.remedy());
    }
}
