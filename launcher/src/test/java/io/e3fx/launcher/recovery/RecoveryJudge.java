package io.e3fx.launcher.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.node.recovery.Recovery;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryException.Reason;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Recovers damaged files, and compares the result with what etcd has reported. */
final class RecoveryJudge {
    enum Outcome {
        EXACT,
        PARTIAL,
        REFUSED
    }

    private final Path directory;
    private final Path output;
    private final EtcdHistory history;
    private final boolean isAmbiguous;
    private final Map<Outcome, Integer> counts;

    /** @param isAmbiguous whether the log has requests that permit an uncertain replay */
    RecoveryJudge(Path folder, EtcdHistory history, boolean isAmbiguous, Map<Outcome, Integer> counts)
            throws IOException {
        this.directory = folder.resolve("damaged");
        this.output = Files.createFile(folder.resolve("recovered.db"));
        this.history = history;
        this.isAmbiguous = isAmbiguous;
        this.counts = counts;
    }

    /** The snapshot that the last recovery wrote. */
    Path output() {
        return output;
    }

    Optional<RecoveryReport> check(String name, MemberFiles files, Set<Outcome> allowed) throws Exception {
        return check(name, files, "", 0, allowed);
    }

    /**
     * Asserts that the outcome is allowed, and true. Even a partial result must be a state that etcd has had, unless the
     * replay or its base is marked as uncertain, or it was salvaged.
     *
     * @param base a path, or empty
     * @return empty if the recovery was refused
     */
    Optional<RecoveryReport> check(String name, MemberFiles files, Object base, long revision, Set<Outcome> allowed)
            throws Exception {
        files.write(directory);
        RecoveryReport report;
        try {
            report = (RecoveryReport) run(base, new RecoveryRequest.Snapshot(output.toString(), revision));
        } catch (RecoveryException refusal) {
            assertThat(allowed).as("%s: %s %s", name, refusal, refusal.damage()).contains(Outcome.REFUSED);
            assertThat(output).isEmptyFile();
            counts.merge(Outcome.REFUSED, 1, Integer::sum);
            return Optional.empty();
        }
        Outcome outcome = report.isPartial() ? Outcome.PARTIAL : Outcome.EXACT;
        try {
            boolean isUncertain = report.caveats().contains(Caveat.UNCERTAIN_REPLAY);
            boolean isUnverified = report.caveats().contains(Caveat.UNVERIFIED_BASE);
            // Damage can hide when an alarm was raised.
            boolean hasGap =
                    report.damage().stream().anyMatch(damage -> damage.file().endsWith(".wal"));
            assertThat(!isUncertain || isAmbiguous || isUnverified || hasGap)
                    .as("the replay is certain")
                    .isTrue();
            if (!isUncertain || allowed.equals(Set.of(Outcome.REFUSED))) {
                assertThat(outcome).isIn(allowed);
            }
            if (!isUncertain && !isUnverified && report.start().source() != RecoveryReport.Source.SALVAGE) {
                compare(report, revision);
            }
        } catch (AssertionError e) {
            throw new AssertionError(name + ": " + report + e.getMessage(), e);
        }
        counts.merge(outcome, 1, Integer::sum);
        return Optional.of(report);
    }

    private void compare(RecoveryReport report, long revision) throws Exception {
        SnapshotInfo info = history.assertKeys(output);
        assertThat(info.revision()).isEqualTo(report.revision());
        if (revision != 0) {
            assertThat(info.revision()).isEqualTo(revision);
        } else if (!report.isPartial()) {
            history.assertFinal(info);
        }
        if (!report.caveats().contains(Caveat.LATER_LEASES)) {
            history.assertSeen(info);
        }
    }

    /** Returns the report for files whose result etcd has never reported. */
    RecoveryReport recover(MemberFiles files) throws Exception {
        return recover(files, "", 0);
    }

    RecoveryReport recover(MemberFiles files, Object base, long revision) throws Exception {
        files.write(directory);
        RecoveryReport report = (RecoveryReport) run(base, new RecoveryRequest.Snapshot(output.toString(), revision));
        Path database = directory.resolve("member/snap/db");
        assertThat(Arrays.equals(Files.exists(database) ? Files.readAllBytes(database) : null, files.database()))
                .as("the source is unchanged")
                .isTrue();
        return report;
    }

    RecoveryListing list(MemberFiles files) throws Exception {
        files.write(directory);
        return (RecoveryListing) run("", new RecoveryRequest.Listing(ByteString.EMPTY));
    }

    /** Asserts that each goal is reached or refused. The values cannot be judged, because bbolt has no checksums. */
    void checkSurvives(MemberFiles files, long revision) throws Exception {
        files.write(directory);
        for (RecoveryRequest.Goal goal : List.of(
                new RecoveryRequest.Listing(ByteString.EMPTY),
                new RecoveryRequest.Snapshot(output.toString(), revision))) {
            try {
                if (run("", goal) instanceof RecoveryReport report) {
                    try (SnapshotFile file = SnapshotFile.open(output, _ -> {})) {
                        file.forEachChange(_ -> {}, _ -> {});
                        assertThat(file.info().revision()).isEqualTo(report.revision());
                    }
                }
            } catch (RecoveryException refusal) {
                assertThat(refusal.reason()).isIn(Reason.NO_STARTING_POINT, Reason.REVISION_OUT_OF_REACH);
            }
        }
    }

    /** Asserts that the recovery process returns a result or a refusal, and does not crash. */
    void checkProcessSurvives(MemberFiles files) throws Exception {
        files.write(directory);
        try (DataDirectory found = DataDirectory.open(directory, _ -> {}).orElseThrow()) {
            assertThat(new DeadMember(found).recover(output, 0, _ -> {}).revision())
                    .isPositive();
        } catch (RecoveryException refusal) {
            assertThat(refusal.reason()).as(refusal.getMessage()).isEqualTo(Reason.NO_STARTING_POINT);
        }
    }

    private Object run(Object base, RecoveryRequest.Goal goal) throws Exception {
        Files.write(output, new byte[0]);
        return Recovery.run(
                new RecoveryRequest(
                        directory.resolve("member/snap/db").toString(),
                        List.of(),
                        directory.resolve("member/wal").toString(),
                        base.toString(),
                        goal),
                _ -> {});
    }
}
