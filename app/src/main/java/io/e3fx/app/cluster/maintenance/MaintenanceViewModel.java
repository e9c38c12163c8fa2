package io.e3fx.app.cluster.maintenance;

import io.e3fx.app.cluster.members.MemberAppearance;
import io.e3fx.app.cluster.members.ToleranceText;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Defragmented;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Outcome;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.files.SaveTarget;
import io.e3fx.files.TemporaryPath;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.SaveFileSize;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/** Runs one maintenance operation at a time. Confined to the FX thread. */
final class MaintenanceViewModel {

    enum Action {
        RECLAIM(ChangeKind.RECLAIM),
        COMPACT(ChangeKind.COMPACT),
        DEFRAGMENT(ChangeKind.DEFRAGMENT),
        SNAPSHOT(ChangeKind.OTHER),
        MOVE_LEADER(ChangeKind.MOVE_LEADER),
        DISARM(ChangeKind.DISARM),
        CHECK(ChangeKind.OTHER);

        private final ChangeKind kind;

        Action(ChangeKind kind) {
            this.kind = kind;
        }

        /** Whether the operation is read-only. */
        boolean isRead() {
            return this == SNAPSHOT || this == CHECK;
        }

        /** Whether the operation runs in steps and can be cancelled between them. */
        boolean hasSteps() {
            return this == SNAPSHOT || this == DEFRAGMENT || this == RECLAIM;
        }
    }

    /**
     * The progress of the running operation. Immutable.
     *
     * @param member the member being processed; empty if unknown
     * @param fraction the completed fraction, from 0 to 1
     * @param isCancelling whether cancellation was requested
     */
    record Progress(Action action, String member, double fraction, boolean isCancelling) {}

    private interface Operation {
        /** Runs in the background, with the members as they were when the user started the operation. */
        Outcome run(ObservedCluster members, ClusterMaintenance.Monitor monitor)
                throws EtcdException, InterruptedException;
    }

    private final ClusterMaintenance maintenance;
    private final Supplier<ObservedCluster> cluster;
    private final Optional<KnownCluster> localCluster;
    private final Background background;
    private final Texts texts;
    private final FailureMessages failureMessages;

    private final ReadOnlyObjectWrapper<Optional<Progress>> progress = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper outcome = new ReadOnlyStringWrapper("");

    /** The members that the running or last operation has defragmented. */
    private final List<Defragmented> defragmented = new CopyOnWriteArrayList<>();

    /** How the running or last operation has changed the size of a local cluster's files; empty if unknown. */
    private volatile String diskChange = "";

    private volatile boolean isCompacted;
    private volatile boolean isCancelled;
    private List<Alarm> knownAlarms = List.of();
    private boolean reportsDisarming;
    private String title = "";

    MaintenanceViewModel(
            ClusterMaintenance maintenance,
            Supplier<ObservedCluster> cluster,
            Optional<KnownCluster> localCluster,
            Background background,
            Texts texts,
            FailureMessages failureMessages) {
        this.maintenance = maintenance;
        this.cluster = cluster;
        this.localCluster = localCluster;
        this.background = background;
        this.texts = texts;
        this.failureMessages = failureMessages;
    }

    ReadOnlyObjectProperty<Optional<Progress>> progressProperty() {
        return progress.getReadOnlyProperty();
    }

    /** Describes the result of the last operation; empty before the first one and while one is running. */
    ReadOnlyStringProperty outcomeProperty() {
        return outcome.getReadOnlyProperty();
    }

    /** Names the running or last operation. */
    String title() {
        return title;
    }

    void dismiss() {
        outcome.set("");
    }

    /** Whether the operation's preconditions hold and no other operation is running. */
    boolean isPossible(Action action) {
        if (progress.get().isPresent()) {
            return false;
        }
        return switch (action) {
            case RECLAIM ->
                latestRevision() > 0
                        && !members().isDenied()
                        && !members().ready().isEmpty();
            case CHECK ->
                members().hasStatus()
                        && !members().ready().isEmpty()
                        && members().cluster().members().size() > 1;
            case COMPACT, DEFRAGMENT ->
                members().hasStatus() && !members().ready().isEmpty();
            case SNAPSHOT ->
                members().hasStatus() && !members().snapshotSources(false).isEmpty();
            case MOVE_LEADER ->
                members().hasStatus() && !members().leaderCandidates().isEmpty();
            case DISARM -> !members().alarms().isEmpty() && !members().ready().isEmpty();
        };
    }

    /** Clears the "alarms were disarmed" message if a new alarm has been raised since the last call. */
    void checkAlarms() {
        List<Alarm> alarms = members().alarms();
        if (reportsDisarming && !knownAlarms.containsAll(alarms)) {
            outcome.set("");
        }
        knownAlarms = alarms;
    }

