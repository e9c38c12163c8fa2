package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.cluster.Member;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.etcdctl.v2.session.ConnectionOptions;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;

/** The entry point of {@code e3fx ctl}. */
public final class Ctl {

    private Ctl() {}

    /**
     * Builds the {@code ctl} command and its subcommands.
     *
     * @param environment the source of the {@code ETCDCTL_*} variables
     */
    public static CommandLine commandLine(Console console, Map<String, String> environment, LocalChecks local) {
        CtlCommand ctl = new CtlCommand(console, new ConnectionOptions(environment, local));
        CommandLine line = new CommandLine(ctl);
        line.addSubcommand(new CtlLsCommand(ctl));
        line.addSubcommand(new GetCommand(ctl));
        line.addSubcommand(new SetCommand(ctl));
        line.addSubcommand(new MkCommand(ctl));
        line.addSubcommand(new UpdateCommand(ctl));
        line.addSubcommand(new RmCommand(ctl));
        for (DirectoryCommand.Kind kind : DirectoryCommand.Kind.values()) {
            line.addSubcommand(DirectoryCommand.commandLine(ctl, kind));
        }
        line.addSubcommand(new RmdirCommand(ctl));
        line.addSubcommand(new WatchCommand(ctl));
        line.addSubcommand(new ExecWatchCommand(ctl));
        line.addSubcommand(new ClusterHealthCommand(ctl));
        line.addSubcommand(new CtlMemberCommand(ctl));
        line.addSubcommand(new UserCommand(ctl));
        line.addSubcommand(new RoleCommand(ctl));
        line.addSubcommand(new AuthCommand(ctl));
        line.addSubcommand(new BackupCommand(ctl));
        return line;
    }

    /**
     * Rewrites the arguments after {@code ctl} into a form that picocli parses unambiguously.
     *
     * @param line the result of {@link #commandLine}, with its help options added
     * @throws CommandLine.ParameterException if the arguments are invalid by etcdctl's rules
     */
    public static List<String> canonical(CommandLine line, List<String> arguments) {
        return GoArguments.canonical(line, arguments);
    }

    /** Lets get read a key that only v3 has; see {@link CtlCommand#setV3Get}. */
    public static void setV3Get(CommandLine line, Function<String, Optional<Integer>> get) {
        line.<CtlCommand>getCommand().setV3Get(get);
    }

    /** Returns the line that {@code member list} prints for a member. */
    public static String memberLine(Member member, boolean isLeader) {
        return CtlMemberCommand.line(member, isLeader);
    }

    /** Returns the exit status for a parse error. */
    public static int status(CommandLine.ParameterException problem) {
        return problem instanceof CommandLine.UnmatchedArgumentException
                ? CtlExitCode.UNKNOWN_COMMAND
                : CtlExitCode.BAD_ARGUMENTS;
    }
}
