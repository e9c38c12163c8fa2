package io.e3fx.launcher.cli.diagnostics;

import static io.e3fx.launcher.cluster.MachineFinding.Verdict.FAIL;
import static io.e3fx.launcher.cluster.MachineFinding.Verdict.OK;
import static io.e3fx.launcher.cluster.MachineFinding.Verdict.WARN;

import io.e3fx.client.Attempt;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.health.ConsistencyCheck;
import io.e3fx.launcher.health.Examination;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.HealthCheck;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MetricsWindow;
import io.e3fx.launcher.health.Observations;
import io.e3fx.launcher.health.Signal;
import io.e3fx.launcher.health.SilentMember;
import io.e3fx.launcher.health.Verdict;
import io.e3fx.launcher.health.Verdict.Level;
import io.e3fx.launcher.health.Verdict.Result;
import java.text.MessageFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the report that {@code doctor --endpoints} prints: the findings, each member's metrics and each check.
 *
 * @param isLocal whether e3fx runs the members, in which case the advice names only what its user can do
 */
record HealthReport(ClientOptions options, Optional<Endpoint> metricsUrl, boolean isLocal, EtcdctlLines etcdctl) {

    private static final ResourceBundle FINDINGS = ResourceBundle.getBundle(FindingText.BUNDLE, Locale.ROOT);

    /** The command line's own texts. They override the texts in {@link #FINDINGS} that refer to the app. */
    private static final ResourceBundle DOCTOR_TEXTS =
            ResourceBundle.getBundle("io.e3fx.launcher.health.doctor", Locale.ROOT);

    List<MachineFinding> examine(List<Endpoint> members, Duration window, boolean checksConsistency)
            throws InterruptedException {
        List<MachineFinding> rows = new ArrayList<>();
        FactsReader reader = new FactsReader(options, metricsUrl);
        Optional<CertificateChain> clientCertificate = TlsContext.of(options).flatMap(TlsContext::clientChain);
        try (V3Client client = new V3Client(members, options)) {
            Examination.Report report =
                    new Examination(client, reader, options.scheduler(), clientCertificate).run(window);
            Observations observations = report.last();
            report.outage().ifPresent(failure -> rows.add(row("connection", failure)));
            report.earlier().forEach(finding -> rows.add(earlier(row(finding))));
            Remedies remedies = new Remedies(observations, etcdctl, this::text);
            observations
                    .verdict()
                    .findings()
                    .forEach(finding -> rows.add(withSteps(row(finding), remedies.of(finding))));
            observations
                    .cluster()
                    .members()
                    .forEach(member -> Optional.ofNullable(observations.facts().get(member.id()))
                            .map(MemberFacts::metrics)
                            .filter(metrics -> metrics.isCurrent(observations.now()))
                            .ifPresent(metrics -> rows.add(row(observations, member, metrics))));
            Verdict verdict = observations.verdict().with(report.earlier().stream());
            Stream.of(HealthCheck.values()).forEach(check -> rows.add(row(verdict, check)));
            if (checksConsistency && !observations.evidence().survey().isSplit()) {
                rows.add(consistency(client, observations));
            }
            rows.add(summary(verdict, rows));
        } catch (EtcdException failure) {
            rows.addAll(notConnected(failure, reader));
        }
        return rows;
    }

    private List<MachineFinding> notConnected(EtcdException failure, FactsReader reader) throws InterruptedException {
        Optional<SilentMember> silent =
                failure instanceof UnavailableException unavailable && failure.is(Reason.UNREACHABLE)
                        ? SilentMember.find(unavailable, reader)
                        : Optional.empty();
        if (silent.isEmpty()) {
            return List.of(row("connection", failure));
        }
        SilentMember member = silent.get();
        return List.of(
                new MachineFinding("connection", FAIL, FailureText.of(failure), Optional.empty()),
                MachineFinding.fail(member.cause(), member.title(this::text), member.remedy(this::text)));
    }

    private MachineFinding consistency(V3Client client, Observations observations) throws InterruptedException {
        try {
            return row(new ConsistencyCheck(client.maintenance(), observations.cluster()).run());
        } catch (EtcdException failure) {
            return row("consistency", failure);
        }
    }

