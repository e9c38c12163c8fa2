package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.EndpointsOrigin;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ControlRelay;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.RootLogin;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.os.StandardStreams;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code e3fx env}: prints shell commands that point clients at a cluster. */
@Command(
        name = "env",
        description = {
            "Print shell commands that set a cluster's environment variables.",
            "etcdctl, 'e3fx etcdctl' and the other e3fx commands read these variables."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:done",
            "1:the cluster does not exist",
            "2:invalid arguments",
            "3:the cluster is not running",
            "4:the cluster's seed or auth is not in place yet"
        },
        footer = {
            "",
            "E3FX_CONTROL_URL and E3FX_CONTROL_TOKEN let test code inject faults over HTTP. For a detached cluster, a small"
                    + " process serves that URL until the cluster stops.",
            "",
            "Examples:",
            "  eval \"$(e3fx env demo)\"",
            "  eval \"$(e3fx env --unset)\"",
            "  e3fx env --shell fish | source",
            "  e3fx env --shell powershell | Out-String | Invoke-Expression",
            "  for /f \"delims=\" %%i in ('e3fx env --shell cmd') do @%%i"
        })
public final class EnvCommand extends Subcommand {

    private static final List<String> VARIABLES =
            List.of(CommandContext.CLUSTER_VARIABLE, "ETCDCTL_API", "ETCDCTL_ENDPOINTS");

    /** The members' URLs on the address of {@code --listen}. */
    private static final String LISTEN_ENDPOINTS = "E3FX_LISTEN_ENDPOINTS";

    /** The URL and the token of the control API. */
    private static final List<String> CONTROL_VARIABLES = List.of("E3FX_CONTROL_URL", "E3FX_CONTROL_TOKEN");

    /**
     * The variable that lists the TLS and login variables exported by e3fx, to distinguish them from the user's own.
     */
    private static final String EXPORTED = "E3FX_EXPORTED";

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Option(
            names = {"-s", "--shell"},
            paramLabel = "SHELL",
            description = "sh, fish, powershell or cmd (default: the current shell).")
    private Optional<Shell> shell = Optional.empty();

    @Option(
            names = {"-u", "--unset"},
            description = "Unset the variables instead.")
    private boolean unset;

    @Option(names = "--api", paramLabel = "VERSION", description = "The value of ETCDCTL_API: 2 or 3 (default: 3).")
    private int api = 3;

    public EnvCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        if (api != 2 && api != 3) {
            throw new CommandFailure(ExitCode.USAGE, "--api must be 2 or 3, not " + api);
        }
        Shell language = shell.orElseGet(() -> Shell.detect(context.environment()));
        if (unset) {
            Stream.of(VARIABLES.stream(), CONTROL_VARIABLES.stream(), staleVariables(context.environment(), false))
                    .flatMap(names -> names)
                    .distinct()
                    .forEach(name -> context.console().rawOut().println(language.unset(name)));
            return ExitCode.OK;
        }
        KnownCluster known = context.existingCluster(cluster.name());
        ClusterStatus status = known.readStatus();
        status.requireRunning();
        ClusterSetup setup = new ClusterSetup(known.folder());
        if (setup.isPending()) {
            throw new CommandFailure(ExitCode.DEGRADED, setup.rejection().message());
        }
        RootLogin login = new AuthRecord(known.folder()).login(status, ApiVersion.V3, ApiVersion.V2);
        login.advice().ifPresent(context::warn);
        if (status.ownership() == ClusterStatus.Ownership.DETACHED) {
            // Renew the certificates here, because a detached cluster has no owner process to do it.
            new ClusterSecrets(status.layout().access()).renew(Instant.now());
        }
        ClusterAddresses addresses = known.addresses(status);
        addresses.warnings().forEach(context::warn);
        staleVariables(context.environment(), login.credentials().isPresent())
                .forEach(name -> context.console().rawOut().println(language.unset(name)));
        variables(known.name(), api, addresses, login.credentials(), control(known))
                .forEach((name, value) -> printAssignment(language, name, value));
        return ExitCode.OK;
    }

    private void printAssignment(Shell language, String name, String value) {
        boolean isReadByCmd = language == Shell.CMD && context.console().isProcessConsole();
        Charset charset = isReadByCmd ? StandardStreams.charsetForCmd() : StandardCharsets.UTF_8;
        if (!charset.newEncoder().canEncode(value)) {
            context.warn(name + " has characters that this code page lacks: run 'chcp 65001', and try again");
        }
        context.console().rawOut().writeBytes((language.set(name, value) + "\n").getBytes(charset));
    }

    /** A failure is only a warning, because the other variables are useful without the control API. */
    private Optional<OwnerLink> control(KnownCluster known) throws InterruptedException {
        try {
            return Optional.of(ControlRelay.findOrStart(known));
        } catch (ClusterException e) {
            context.warn("the control API is not available: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the environment variables that point clients at the cluster. */
    static SequencedMap<String, String> variables(
            String cluster,
            int api,
            ClusterAddresses addresses,
            Optional<Credentials> login,
            Optional<OwnerLink> control)
            throws IOException {
        ClusterLayout layout = addresses.own();
        SequencedMap<String, String> values = new LinkedHashMap<>();
        values.put(VARIABLES.get(0), cluster);
        values.put(VARIABLES.get(1), Integer.toString(api));
        String endpoints = Endpoint.formatList(layout.endpoints());
        values.put(VARIABLES.get(2), endpoints);
        values.put(EndpointsOrigin.VARIABLE, EndpointsOrigin.value(endpoints, layout.folder()));
        layout.listenEndpoints().ifPresent(urls -> values.put(LISTEN_ENDPOINTS, urls));
        control.ifPresent(link -> {
            values.put(CONTROL_VARIABLES.get(0), link.url().toString());
            values.put(CONTROL_VARIABLES.get(1), link.controlToken());
        });
        // Always export the v3 variables, because etcdctl 3.6 ignores ETCDCTL_API and uses v3.
        Map<String, String> access = new LinkedHashMap<>(layout.access().variables(3, login));
        access.putAll(layout.access().variables(api, login));
        if (!access.isEmpty()) {
            values.putAll(access);
            values.put(EXPORTED, String.join(",", access.keySet()));
        }
        return values;
    }

    /**
     * Returns the variables to unset before switching clusters: the control, TLS and login variables that e3fx exported earlier.
     * If the next cluster's login is exported, also returns {@code ETCDCTL_PASSWORD}, which would override that cluster's root
     * password.
     */
    static Stream<String> staleVariables(Map<String, String> environment, boolean exportsLogin) {
        Stream<String> exported = Arrays.stream(
                        environment.getOrDefault(EXPORTED, "").split(","))
                .filter(name -> name.matches("ETCDCTL_\\w+"));
        return Stream.concat(
                        Stream.concat(CONTROL_VARIABLES.stream(), exported),
                        exportsLogin
                                ? Stream.of(EXPORTED, LISTEN_ENDPOINTS, EndpointsOrigin.VARIABLE, "ETCDCTL_PASSWORD")
                                : Stream.of(EXPORTED, LISTEN_ENDPOINTS, EndpointsOrigin.VARIABLE))
                .filter(environment::containsKey);
    }
}
