package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterStatus.Ownership;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.text.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code e3fx status}: prints a summary of a cluster's health, which also determines the exit status. */
@Command(
        name = "status",
        description = "Show a cluster's health, leader and owner process.",
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:all members are ready",
            "1:the cluster does not exist or cannot be read",
            "2:invalid arguments",
            "3:the cluster is not running",
            "4:the cluster is running, but its seed or auth is not in place yet, a member is not ready, there is no leader, an alarm"
                    + " is active or the disk is full"
        },
        footer = {"", "Examples:", "  e3fx status", "  e3fx status demo --json"})
public final class StatusCommand extends Subcommand {

    private enum Health {
        HEALTHY,
        DEGRADED,
        NO_LEADER,
        NOT_READY,
        STOPPED
    }

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    public StatusCommand(CommandContext context) {
        super(context);
    }

    private record Report(
            KnownCluster known,
            ClusterStatus status,
            List<MemberReport> members,
            ClusterAddresses addresses,
            Optional<String> unprotectedKeyspace,
            Optional<String> listenWarning,
            StorageStatus storage) {

        Health health() {
            if (!status.isRunning()) {
                return Health.STOPPED;
            }
            if (members.stream().anyMatch(MemberReport::isInSetup)) {
                return Health.NOT_READY;
            }
            long serving = servingCount();
            if (serving == 0) {
                return Health.NO_LEADER;
            }
            long starting = members.stream()
                    .filter(member -> !member.isServing() && member.observed().isStartingLearner())
                    .count();
            return serving + starting == status.quorum().members()
                            && storage.problems().isEmpty()
                    ? Health.HEALTHY
                    : Health.DEGRADED;
        }

        long servingCount() {
            return members.stream().filter(MemberReport::isServing).count();
        }

        Optional<MemberReport> leader() {
            return MemberPoller.leader(members);
        }

        OptionalLong highest(Function<MemberReport, OptionalLong> number) {
            return members.stream()
                    .map(number)
                    .flatMapToLong(OptionalLong::stream)
                    .max();
        }
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException {
        KnownCluster known = context.existingCluster(cluster.name());
        ClusterStatus status = known.readStatus();
        List<MemberReport> members = MemberReport.of(status);
        Report report = new Report(
                known,
                status,
                members,
                known.addresses(status),
                MemberReport.unprotectedKeyspace(members),
                ListenReport.warning(status.layout(), status.awakeEndpoints()),
                known.storage(status));
        report.addresses().warnings().forEach(context::warn);
        if (json.isEnabled()) {
            context.printJson(json(report));
        } else {
            context.print(lines(report, context.colours()));
        }
        if (report.servingCount() > 0) {
            StoredPassword.check(status, ApiVersion.V3, ApiVersion.V2).ifPresent(context::warn);
        }
        return switch (report.health()) {
            case HEALTHY -> ExitCode.OK;
            case DEGRADED, NO_LEADER, NOT_READY -> ExitCode.DEGRADED;
            case STOPPED -> ExitCode.NOT_RUNNING;
        };
    }

    private static List<String> lines(Report report, AnsiColours colours) {
        List<String> lines = new ArrayList<>();
        lines.add("Cluster "
                + colours.paint(AnsiColours.Tone.STRONG, report.known().name())
                + ": "
                + verdict(report, colours));
        if (report.health() != Health.STOPPED && report.health() != Health.NOT_READY) {
            lines.add("  Leader      "
                    + report.leader().map(MemberReport::name).orElse("none")
                    + (report.highest(MemberReport::raftTerm).isPresent()
                            ? ", term " + report.highest(MemberReport::raftTerm).getAsLong()
                            : ""));
            report.highest(MemberReport::etcdIndex).ifPresent(index -> lines.add("  etcd index  " + index));
        }
        report.members().stream()
                .filter(MemberReport::isLearner)
                .forEach(member -> lines.add("  Learner     " + member.name()));
        report.members().stream()
                .filter(member -> !FaultText.of(member.faults()).isEmpty())
                .map(member -> member.name() + ": " + FaultText.of(member.faults()))
                .forEach(line -> lines.add("  Faults      " + line));
        report.unprotectedKeyspace()
                .map(api -> "the %1$s keyspace is unprotected: enable %1$s auth too".formatted(api))
                .ifPresent(line -> lines.add("  Auth        " + colours.paint(AnsiColours.Tone.WARNING, line)));
        report.storage().quota().ifPresent(quota -> lines.add("  v3 data     " + StorageReport.usage(quota)));
        StorageReport.problems(report.storage(), colours).forEach(line -> lines.add("  " + line));
        FailedMember.lines(report.status()).forEach(line -> lines.add("  " + line));
        lines.add("  Owner       " + ownerText(report.status()));
        lines.add("  Clients     " + Endpoint.formatList(report.addresses().endpoints()));
        ListenReport.address(report.addresses().own()).ifPresent(address -> lines.add("  Listen      " + address));
        report.listenWarning()
                .ifPresent(line -> lines.add("  Exposed     " + colours.paint(AnsiColours.Tone.WARNING, line)));
        lines.add("  Data        "
                + report.known().folder()
                + " ("
                + Sizes.text(report.known().sizeBytes())
                + ")");
        return lines;
    }

    private static String verdict(Report report, AnsiColours colours) {
        int all = report.status().quorum().members();
        String serve = all == 1 ? " member ready" : " members ready";
        String count = report.servingCount() + " of " + all + serve;
        return switch (report.health()) {
            case HEALTHY -> colours.paint(AnsiColours.Tone.GOOD, "healthy") + ", " + count;
            case DEGRADED -> {
                String notReady = report.members().stream()
                        .filter(member -> !member.isServing())
                        .map(member -> member.name() + " (" + problem(member) + ")")
                        .collect(Collectors.joining(", "));
                yield colours.paint(AnsiColours.Tone.WARNING, "degraded") + ", " + count
                        + (notReady.isEmpty() ? "" : "; not ready: " + notReady)
                        + (report.storage().isDiskFull() ? "; disk full" : "")
                        + report.storage().alarms().stream()
                                .map(alarm -> "; alarm " + alarm)
                                .collect(Collectors.joining());
            }
            case NO_LEADER ->
                colours.paint(AnsiColours.Tone.BAD, "no leader")
                        + ": "
                        + report.status().quorum().message();
            case NOT_READY ->
                colours.paint(AnsiColours.Tone.WARNING, "not ready") + ": its seed or auth is not in place yet";
            case STOPPED -> colours.paint(AnsiColours.Tone.FAINT, "stopped");
        };
    }

    private static String ownerText(ClusterStatus status) {
        return switch (status.ownership()) {
            case OWNED ->
                "process " + (status.ownerPid().isPresent() ? status.ownerPid().getAsLong() : "?") + " (the cluster "
                        + (new ClusterFiles(status.layout().folder()).isDetached() ? "keeps running" : "stops")
                        + " when it exits)";
            case DETACHED ->
                "none (detached, runs until 'down')"
                        + (new KnownCluster(status.layout().folder())
                                        .keepsRunning()
                                        .orElse(false)
                                ? "; it keeps running when the app quits"
                                : "");
            case NONE -> "none";
        };
    }

    private static JsonObject json(Report report) {
        return JsonObject.EMPTY
                .with("name", report.known().name())
                .with("health", report.health())
                .with("keptBy", jsonValue(report.status().ownership()))
                .with("ownerPid", report.status().ownerPid())
                .with("leader", report.leader().map(MemberReport::name))
                .with("raftTerm", report.highest(MemberReport::raftTerm))
                .with("etcdIndex", report.highest(MemberReport::etcdIndex))
                .with(
                        "members",
                        report.members().stream().map(StatusCommand::json).toList())
                .with(
                        "removedMembers",
                        report.status().layout().removed().stream()
                                .map(MemberLayout::name)
                                .toList())
                .with("clientUrls", report.addresses().endpoints())
                .with("listen", report.status().layout().settings().listen().map(ListenAddress::toString))
                .with("listenWarning", report.listenWarning())
                .with("folder", report.known().folder())
                .with("folderBytes", report.known().sizeBytes())
                .with("unprotectedKeyspace", report.unprotectedKeyspace())
                .with("v3Bytes", report.storage().quota().map(SpaceQuota::usedBytes))
                .with("v3QuotaBytes", report.storage().quota().map(SpaceQuota::quotaBytes))
                .withAll(StorageReport.json(report.storage()));
    }

    private static JsonObject json(MemberReport member) {
        return JsonObject.EMPTY
                .with("name", member.name())
                .with("state", PsCommand.jsonState(member))
                .with("isLearner", member.isLearner())
                .withAll(FaultText.json(member.faults()))
                .with("lastWords", PsCommand.failureMessage(member));
    }

    /** Returns the value of the JSON field {@code keptBy}. */
    static String jsonValue(Ownership ownership) {
        return switch (ownership) {
            case OWNED -> "owner";
            case DETACHED -> "detached";
            case NONE -> "nobody";
        };
    }

    /** Describes a member that is not ready, such as "stopped". The state "Up (no leader)" becomes "no leader". */
    private static String problem(MemberReport member) {
        return PsCommand.state(member).replaceFirst("^Up \\((.*)\\)$", "$1").toLowerCase(Locale.ROOT);
    }
}
