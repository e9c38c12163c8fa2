package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl mkdir|setdir|updatedir KEY}: the three ways to write a directory. Prints nothing. */
@Command
final class DirectoryCommand extends CtlSubcommand {

    enum Kind {
        MKDIR(
                "Create a directory; fails if a key or directory with that name exists.",
                "  e3fx ctl mkdir --ttl 60 /sessions"),
        SETDIR(
                "Create a directory, replacing a key with that name; fails if the directory exists.",
                "  e3fx ctl setdir /config"),
        UPDATEDIR(
                "Set the TTL of a directory, or clear it if --ttl is omitted.",
                "  e3fx ctl updatedir --ttl 60 /sessions");

        private final String description;
        private final String example;

        Kind(String description, String example) {

            this.description = description;
            this.example = example;
        }
    }

    private final Kind kind;

    @Mixin
    private TtlOption time = new TtlOption();

    @Parameters(paramLabel = "KEY", hideParamSyntax = true, description = "The directory.")
    private List<String> arguments = new ArrayList<>();

    private DirectoryCommand(CtlCommand ctl, Kind kind) {
        super(ctl);
        this.kind = kind;
    }

    /** Returns the command of this kind, with its name and help. */
    static CommandLine commandLine(CtlCommand ctl, Kind kind) {
        CommandLine line = new CommandLine(new DirectoryCommand(ctl, kind));
        line.getCommandSpec().name(kind.name().toLowerCase(Locale.ROOT));
        line.getCommandSpec().usageMessage().description(kind.description).footer("", "Examples:", kind.example);
        return line;
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runKeyCommand(session -> {
            String key = Arguments.key(arguments);
            ctl.output().printDirectoryChange(session.send(client -> switch (kind) {
                case MKDIR -> client.mkdir(key, time.ttl());
                case SETDIR -> client.setDirectory(key, time.ttl());
                case UPDATEDIR -> client.updateDirectory(key, time.ttl());
            }));
            return CtlExitCode.OK;
        });
    }
}
