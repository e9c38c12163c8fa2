package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.bench.BenchResult;
import io.e3fx.launcher.bench.Load;
import io.e3fx.launcher.bench.MeasuredCluster;
import io.e3fx.launcher.bench.Rounds;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ConnectionFlags;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.OneCluster;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.TargetOptions.Target;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code e3fx bench}: benchmarks a cluster, or compares two clusters. */
@Command(
        name = "bench",
        description = {
            "Benchmark a cluster, or compare two clusters.",
            "All keys are written under the prefix " + MeasuredCluster.PREFIX + " and deleted afterwards."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:done",
            "1:a member is unreachable or rejected a request, or the cluster does not exist",
            "2:invalid arguments",
            "3:the cluster is not running"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx bench",
            "  e3fx bench demo --api 2 --load put,get --connections 1,16,64",
            "  e3fx bench --endpoints http://127.0.0.1:2379,http://127.0.0.1:22379 \\",
            "      --compare http://127.0.0.1:3379,http://127.0.0.1:4379"
        })
public final class BenchCommand extends Subcommand {
    private static final String FIGURES = " %12s %8s %8s";
    private static final int MAX_CONNECTIONS = 10_000;

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ConnectionFlags connection;

    @Option(
            names = "--compare",
            paramLabel = "URL[,URL]",
            description = "Client URLs of a second cluster; the two are measured in alternating rounds.")
    private Optional<String> compared = Optional.empty();

    @Option(names = "--api", paramLabel = "2|3", description = "The etcd API version (default: 3).")
    private int api = 3;

    @Option(
            names = {"-l", "--load"},
            paramLabel = "LOAD",
            split = ",",
            description = "Workloads to run: ${COMPLETION-CANDIDATES} (default: all that the API supports).")
    private Load[] loads = {};

