package io.e3fx.launcher.cli.eject;

import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.WindowsCommandLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates a file with which another tool runs a cluster's members, using the same commands, ports and data.
 * Immutable.
 *
 * @param members the members to include
 * @param owner the owner of the data as {@code UID:GID}, on systems that have these IDs
 */
public record Ejection(ClusterLayout cluster, List<MemberLayout> members, NodeRuntime runtime, Optional<String> owner) {

    /** The format of the generated file. */
    public enum Format {
        SH,
        POWERSHELL,
        PROCFILE,
        COMPOSE,
        SYSTEMD
    }

    public Ejection {
        members = List.copyOf(members);
    }

    private List<String> command(MemberLayout member) {
        return NodeCommand.of(runtime, cluster, member).arguments();
    }

    public String text(Format format) {
        return String.join(
                        "\n",
                        switch (format) {
                            case SH -> sh();
                            case POWERSHELL -> powershell();
                            case PROCFILE -> procfile();
                            case COMPOSE -> ComposeFile.lines(this);
                            case SYSTEMD -> systemd();
                        })
                + "\n";
    }

    /** Returns the header comment, which is pure ASCII. */
    List<String> heading(String use) {
        return List.of(
                "# The e3fx cluster '" + cluster.name() + "', run without e3fx. " + use,
                "# It uses the same data: first stop the cluster with 'e3fx down " + cluster.name() + "'.",
                "# It refers to e3fx and Java files: eject it again after updating either.");
    }

    private List<String> sh() {
        List<String> lines = new ArrayList<>(List.of("#!/bin/sh"));
        lines.addAll(heading("Ctrl+C stops its members."));
        lines.addAll(List.of(
                "set -u",
                "# Java encodes file names according to the locale, and the C locale supports only ASCII.",
                "case $(locale charmap 2>&1) in",
                "    ANSI_X3.4-1968 | US-ASCII | *' '*) export LC_ALL=C.UTF-8 ;;",
                "esac",
                "pids=",
                "stop() {",
                "    trap - INT TERM HUP",
                "    kill $pids 2>/dev/null",
                "    wait",
                "    exit 0",
                "}",
                "trap stop INT TERM HUP",
                ""));
        for (MemberLayout member : members) {
            String log = Quoting.sh(member.logFile().toString());
            lines.add("# " + member.name() + ", " + member.endpoint());
            lines.add(Shell.SH.line(command(member)) + " </dev/null >>" + log + " 2>&1 &");
            lines.add("pids=\"$pids $!\"");
        }
        lines.add("");
        lines.add("wait");
        return lines;
    }

    private List<String> powershell() {
        List<String> lines = new ArrayList<>(heading("Ctrl+C stops its members. Run it with: powershell -File"));
        lines.add("$members = @()");
        for (MemberLayout member : members) {
            List<String> command = command(member);
            String arguments =
                    command.stream().skip(1).map(WindowsCommandLine::quote).collect(Collectors.joining(" "));
            lines.add("# " + member.name() + ", " + member.endpoint());
            lines.add("$members += Start-Process -PassThru -NoNewWindow -FilePath "
                    + Quoting.powershell(command.getFirst())
                    + " -ArgumentList "
                    + Quoting.powershell(arguments));
        }
        lines.addAll(List.of(
                "try {",
                "    $members | Wait-Process",
                "} finally {",
                "    $members | Where-Object { -not $_.HasExited } | Stop-Process",
                "}"));
        return lines;
    }

    private List<String> procfile() {
        List<String> lines = new ArrayList<>(heading("For foreman, goreman, overmind and the like."));
        Set<String> names = new HashSet<>();
        for (MemberLayout member : members) {
            lines.add(processName(member.name(), names) + ": " + Shell.SH.line(command(member)));
        }
        return lines;
    }

    /** Returns a unique process name. Replaces dots, because a Procfile does not allow them in names. */
    private static String processName(String member, Set<String> taken) {
        String name = member.replace('.', '_');
        while (!taken.add(name)) {
            name += "_";
        }
        return name;
    }

    private List<String> systemd() {
        List<String> lines = new ArrayList<>(heading("For systemd: one user unit per member."));
        lines.add("# Save each unit in ~/.config/systemd/user under the file name shown above it. Then run:");
        lines.add("# systemctl --user daemon-reload, and systemctl --user start for each unit.");
        for (MemberLayout member : members) {
            lines.addAll(List.of(
                    "",
                    "# e3fx-" + cluster.name() + "-" + member.name() + ".service",
                    "[Unit]",
                    "Description=" + member.name() + " of the cluster " + cluster.name(),
                    "",
                    "[Service]",
                    "# Java encodes file names according to the locale.",
                    "Environment=LC_ALL=C.UTF-8",
                    "ExecStart=" + systemdLine(command(member)),
                    "Restart=on-failure",
                    "RestartSec=2",
                    "TimeoutStopSec=10",
                    "LimitNOFILE=65536",
                    "",
                    "[Install]",
                    "WantedBy=default.target"));
        }
        return lines;
    }

    /**
     * Formats a command for a systemd unit. systemd rejects quotes in the executable's path, so an executable whose
     * path needs quoting is started through a shell.
     */
    private static String systemdLine(List<String> command) {
        Stream<String> shell =
                Quoting.isPlain(command.getFirst()) ? Stream.empty() : Stream.of("/bin/sh", "-c", "exec \"$0\" \"$@\"");
        return Stream.concat(shell, command.stream()).map(Quoting::systemd).collect(Collectors.joining(" "));
    }
}
