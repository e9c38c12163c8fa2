package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.ClusterOption;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.MemberNames;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.eject.Ejection;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Seeding;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx eject}: prints the members' command lines, so that another tool can run the cluster. */
@Command(
        name = "eject",
        description = {
            "Print the members' command lines for another tool to run.",
            "Use it to run the cluster without e3fx: as a script, a Procfile, a Docker Compose"
                    + " file or systemd units."
        },
        footer = {
            "",
            "Examples:",
            "  e3fx eject >cluster.sh && e3fx down && sh cluster.sh",
            "  e3fx eject -c demo --format compose >compose.yaml",
            "  e3fx eject --format systemd etcd1 >~/.config/systemd/user/etcd1.service"
        })
public final class EjectCommand extends Subcommand {

    /** The system property in which the start script passes the directory of the running build. */
    static final String BUILD_FOLDER = "e3fx.build";

    /**
     * The name of a marker file. When the start script deletes old builds, it skips directories that contain this file.
     */
    private static final String EJECTED = "ejected";

    private static final String MARKER_TEXT = """
            The output of 'e3fx eject' runs from this folder, so later builds leave it here.
            Delete it when nothing uses it any more.
            """;

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Option(
            names = {"-f", "--format"},
            paramLabel = "FORMAT",
            description = "sh, powershell, procfile, compose or systemd (default: sh, or powershell on Windows).")
    private Ejection.Format format =
            OperatingSystem.current().isWindows() ? Ejection.Format.POWERSHELL : Ejection.Format.SH;

    @Parameters(arity = "0..*", paramLabel = "MEMBER", description = "Include only these members.")
    private List<String> members = new ArrayList<>();

    public EjectCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        KnownCluster known = context.existingCluster(cluster.name());
        ClusterStatus status = known.readStatus();
        ClusterSecrets secrets = new ClusterSecrets(status.layout().access());
        if (secrets.isAuthPending()) {
            throw new CommandFailure(
                    "auth is not enabled yet: run '" + ClusterName.commandLine("up", known.name()) + "' first");
        }
        Seeding.requireFinished(known.folder());
        new ClusterSetup(known.folder()).requireFinished();
        if (status.ownership() != ClusterStatus.Ownership.OWNED) {
            secrets.renew(Instant.now());
        }
        NodeRuntime runtime = NodeRuntime.find();
        List<MemberLayout> wanted = MemberNames.namedOrAll(context, status, members).stream()
                .map(ClusterStatus.ObservedMember::member)
                .toList();
        Ejection ejection = new Ejection(
                status.layout(), wanted, runtime, owner(status.layout().folder()));
        context.console().rawOut().print(ejection.text(format));
        keepBuild();
        return ExitCode.OK;
    }

    /** The owner of a folder, as {@code UID:GID}. */
    private static Optional<String> owner(Path folder) {
        try {
            Map<String, Object> ids = Files.readAttributes(folder, "unix:uid,gid");
            return Optional.of(ids.get("uid") + ":" + ids.get("gid"));
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.empty();
        }
    }

    /**
     * Marks the current e3fx build directory as in use, so that the next build does not delete it. The printed commands
     * refer to the jars in that directory.
     */
    private void keepBuild() {
        String build = System.getProperty(BUILD_FOLDER, "");
        if (build.isEmpty()) {
            return;
        }
        try {
            Files.writeString(Path.of(build, EJECTED), MARKER_TEXT);
        } catch (IOException e) {
            context.console()
                    .err()
                    .println("e3fx: the output refers to the jars in " + build
                            + ". The next build will delete them, because that directory cannot be marked as in use: "
                            + e.getMessage());
        }
    }
}
