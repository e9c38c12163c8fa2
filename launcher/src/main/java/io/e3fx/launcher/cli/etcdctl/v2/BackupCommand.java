package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl backup}: not supported. Accepts etcdctl's options, but always fails and suggests an alternative. */
@Command(name = "backup", description = "Not supported: use 'e3fx save', or copy a stopped member's data directory.")
final class BackupCommand extends CtlSubcommand {

    @SuppressWarnings("UnusedVariable")
    @Option(
            names = {"--data-dir", "--wal-dir", "--backup-dir", "--backup-wal-dir"},
            hidden = true)
    private @Nullable String folder;

    @SuppressWarnings("UnusedVariable")
    @Option(names = "--with-v3", hidden = true)
    private boolean withV3;

    @SuppressWarnings("UnusedVariable")
    @Parameters(hidden = true)
    private List<String> arguments = new ArrayList<>();

    BackupCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() {
        return ctl.fail("backup is not supported: it copies etcd's files, and e3fx members use a different"
                + " format. Use 'e3fx save' for a local cluster,"
                + " or copy a stopped member's whole data directory.");
    }
}