    @Option(
            names = {"-n", "--connections"},
            paramLabel = "N",
            split = ",",
            description = "Number of concurrent connections (default: depends on the workload).")
    private int[] connections = {};

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of rounds; results are medians (default: ${DEFAULT-VALUE}).",
            defaultValue = "5")
    private int rounds = 5;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "Duration of each round (default: ${DEFAULT-VALUE}).",
            defaultValue = "1s")
    private Duration time = Duration.ofSeconds(1);

    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt before putting remote members under load.")
    private boolean yes;

    public BenchCommand(CommandContext context) {
        super(context);
        this.connection = new ConnectionFlags(context, ClientLimits.defaults().responseTimeout()).withoutVariables();
    }

    /** One row of the report, with a result for each cluster. */
    private record Measured(Load load, int connections, List<BenchResult> clusters) {

        /** Returns the throughput of the first cluster divided by that of the second. */
        Optional<Double> ratio() {
            return clusters.size() < 2
                    ? Optional.empty()
                    : Optional.of(clusters.get(0).perSecond() / clusters.get(1).perSecond());
        }
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
        Rounds wanted = validatedRounds();
        connection.requireClearTarget(cluster.name());
        List<Target> targets = new ArrayList<>(List.of(connection.resolve(cluster.name(), api())));
        if (compared.isPresent()) {
            targets.add(connection.remote("--compare", compared.get()));
        }
        for (Target each : targets) {
            confirm(each.members());
        }
        List<MeasuredCluster> clusters = new ArrayList<>();
        for (Target each : targets) {
            clusters.add(find(each));
        }
        List<Measured> plan = plan(clusters);
        try (Interruption _ = new Interruption()) {
            try {
                measure(clusters, plan, wanted);
                return ExitCode.OK;
            } catch (InterruptedException | ClosedByInterruptException _) {
                return ExitCode.FAILED; // Unused: the signal that interrupted the run sets the exit status.
            } finally {
                var _ = Thread.interrupted();
                for (MeasuredCluster cluster : clusters) {
                    cluster.clean();
                }
            }
        }
    }

    private Rounds validatedRounds() {
        if (api != 2 && api != 3) {
            throw invalid("--api must be 2 or 3");
        }
        for (Load load : loads) {
            if (!load.isSupportedBy(api())) {
                throw invalid("workload '" + load + "' is not available for the " + api() + " API");
            }
        }
        if (Arrays.stream(connections).anyMatch(n -> n < 1 || n > MAX_CONNECTIONS)) {
            throw invalid("--connections must be between 1 and " + MAX_CONNECTIONS);
        }
        return fromArguments(() -> new Rounds(rounds, time));
    }

    /** Prompts before putting load on a remote cluster, which may be in production use. */
    private void confirm(List<Endpoint> members) throws CommandFailure, IOException {
        if (yes || members.stream().allMatch(BenchCommand::isLoopback)) {
            return;
        }
        String what = "maximum load on " + members;
        if (!context.console().isTerminal()) {
            throw new CommandFailure(
                    "this puts " + what + ": pass --yes to confirm, because there is no terminal for a prompt");
        }
        if (!context.console().confirm("This puts " + what + ". Continue?")) {
            throw new CommandFailure("cancelled, nothing was measured");
        }
    }

    private static boolean isLoopback(Endpoint member) {
        try {
            return InetAddress.getByName(member.host()).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private MeasuredCluster find(Target target) throws CommandFailure, IOException, InterruptedException {
        try {
            var _ = OneCluster.require(api(), target.members(), target.options());
            return MeasuredCluster.find(api(), target.members(), target.options());
        } catch (EtcdException e) {
            throw new CommandFailure(CommandFailure.describe(e));
        }
    }

    private ApiVersion api() {
        return api == 2 ? ApiVersion.V2 : ApiVersion.V3;
    }

    /** Returns one report row for each combination of load and connection count. The rows have no results yet. */
    private List<Measured> plan(List<MeasuredCluster> clusters) {
        List<Load> selected = List.of(loads);
        for (Load load : selected) {
            if (!clusters.stream().allMatch(cluster -> cluster.supports(load))) {
                throw invalid("the endpoints include no follower, which is required for " + load);
            }
        }
        if (selected.isEmpty()) {
            selected = Arrays.stream(Load.values())
                    .filter(load -> load.isSupportedBy(api()))
                    .filter(load -> clusters.stream().allMatch(each -> each.supports(load)))
                    .toList();
        }
        List<Measured> plan = new ArrayList<>();
        for (Load load : selected) {
            List<Integer> counts = connections.length == 0
                    ? load.defaultConnections()
                    : Arrays.stream(connections).boxed().toList();
            counts.forEach(count -> plan.add(new Measured(load, count, List.of())));
        }
        return plan;
    }

    private void measure(List<MeasuredCluster> clusters, List<Measured> plan, Rounds wanted)
            throws IOException, InterruptedException {
        PrintStream out = context.console().out();
        if (!json.isEnabled()) {
            for (MeasuredCluster cluster : clusters) {
                out.println("Writing keys under " + MeasuredCluster.PREFIX + " through the leader, " + cluster.leader()
                        + ". They are deleted afterwards.");
            }
            out.println(headings(clusters.size()));
        }
        List<Measured> all = new ArrayList<>();
        for (Measured line : plan) {
            Measured measured =
                    new Measured(line.load, line.connections, wanted.measure(clusters, line.load, line.connections));
            all.add(measured);
            if (!json.isEnabled()) {
                out.println(text(measured));
            }
        }
        if (json.isEnabled()) {
            context.printJson(all.stream().map(BenchCommand::json).toList());
        }
    }

    private static String headings(int clusters) {
        return String.format("%-20s %11s", "Load", "Connections")
                + String.format(FIGURES, "Per second", "p50 ms", "p99 ms").repeat(clusters)
                + (clusters > 1 ? "   Ratio" : "");
    }

    private static String text(Measured line) {
        StringBuilder text = new StringBuilder(String.format("%-20s %11d", line.load, line.connections));
        for (BenchResult figures : line.clusters) {
            text.append(String.format(
                    FIGURES,
                    String.format(Locale.ROOT, "%,.0f", figures.perSecond()),
                    millis(figures.p50Micros()),
                    millis(figures.p99Micros())));
        }
        line.ratio().ifPresent(ratio -> text.append(String.format(Locale.ROOT, "%8.2f", ratio)));
        return text.toString();
    }

    private static String millis(double micros) {
        return String.format(Locale.ROOT, "%.2f", micros / 1000);
    }

    private static JsonObject json(Measured line) {
        return JsonObject.EMPTY
                .with("load", line.load.toString())
                .with("connections", line.connections)
                .with("clusters", line.clusters.stream().map(BenchCommand::json).toList())
                .with("ratioPercent", line.ratio().map(ratio -> Math.round(100 * ratio)));
    }

    private static JsonObject json(BenchResult figures) {
        return JsonObject.EMPTY
                .with("perSecond", Math.round(figures.perSecond()))
                .with("p50Micros", Math.round(figures.p50Micros()))
                .with("p99Micros", Math.round(figures.p99Micros()));
    }
}
