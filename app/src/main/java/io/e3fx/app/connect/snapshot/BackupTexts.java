package io.e3fx.app.connect.snapshot;

import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.recovery.RecoveryText;
import io.e3fx.snapshot.LaterWrites;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;

/** Says how a backup was recovered, or why it cannot be read. */
public record BackupTexts(Texts texts) {

    /** A WAL can be damaged in many places, and a banner or an error must fit the window. */
    private static final int MAX_LINES = 4;

    /** Shows whether the result is exact, with its caveats and the damage. */
    public void show(Banner banner, RecoveryReport report, Node... buttons) {
        RecoveryText recovery = new RecoveryText(texts);
        List<String> warnings = recovery.warnings(report);
        banner.display(
                warnings.isEmpty() ? Banner.Tone.INFO : Banner.Tone.WARNING,
                verdict(report),
                warnings.isEmpty() ? texts.join(recovery.outcome(report).stream()) : shortened(warnings),
                buttons);
    }

    /** Shows why only the database is read. */
    public void show(Banner banner, RecoveryException refusal) {
        ShownErrors.logCause(refusal);
        banner.display(Banner.Tone.WARNING, texts.get("recovered.refused"), details(refusal));
    }

    /** Warns that a member's WAL has, or may have, writes that are missing from its database, or hides the banner. */
    public void show(Banner banner, LaterWrites writes) {
        String sentence = texts.get("snapshot.wal.sentence");
        switch (writes) {
            case LaterWrites.None _ -> banner.hide();
            case LaterWrites.InWal(long count) ->
                banner.display(Banner.Tone.WARNING, texts.get("snapshot.wal.later", count), sentence);
            case LaterWrites.Unknown _ ->
                banner.display(Banner.Tone.WARNING, texts.get("snapshot.wal.unknown"), sentence);
        }
    }

    String verdict(RecoveryReport report) {
        if (report.isPartial()) {
            return texts.get("recovered.partial");
        }
        return texts.get(report.damage().isEmpty() ? "recovered.exact" : "recovered.despiteDamage");
    }

    public String failure(IOException failure) {
        ShownErrors.logCause(failure);
        return switch (failure) {
            case RecoveryException refusal ->
                texts.get("recovered.error." + refusal.reason()) + "\n" + details(refusal);
            case SnapshotException e -> texts.get("snapshot.error." + e.reason(), e.candidates());
            case NoSuchFileException _ -> texts.get("snapshot.error.missing");
            default -> texts.get("snapshot.error.unreadable", String.valueOf(failure.getMessage()));
        };
    }

    private String details(RecoveryException refusal) {
        List<String> lines = new ArrayList<>(new RecoveryText(texts).damage(refusal.damage()));
        lines.addFirst(texts.get("recovered.reason", String.valueOf(refusal.getMessage())));
        return shortened(lines);
    }

    String shortened(List<String> lines) {
        Stream<String> rest = lines.size() > MAX_LINES
                ? Stream.of(texts.get("recovered.moreWarnings", lines.size() - MAX_LINES))
                : Stream.empty();
        return String.join(
                "\n", Stream.concat(lines.stream().limit(MAX_LINES), rest).toList());
    }
}
