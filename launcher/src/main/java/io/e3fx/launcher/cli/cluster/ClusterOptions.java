package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.ListMode;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.TerminalText;
import io.e3fx.launcher.cluster.ExtraFlags;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.launcher.transfer.TransferTexts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Stack;
import java.util.function.Consumer;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code up} and {@code run} that describe the cluster. */
final class ClusterOptions {

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = {
                "Maximum heap of each member, such as 512m or 8g (default: 1/4 of the RAM, up to 2g).",
                "It is stored with the cluster and sets the v3 quota: 571 MiB with 2g, 2.3 GiB with 8g."
            })
    private Optional<MemberMemory> memory = Optional.empty();

    @Option(
            names = "--tls",
            description =
                    "Require TLS and client certificates in a new cluster. A CA and all certificates are generated.")
    private boolean tls;

    @Option(names = "--server-tls", description = "Like --tls, but clients need no certificate.")
    private boolean serverTls;

    @Option(names = "--auth", description = "Enable auth, and give root the stored password or a generated one.")
    private boolean auth;

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = {
                "Also accept clients, such as containers, on this IP address of the machine, or on all with 0.0.0.0.",
                "Beyond loopback, it needs --auth, --tls or --insecure. 'up' stores it; 127.0.0.1 removes it."
            })
    private Optional<ListenAddress> listen = Optional.empty();

    @Option(names = "--insecure", description = "Let anyone who reaches the --listen address read and change all data.")
    private boolean insecure;

    @Option(
            names = "--seed",
            paramLabel = "FILE",
            description = "Import this file into a new cluster before it is ready; see 'import'.")
    private Optional<Path> seed = Optional.empty();

    @Option(
            names = "--seed-prefix",
            paramLabel = "PREFIX",
            description = "Directory to import --seed into, such as / or /app.")
    private String seedPrefix = "";

    @Option(
            names = "--seed-lists",
            paramLabel = "MODE",
            description = "What a list in --seed becomes: keys (NAME/0, NAME/1; default), json (one value) or skip.")
    private Optional<ListMode> seedLists = Optional.empty();

    @Option(
            names = "--seed-documents",
            paramLabel = "N",
            split = ",",
            description = "YAML documents of --seed to import, such as 1,3; later ones override (default: all).")
    private List<Integer> seedDocuments = new ArrayList<>();

    @Option(
            names = "--member-flag",
            paramLabel = "FLAG",
            parameterConsumer = AnyValue.class,
            description = {
                "Pass an etcd flag to every member, such as --member-flag=--max-txn-ops=16. Repeatable.",
                "It is stored with the cluster, and replaces a stored flag of the same name."
            })
    private List<String> memberFlags = new ArrayList<>();

    boolean hasMemberFlags() {
        return !memberFlags.isEmpty();
    }

    /**
     * Returns the spec with updated member flags: the {@code stored} flags, plus those on the command line, minus
     * {@code removed}. Validates the flags and prints any warnings.
     */
    ClusterSpec withMemberFlags(ClusterSpec spec, CommandContext context, List<String> stored, List<String> removed)
            throws CommandFailure, InterruptedException {
        try {
            List<String> flags = ExtraFlags.change(stored, memberFlags, removed);
            ExtraFlags.check(flags).forEach(warning -> context.console().err().println("e3fx: warning: " + warning));
            return spec.withMemberFlags(Optional.of(flags));
        } catch (ClusterException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the seed file, if any. Call this first, so that an invalid file leaves the cluster untouched. */
    Optional<SpooledFile> readSeed(Consumer<String> warn) throws ClusterException {
        if (seed.isEmpty()) {
            if (!seedPrefix.isEmpty()) {
                throw new ClusterException("--seed-prefix needs --seed");
            }
            if (seedLists.isPresent()) {
                throw new ClusterException("--seed-lists needs --seed");
            }
            if (!seedDocuments.isEmpty()) {
                throw new ClusterException("--seed-documents needs --seed");
            }
            return Optional.empty();
        }
        try {
            SpooledFile keys = new SpooledFile(
                    seed.get(),
                    seedPrefix,
                    TreePath.SLASH,
                    new ReadOptions(seedLists.orElse(ListMode.KEYS), seedDocuments));
            keys.losses().describeFully(TransferTexts.ENGLISH).forEach(warn);
            return Optional.of(keys);
        } catch (InvalidFileException e) {
            throw new ClusterException(
                    "--seed: " + TerminalText.cell(TransferTexts.describe(e, "--seed-documents")), e);
        }
    }

    /** Returns whether the options can make a stored cluster reachable by more clients. */
    boolean mayExpose() {
        return listen.isPresent() || serverTls;
    }

    boolean auth() {
        return auth;
    }

    Optional<MemberMemory> memory() {
        return memory;
    }

    /**
     * Returns the spec of a cluster without stored settings, with the memory, security and listen options applied.
     *
     * @throws IllegalArgumentException with a one-line message for the user
     */
    ClusterSpec applyTo(ClusterSpec spec) {
        return applyTo(spec, ClusterSettings.NONE);
    }

    /** Like {@link #applyTo(ClusterSpec)}, for a cluster whose {@code stored} settings remain in effect. */
    ClusterSpec applyTo(ClusterSpec spec, ClusterSettings stored) {
        if (tls && serverTls) {
            throw new IllegalArgumentException("--tls and --server-tls exclude each other");
        }
        if (insecure && listen.isEmpty()) {
            throw new IllegalArgumentException("--insecure needs --listen");
        }
        ClusterSpec wanted = spec.withMemory(memory)
                .withSecurity(serverTls ? new Security(Security.Transport.SERVER_TLS, auth) : new Security(tls, auth))
                .withListen(listen);
        ClusterSettings next = stored.changedBy(wanted);
        // A stored address of an open cluster was stored with --insecure, or the user has disabled auth.
        boolean isAccepted = insecure
                || (next.listen().equals(stored.listen()) && stored.security().isOpen());
        if (next.exposedAddress().isPresent() && next.security().isOpen() && !isAccepted) {
            throw new IllegalArgumentException(
                    "with --listen " + next.exposedAddress().get()
                            + ", anyone who reaches this machine could read and change all data"
                            + (next.security().tls() ? ", because --server-tls admits every client" : "")
                            + ": start the cluster with --auth or --tls, or accept that with --insecure");
        }
        return wanted;
    }

    /**
     * Takes the next argument as the option's value, even if it looks like one of the command's own options, such as
     * {@code --host-whitelist}.
     */
    static final class AnyValue implements IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface uses Stack.
        public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
            option.<List<String>>getValue().add(arguments.isEmpty() ? "" : arguments.pop());
        }
    }
}