    MaintenanceMembers members() {
        return new MaintenanceMembers(cluster.get());
    }

    /** Names the members that the action will skip, or says that a snapshot may be stale; empty if neither applies. */
    String caveat(Action action) {
        MaintenanceMembers members = members();
        String skipped = skipped(members.skipped());
        boolean hasLearner = members.skipped().stream().anyMatch(ObservedMember::isLearner);
        return switch (action) {
            case RECLAIM ->
                members.missingVoters().isEmpty()
                        ? texts.join(skipped, hasLearner ? texts.get("maintenance.RECLAIM.learner") : "")
                        : texts.join(missingVoters(), texts.get("maintenance.RECLAIM.unreachable"));
            case DEFRAGMENT -> texts.join(skipped, tolerance());
            case MOVE_LEADER, CHECK -> skipped;
            case SNAPSHOT -> members.ready().isEmpty() ? texts.get("maintenance.SNAPSHOT.noQuorum") : skipped;
            case COMPACT, DISARM -> "";
        };
    }

    /** Says whether the cluster can do without the member that a defragmentation blocks; empty if no voter is missing. */
    String tolerance() {
        return new ToleranceText(cluster.get(), texts).sentence();
    }

    /** Names the voters that are not available; empty if all are. */
    String missingVoters() {
        List<ObservedMember> missing = members().missingVoters();
        return missing.isEmpty() ? "" : texts.get("maintenance.missing", withReasons(missing));
    }

    private String skipped(List<ObservedMember> skipped) {
        return skipped.isEmpty() ? "" : texts.get("maintenance.skipped", withReasons(skipped));
    }

    private String withReasons(List<ObservedMember> members) {
        return members.stream()
                .map(member -> texts.get(
                        "maintenance.skipped.member",
                        member.name(),
                        MemberAppearance.of(member, texts).label()))
                .collect(Collectors.joining(", "));
    }

    /** The latest revision, which is the upper limit for compaction. */
    long latestRevision() {
        return cluster.get().etcdIndex().orElse(0);
    }

    /** Discards the key history before the given revision. */
    void compact(long compactRevision) {
        start(
                Action.COMPACT,
                upTo(compactRevision),
                (_, _) -> maintenance.compact(compactRevision),
                () -> texts.get("maintenance.COMPACT.done", Texts.number(compactRevision)));
    }

    /** Compacts to this revision, defragments each member and disarms NOSPACE. */
    void reclaim(long revision) {
        start(
                Action.RECLAIM,
                upTo(revision),
                measuringDisk((members, monitor) -> maintenance.reclaim(members, revision, defragmented, monitor)),
                () -> isCompacted ? texts.get("maintenance.RECLAIM.done", Texts.number(revision), sizes(" ")) : "");
    }

    private String upTo(long revision) {
        return texts.get("changeLog.upToRevision", Long.toString(revision));
    }

    /** Defragments the voters that are connected to the leader. */
    void defragment() {
        start(
                Action.DEFRAGMENT,
                members().ready().stream().map(ObservedMember::name).collect(Collectors.joining(", ")),
                measuringDisk((members, monitor) -> maintenance.defragment(members, defragmented, monitor)),
                () -> sizes("   "));
    }

    void defragmentMember(ObservedMember member) {
        start(
                Action.DEFRAGMENT,
                member.name(),
                texts.get("maintenance.defragmentMember.title", member.name()),
                List.of(),
                measuringDisk(
                        (members, monitor) -> maintenance.defragmentMember(members, member, defragmented, monitor)),
                () -> sizes(" "));
    }

    /** The database size of an e3fx member is that of its keys in memory, and says little about its files. */
    private Operation measuringDisk(Operation work) {
        if (localCluster.isEmpty()) {
            return work;
        }
        return (members, monitor) -> {
            String before = Sizes.text(localCluster.get().sizeBytes());
            Outcome result = work.run(members, monitor);
            diskChange = texts.get(
                    "maintenance.DEFRAGMENT.disk",
                    before,
                    Sizes.text(localCluster.get().sizeBytes()));
            return result;
        };
    }

    /** Saves the database in a file. {@code omitsV2Keys} is called in the background, for the result. */
    void snapshot(SaveTarget file, Retries.Call<Boolean> omitsV2Keys, Consumer<Path> onSaved) {
        AtomicReference<String> remarks = new AtomicReference<>("");
        start(
                Action.SNAPSHOT,
                "",
                (members, monitor) -> {
                    Outcome result = maintenance.snapshot(members, file, monitor);
                    if (result instanceof Outcome.Saved saved) {
                        onSaved.accept(saved.file());
                        String omitted = omitsV2Keys.call() ? texts.get("maintenance.SNAPSHOT.omitted") : "";
                        remarks.set(texts.join(omitted, SavePrompt.renamed(file, saved.file(), texts)));
                    }
                    return result;
                },
                remarks::get);
    }

