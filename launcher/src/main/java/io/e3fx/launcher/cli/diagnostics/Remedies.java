package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MemberQuotas;
import io.e3fx.launcher.health.Observations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Derives the commands that remedy a current finding, with the observed addresses, IDs and revision. Pure. */
final class Remedies {

    /** The commands, and the sentences that introduce them or say why there are none. */
    record Steps(List<String> sentences, List<String> commands) {
        static final Steps NONE = new Steps(List.of(), List.of());
    }

    /** etcdctl's default of 5 s is too short for a large database. */
    private static final String LONG_TIMEOUT = "--command-timeout=10m";

    private final Observations observations;
    private final MaintenanceMembers members;
    private final EtcdctlLines etcdctl;
    private final FindingText.Texts texts;

    Remedies(Observations observations, EtcdctlLines etcdctl, FindingText.Texts texts) {
        this.observations = observations;
        this.members = new MaintenanceMembers(observations.cluster());
        this.etcdctl = etcdctl;
        this.texts = texts;
    }

    Steps of(Finding finding) {
        boolean hasSeveralClusters = observations.evidence().survey().isSplit();
        if (members.ready().isEmpty() || hasSeveralClusters) {
            return Steps.NONE;
        }
        return switch (finding) {
            case Finding.AlarmActive alarm when alarm.kind() == Alarm.Kind.NOSPACE -> onAllVoters(() -> reclaim(true));
            case Finding.AlarmActive _ -> steps("disarm", List.of(disarm()));
            case Finding.NearQuota _ -> onAllVoters(() -> reclaim(false));
            case Finding.Fragmented(var names) -> onAllVoters(() -> defragment(names));
            // The newest tenth stays, so that watchers and paged reads that are slightly behind continue.
            case Finding.Uncompacted(long revision, var _) -> compact(revision - revision / 10);
            case Finding.Learners(var names) -> promote(names);
            case Finding.DowngradeEnabled _ ->
                steps(
                        "cancel",
                        etcdctl.ofOriginal(oneVoter(), "downgrade", "cancel").stream()
                                .toList());
            default -> Steps.NONE;
        };
    }

    /** Defragmenting blocks a member, which can cost the quorum while another is missing. */
    private Steps onAllVoters(Supplier<Steps> steps) {
        if (members.isDenied()) {
            return new Steps(List.of(texts.get("commands.needsRoot")), List.of());
        }
        List<ObservedMember> missing = new ArrayList<>(members.missingVoters());
        if (!advertiseLoadBalancer()) {
            members.ready().stream()
                    .filter(member -> member.route().kind().isShared()
                            || members.cluster().isGrpcProxy())
                    .forEach(missing::add);
        }
        return missing.isEmpty()
                ? steps.get()
                : new Steps(List.of(texts.get("commands.needsMembers", names(missing))), List.of());
    }

    /** Whether {@code defrag --cluster} reaches all members through the load balancer that led to them. */
    private boolean advertiseLoadBalancer() {
        return members.skipped().isEmpty()
                && members.ready().stream()
                        .allMatch(member -> member.route().kind() == MemberRoute.Kind.BALANCED
                                && member.route()
                                        .advertised()
                                        .equals(member.clientUrl().stream().toList()));
    }

    private Steps reclaim(boolean disarms) {
        if (members.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT)) {
            // etcd rejects the compaction, and "alarm disarm" would disarm CORRUPT too.
            return Steps.NONE;
        }
        List<String> sentences = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        ObservedMember first = members.ready().getFirst();
        long revision = first.etcdIndex().orElse(0);
        long compacted = facts(first)
                .process()
                .last()
                .map(scrape -> scrape.compactRevision().orElse(0))
                .orElse(0L);
        if (revision > compacted) {
            commands.add(compaction(revision));
        }
        commands.add(defrag(members.ready()));
        for (ObservedMember learner : learners()) {
            if (mustRemove(learner)) {
                sentences.add(texts.get("commands.fullLearner", learner.name()));
                commands.add(etcdctl.of(oneVoter(), "member", "remove", learner.id()));
            } else if (!facts(learner).isE3fxMember()) {
                sentences.add(texts.get("commands.learner", learner.name()));
            }
        }
        if (disarms) {
            commands.add(disarm());
        }
        sentences.add(texts.get("commands.reclaim"));
        return new Steps(sentences, commands);
    }

    private boolean mustRemove(ObservedMember learner) {
        boolean hasAlarm = members.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE);
        if (!hasAlarm || learner.status().isEmpty() || facts(learner).isE3fxMember()) {
            return false;
        }
        return MemberQuotas.isFull(
                learner.id(), learner.status().get(), facts(learner).quotaBytes());
    }

    private Steps defragment(List<String> names) {
        List<String> sentences = new ArrayList<>();
        named(learners(), names).forEach(learner -> sentences.add(texts.get("commands.learner", learner.name())));
        List<ObservedMember> voters = named(members.ready(), names);
        if (voters.isEmpty()) {
            return new Steps(sentences, List.of());
        }
        sentences.add(texts.get("commands.defragment"));
        return new Steps(sentences, List.of(defrag(voters)));
    }

    private Steps compact(long revision) {
        return new Steps(List.of(texts.get("commands.compact", revision)), List.of(compaction(revision)));
    }

    private Steps promote(List<String> names) {
        return steps(
                "promote",
                named(learners(), names).stream()
                        .filter(learner -> !mustRemove(learner))
                        // Only the leader knows whether the learner has caught up.
                        .map(learner ->
                                etcdctl.of(List.of(members.ready().getLast()), "member", "promote", learner.id()))
                        .toList());
    }

    private String compaction(long revision) {
        return etcdctl.of(oneVoter(), "compaction", Long.toString(revision), "--physical", LONG_TIMEOUT);
    }

    /** Names the members, because {@code --cluster} fails at a learner, and its URLs may not be reachable from here. */
    private String defrag(List<ObservedMember> voters) {
        return advertiseLoadBalancer()
                ? etcdctl.of(voters, "defrag", "--cluster", LONG_TIMEOUT)
                : etcdctl.of(voters, "defrag", LONG_TIMEOUT);
    }

    private String disarm() {
        return etcdctl.of(members.ready(), "alarm", "disarm");
    }

    private Steps steps(String introduction, List<String> commands) {
        return commands.isEmpty() ? Steps.NONE : new Steps(List.of(texts.get("commands." + introduction)), commands);
    }

    /** The voter that is defragmented first, and so must be the one whose compaction is awaited. */
    private List<ObservedMember> oneVoter() {
        return members.ready().subList(0, 1);
    }

    private List<ObservedMember> learners() {
        return members.skipped().stream()
                .filter(member ->
                        member.isLearner() && member.observedState() != ObservedMember.ObservedState.UNSTARTED)
                .toList();
    }

    private MemberFacts facts(ObservedMember member) {
        return observations.facts().getOrDefault(member.id(), MemberFacts.NONE);
    }

    private static List<ObservedMember> named(List<ObservedMember> members, List<String> names) {
        return members.stream().filter(member -> names.contains(member.name())).toList();
    }

    private static String names(List<ObservedMember> members) {
        return members.stream().map(ObservedMember::name).collect(Collectors.joining(", "));
    }
}
