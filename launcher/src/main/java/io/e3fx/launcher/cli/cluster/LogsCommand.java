package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.ClusterOption;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.MemberNames;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.logs.MergedLogs;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx logs}: prints the members' logs in chronological order. */
@Command(
        name = "logs",
        description = "Show the last lines of the members' logs in chronological order.",
        footer = {
            "",
            "Each line starts with the member's name, unless only one member is shown.",
            "",
            "Examples:",
            "  e3fx logs",
            "  e3fx logs -f etcd1 etcd2",
            "  e3fx logs -n 500 etcd3"
        })
public final class LogsCommand extends Subcommand {

    /** How often the logs are checked for new lines. The interval is short enough to cause no noticeable delay. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final List<AnsiColours.Tone> TONES = List.of(
            AnsiColours.Tone.CYAN,
            AnsiColours.Tone.WARNING,
            AnsiColours.Tone.GOOD,
            AnsiColours.Tone.MAGENTA,
            AnsiColours.Tone.BLUE);

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Option(
            names = {"-f", "--follow"},
            description = "Follow the logs until Ctrl+C.")
    private boolean follow;

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of lines per member (default: 50).")
    private int count;

    @Parameters(arity = "0..*", paramLabel = "MEMBER", description = "Show only these members.")
    private List<String> members = new ArrayList<>();

    public LogsCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        if (count < 0) {
            throw invalid("--lines must be 0 or more");
        }
        KnownCluster known = context.existingCluster(cluster.name());
        ClusterStatus status = known.readStatus();
        MergedLogs logs = new MergedLogs(
                MemberNames.namedOrAll(context, status, members).stream()
                        .map(each -> new LogTail(each.member()))
                        .toList(),
                (position, prefix) -> context.colours().paint(TONES.get(position % TONES.size()), prefix));
        logs.last(count).forEach(context.console().out()::println);
        while (follow && !context.console().isOutputClosed()) {
            Thread.sleep(POLL_INTERVAL);
            logs.next().forEach(context.console().out()::println);
        }
        return ExitCode.OK;
    }
}