    /** Writes the file of {@code e3fx save}. */
    void saveBothKeyspaces(KnownCluster local, SaveTarget file, Consumer<Path> onSaved) {
        AtomicReference<String> report = new AtomicReference<>("");
        start(
                Action.SNAPSHOT,
                "",
                (_, monitor) -> {
                    try (TemporaryPath temporary = file.temporary()) {
                        new RunningCluster(local).save(temporary.path());
                        if (monitor.isCancelled()) {
                            return new Outcome.Cancelled();
                        }
                        SaveFileSize size = new SavedCluster(temporary.path()).saveFileSize();
                        Path written = file.moveFrom(temporary.path());
                        report.set(texts.join(
                                texts.get("maintenance.withV2.done", written),
                                SavePrompt.renamed(file, written, texts),
                                texts.get("maintenance.withV2.keys", size.v2Keys(), size.v3Keys())));
                        onSaved.accept(written);
                        return new Outcome.Done();
                    } catch (ClusterException e) {
                        ShownErrors.logCause(e);
                        return new Outcome.NotWritten(String.valueOf(e.getMessage()));
                    } catch (IOException e) {
                        ShownErrors.logCause(e);
                        return new Outcome.NotWritten(ClusterException.reason(e));
                    }
                },
                report::get);
    }

    void moveLeader(ObservedMember next) {
        start(
                Action.MOVE_LEADER,
                cluster.get().leader().map(leader -> leader.name() + " → ").orElse("") + next.name(),
                (members, _) -> maintenance.moveLeader(members, next),
                () -> texts.get("maintenance.MOVE_LEADER.done", next.name()));
    }

    /** Checks whether the members hold the same data. {@code compared} receives the result if it is conclusive. */
    void checkConsistency(Consumer<Finding.Compared> compared) {
        start(
                Action.CHECK,
                "",
                (members, _) -> {
                    Outcome result = maintenance.checkConsistency(members);
                    if (result instanceof Outcome.Checked(Finding.Compared finding)) {
                        background.mailbox().post(() -> compared.accept(finding));
                    }
                    return result;
                },
                () -> "");
    }

    void disarm(Set<Alarm.Kind> kinds) {
        List<Alarm> alarms = members().alarms().stream()
                .filter(alarm -> kinds.contains(alarm.kind()))
                .toList();
        String done =
                kinds.equals(Set.of(Alarm.Kind.NOSPACE)) ? "maintenance.RECLAIM.disarmed" : "maintenance.DISARM.done";
        start(
                Action.DISARM,
                alarms.stream().map(this::withMember).collect(Collectors.joining(", ")),
                (_, _) -> maintenance.disarm(alarms),
                () -> texts.get(done));
    }

    private String withMember(Alarm alarm) {
        return cluster.get().members().stream()
                .filter(member -> member.id().equals(alarm.memberId()))
                .map(member ->
                        texts.get("maintenance.skipped.member", alarm.kind().name(), member.name()))
                .findFirst()
                .orElse(alarm.kind().name());
    }

    /** Cancels the operation after its current step. */
    void cancel() {
        isCancelled = true;
        progress.set(progress.get().map(now -> new Progress(now.action(), now.member(), now.fraction(), true)));
    }

    /**
     * Starts an operation.
     *
     * @param subject the revision, members or alarms that the operation is meant for
     * @param done describes what was completed, even if the operation stopped early
     */
    private void start(Action action, String subject, Operation work, Supplier<String> done) {
        List<ObservedMember> skipped =
                action.hasSteps() || action == Action.CHECK ? members().skipped() : List.of();
        start(action, subject, texts.get("maintenance." + action + ".title"), skipped, work, done);
    }

    private void start(
            Action action,
            String subject,
            String title,
            List<ObservedMember> skipped,
            Operation work,
            Supplier<String> done) {
        this.title = title;
        ObservedCluster members = cluster.get();
        defragmented.clear();
        diskChange = "";
        isCompacted = false;
        isCancelled = false;
        reportsDisarming = false;
        outcome.set("");
        progress.set(Optional.of(new Progress(action, "", 0, false)));
        FxBatch<Progress> steps = FxBatch.throttled(background.mailbox(), updates -> {
            if (progress.get().isPresent()) {
                progress.set(Optional.of(updates.getLast()));
            }
        });
        Consumer<Outcome> ended = result -> {
            reportsDisarming = action == Action.DISARM || result instanceof Outcome.Disarmed;
            finish(describe(action, result, done, skipped));
        };
        Consumer<EtcdException> failed = failure -> finish(
                failure.is(FailureCause.UNIMPLEMENTED)
                        ? texts.get("maintenance.none")
                        : failureMessages.apply(failure) + partialResult(action, done));
        MaintenanceLog log = new MaintenanceLog(action, subject, defragmented, texts);
        Background runner = action.isRead() ? background.withoutGate() : background;
        runner.change(
                new ChangeIntent<>(action.kind, subject, End::line),
                () -> {
                    try {
                        Outcome result = work.run(members, monitor(action, steps));
                        return new End(log.result(result), () -> ended.accept(result));
                    } catch (EtcdException failure) {
                        return new End(log.result(failure, isCompacted), () -> failed.accept(failure));
                    }
                },
                end -> end.report().run(),
                failed);
    }