    /** Scripts take a row named {@code health} to mean that all is well, so any other verdict has another name. */
    private MachineFinding summary(Verdict verdict, List<MachineFinding> rows) {
        if (rows.stream().anyMatch(row -> row.verdict() == FAIL)) {
            return new MachineFinding("summary", FAIL, text("health.level." + Level.UNHEALTHY), Optional.empty());
        }
        if (rows.stream().allMatch(row -> row.verdict() == OK)) {
            return MachineFinding.ok("health", "No problems found");
        }
        Level level = verdict.level() == Level.HEALTHY ? Level.INCOMPLETE : verdict.level();
        return new MachineFinding("summary", WARN, text("health.level." + level), Optional.empty());
    }

    private MachineFinding row(String step, EtcdException failure) {
        return step.equals("connection") && failure.is(Reason.NO_QUORUM)
                ? MachineFinding.fail("noQuorum", text("health.noQuorum"), text("noQuorum.remedy"))
                : MachineFinding.fail(step, FailureText.of(failure), text(remedy(step, failure)));
    }

    private static String remedy(String step, EtcdException failure) {
        Optional<CertificateProblem> problem = failure instanceof UnavailableException unavailable
                ? unavailable.certificateFailure().flatMap(Attempt::certificate)
                : Optional.empty();
        if (problem.isEmpty()) {
            return step + ".remedy";
        }
        return switch (problem.get()) {
            case CertificateProblem.NotValid _ -> "notValid.remedy";
            case CertificateProblem.WrongName _ -> "wrongName.remedy";
            case CertificateProblem.Untrusted _ -> "untrusted.remedy";
            case CertificateProblem.ClientRejected _ -> "clientRejected.remedy";
        };
    }

    private static MachineFinding withSteps(MachineFinding row, Remedies.Steps steps) {
        String remedy =
                Stream.concat(row.remedy().stream(), steps.sentences().stream()).collect(Collectors.joining(" "));
        return new MachineFinding(row.check(), row.verdict(), row.message(), Optional.of(remedy), steps.commands());
    }

    private MachineFinding earlier(MachineFinding row) {
        return new MachineFinding(row.check(), row.verdict(), text("earlier", row.message()), row.remedy());
    }

    private MachineFinding row(Verdict verdict, HealthCheck check) {
        Result result = verdict.result(check);
        return new MachineFinding(
                "check." + check.name().toLowerCase(Locale.ROOT),
                verdict.cause(check).map(cause -> row(cause).verdict()).orElse(result == Result.PASSED ? OK : WARN),
                text("health.result." + result, text("health.check." + check)),
                result == Result.NOT_CHECKED
                        ? Optional.of(text("health.check." + check + ".needs"))
                        : Optional.empty());
    }

    private MachineFinding row(Finding finding) {
        FindingText text = FindingText.of(finding, options.scheduler().instant(), this::text);
        MachineFinding.Verdict verdict = switch (finding.severity()) {
            case CRITICAL -> FAIL;
            case WARNING, UNCHECKED -> WARN;
            case INFO -> OK;
        };
        return new MachineFinding(text.cause(), verdict, text.title(), Optional.of(text.remedy()));
    }

    private MachineFinding row(Observations observations, ObservedMember member, MetricsWindow metrics) {
        MachineFinding.Verdict verdict = observations
                .performance(member::equals)
                .min(Comparator.comparing(Finding::severity))
                .map(worst -> row(worst).verdict())
                .orElse(OK);
        return new MachineFinding("metrics", verdict, member.name() + ": " + readings(metrics), Optional.empty());
    }

    private String readings(MetricsWindow metrics) {
        return Stream.of(Signal.values())
                        .flatMap(signal -> metrics.value(signal).stream().mapToObj(value -> text(signal.name(), value)))
                        .collect(Collectors.joining(", "))
                + (metrics.value(Signal.FSYNC).isEmpty() ? "; no writes seen, so the disk was not measured" : "");
    }

    private String text(String name, Object... arguments) {
        String local = name + ".local";
        String key = isLocal && (DOCTOR_TEXTS.containsKey(local) || FINDINGS.containsKey(local)) ? local : name;
        return new MessageFormat((DOCTOR_TEXTS.containsKey(key) ? DOCTOR_TEXTS : FINDINGS).getString(key), Locale.ROOT)
                .format(arguments);
    }
}
