package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.MachineFinding.Verdict;
import io.e3fx.launcher.health.ConsistencyCheck;
import io.e3fx.launcher.health.Examination;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MetricsWindow;
import io.e3fx.launcher.health.Observations;
import io.e3fx.launcher.health.Signal;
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

/** Builds the report that {@code doctor --endpoints} prints: the health findings, then the metrics of each member. */
record HealthReport(ClientOptions options, Optional<Endpoint> metricsUrl, Optional<Validity> clientCertificate) {

    private static final ResourceBundle FINDINGS = ResourceBundle.getBundle(FindingText.BUNDLE, Locale.ROOT);

    /** The command line's own texts. They override the texts in {@link #FINDINGS} that refer to the app. */
    private static final ResourceBundle DOCTOR_TEXTS =
            ResourceBundle.getBundle("io.e3fx.launcher.health.doctor", Locale.ROOT);

    List<MachineFinding> examine(List<Endpoint> members, Duration window, boolean checksConsistency)
            throws InterruptedException {
        List<MachineFinding> rows = new ArrayList<>();
        String step = "connection";
        try (V3Client client = new V3Client(members, options)) {
            Observations observations = new Examination(
                            client, new FactsReader(options, metricsUrl), options.scheduler())
                    .run(window, clientCertificate);
            observations.findings().forEach(finding -> rows.add(row(finding)));

            observations
                    .cluster()
                    .members()
                    .forEach(member -> Optional.ofNullable(observations.facts().get(member.id()))
                            .map(MemberFacts::metrics)
                            .filter(metrics -> metrics.isCurrent(observations.now()))
                            .ifPresent(metrics -> rows.add(row(observations, member, metrics))));
            if (checksConsistency) {
                step = "consistency";
                rows.add(row(new ConsistencyCheck(client.maintenance(), observations.cluster()).run()));
            }
        } catch (EtcdException failure) {
            rows.add(
                    step.equals("connection") && failure.is(Reason.NO_QUORUM)
                            ? MachineFinding.fail("noQuorum", text("health.noQuorum"), text("noQuorum.remedy"))
                            : MachineFinding.fail(step, FailureText.of(failure), text(step + ".remedy")));
        }
        if (rows.stream().allMatch(row -> row.verdict() == Verdict.OK)) {
            rows.add(MachineFinding.ok("health", "No problems found"));
        }
        return rows;
    }

    private MachineFinding row(Finding finding) {
        FindingText text = FindingText.of(finding, options.scheduler().instant(), HealthReport::text);
        Verdict verdict = switch (finding.severity()) {
            case CRITICAL -> Verdict.FAIL;
            case WARNING, UNCHECKED -> Verdict.WARN;
            case INFO -> Verdict.OK;
        };
        return new MachineFinding(text.cause(), verdict, text.title(), Optional.of(text.remedy()));
    }

    private MachineFinding row(Observations observations, ObservedMember member, MetricsWindow metrics) {
        Verdict verdict = observations
                .performance(member::equals)
                .min(Comparator.comparing(Finding::severity))
                .map(worst -> row(worst).verdict())
                .orElse(Verdict.OK);
        return new MachineFinding("metrics", verdict, member.name() + ": " + readings(metrics), Optional.empty());
    }

    private static String readings(MetricsWindow metrics) {
        return Stream.of(Signal.values())
                        .flatMap(signal -> metrics.value(signal).stream().mapToObj(value -> text(signal.name(), value)))
                        .collect(Collectors.joining(", "))
                + (metrics.value(Signal.FSYNC).isEmpty() ? "; no writes seen, so the disk was not measured" : "");
    }

    private static String text(String name, Object... arguments) {
        return new MessageFormat(
                        (DOCTOR_TEXTS.containsKey(name) ? DOCTOR_TEXTS : FINDINGS).getString(name), Locale.ROOT)
                .format(arguments);
    }
}