    /** An operation that fails has a line of its own too, because it may have completed some steps. */
    private record End(ChangeResult line, Runnable report) {}

    private void finish(String report) {
        progress.set(Optional.empty());
        outcome.set(report);
    }

    private String describe(Action action, Outcome result, Supplier<String> done, List<ObservedMember> notReady) {
        // Without a quorum, notReady includes the member that sent the snapshot. Do not report that member as skipped.
        String skipped = skipped(notReady.stream()
                .filter(member -> !(result instanceof Outcome.Saved saved
                        && saved.member().equals(member.name())))
                .toList());
        return switch (result) {
            case Outcome.Done _ -> texts.join(done.get(), skipped);
            case Outcome.AlreadyCompacted _ -> texts.get("maintenance.COMPACT.already");
            case Outcome.Saved(Path file, String member, long revision, OptionalLong keyCount, boolean isCurrent) ->
                texts.join(
                        texts.get(
                                isCurrent ? "maintenance.SNAPSHOT.done" : "maintenance.SNAPSHOT.unconfirmed",
                                file,
                                member,
                                Texts.number(revision)),
                        done.get(),
                        skipped,
                        keyCount.isPresent() ? texts.get("maintenance.SNAPSHOT.keys", keyCount.getAsLong()) : "");
            case Outcome.Outdated(String member, long revision, long clusterRevision) ->
                texts.get(
                        "maintenance.SNAPSHOT.outdated", member, Texts.number(revision), Texts.number(clusterRevision));
            case Outcome.Corrupt(String member, String details) ->
                texts.get("maintenance.SNAPSHOT.corrupt", member, details);
            case Outcome.Checked(Finding finding) -> {
                FindingText text =
                        FindingText.of(finding, background.scheduler().instant(), texts::get);
                yield texts.join(texts.get("maintenance.CHECK.done", text.title(), text.remedy()), skipped);
            }
            case Outcome.Cancelled _ -> texts.get("maintenance.ended") + partialResult(action, done);

            case Outcome.NotWritten(String details) -> {
                ShownErrors.log(details);
                yield texts.get("maintenance.notWritten", details);
            }
            case Outcome.Unreachable(List<ObservedMember> members) ->
                texts.join(
                        texts.get("maintenance.notDone"),
                        texts.get("maintenance.missing", withReasons(members)),
                        action == Action.RECLAIM ? texts.get("maintenance.RECLAIM.unreachable") : "");
            case Outcome.OverQuota(String member, long bytes, long quotaBytes) ->
                texts.join(
                        texts.get("maintenance.RECLAIM.overQuota", member, Sizes.text(bytes), Sizes.text(quotaBytes)),
                        done.get(),
                        skipped);
            case Outcome.FullLearner(String member, long bytes) ->
                texts.join(texts.get("maintenance.RECLAIM.fullLearner", member, Sizes.text(bytes)), done.get());
            case Outcome.Disarmed(boolean isQuotaKnown) ->
                texts.join(
                        texts.get(
                                isQuotaKnown
                                        ? "maintenance.RECLAIM.disarmed"
                                        : "maintenance.RECLAIM.disarmedUnchecked"),
                        done.get(),
                        skipped);
        };
    }

    /** Describes the members that were defragmented before the operation stopped. */
    private static String partialResult(Action action, Supplier<String> done) {
        return action == Action.DEFRAGMENT || action == Action.RECLAIM ? "   " + done.get() : "";
    }

    private String sizes(String separator) {
        String databases = defragmented.stream()
                .map(member -> texts.get(
                        "maintenance.DEFRAGMENT.done",
                        member.member(),
                        Sizes.text(member.bytesBefore()),
                        Sizes.text(member.bytesAfter())))
                .collect(Collectors.joining(separator));
        return diskChange.isEmpty() ? databases : databases + separator + diskChange;
    }

    /** Forwards progress to the FX thread. */
    private ClusterMaintenance.Monitor monitor(Action action, FxBatch<Progress> updates) {
        return new ClusterMaintenance.Monitor() {
            @Override
            public boolean isCancelled() {
                return isCancelled;
            }

            @Override
            public void onProgress(String member, double fraction) {
                updates.add(new Progress(action, member, fraction, isCancelled));
            }

            @Override
            public void onCompacted() {
                isCompacted = true;
            }
        };
    }
}
