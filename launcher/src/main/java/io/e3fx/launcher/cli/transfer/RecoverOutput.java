package io.e3fx.launcher.cli.transfer;

import static io.e3fx.launcher.recovery.RecoveryText.ENGLISH;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.recovery.RecoveryText;
import io.e3fx.snapshot.Damage;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What {@code e3fx recover} prints. */
final class RecoverOutput {
    private RecoverOutput() {}

    static List<String> lines(RecoveryReport report, Path file, CommandContext context) {
        List<String> lines = new ArrayList<>(ENGLISH.steps(report));
        ENGLISH.caveats(report).forEach(caveat -> lines.add("Warning: " + caveat));
        lines.add("");
        lines.add("Wrote " + file + ". Restore it as a new cluster of one member with:");
        lines.add("  " + Shell.detect(context.environment()).line(RecoveryText.restoreCommand(report, file)));
        lines.add("The revision bump makes watchers, such as those of Kubernetes, read everything again.");
        return lines;
    }

    static List<String> lines(RecoveryListing listing, CommandContext context) {
        List<String> lines = new ArrayList<>(ENGLISH.damage(listing.damage()));
        lines.add(ENGLISH.reach(listing));
        if (listing.deletions().isEmpty()) {
            lines.add("No deletes were found.");
            return lines;
        }
        Table table = new Table("REVISION", "KEYS", "CAUSE", "USER", "RANGE");
        for (RecoveryListing.Deletion deletion : listing.deletions()) {
            table.row(
                    deletion.revision()
                            + (deletion.lastRevision() > deletion.revision() ? " to " + deletion.lastRevision() : ""),
                    String.valueOf(deletion.count()),
                    ENGLISH.cause(deletion),
                    deletion.user().isEmpty() ? "-" : Bytes.of(deletion.user()).toString(),
                    ENGLISH.keys(deletion));
        }
        lines.add("");
        lines.addAll(table.lines(context.colours()));
        lines.add("");
        RecoveryListing.Deletion top = listing.deletions().getFirst();
        lines.add("To recover the state before the top row, pass OUT and --revision " + (top.revision() - 1) + ".");
        if (top.firstKey().toStringUtf8().matches("(?s)/(registry|kubernetes\\.io)/.*")) {
            lines.add("Kubernetes marks a namespace or a pod as Terminating before it deletes any key.");
            lines.add("Recover a revision before that mark, or its controllers will delete the objects again.");
        }
        return lines;
    }

    static JsonObject json(RecoveryReport report, Path file) {
        return JsonObject.EMPTY
                .with("file", file.toString())
                .with("partial", report.isPartial())
                .with(
                        "caveats",
                        report.caveats().stream().map(RecoverOutput::name).toList())
                .with("voters", Optional.of(report.member().voterCount()).filter(count -> count > 0))
                .with("damage", json(report.damage()))
                .with(
                        "start",
                        JsonObject.EMPTY
                                .with("source", name(report.start().source()))
                                .with("index", report.start().index())
                                .with("revision", report.start().revision()))
                .with("replayedEntries", report.replayedCount())
                .with("unknownCommitEntries", report.unknownCommitCount())
                .with("committedRevision", report.certainRevision())
                .with("revision", report.revision())
                .with("keys", report.keyCount())
                .with(
                        "holes",
                        report.doubts().holes().stream()
                                .map(hole -> JsonObject.EMPTY
                                        .with("first", hole.first())
                                        .with("last", hole.last())
                                        .with("inWal", hole.isInWal()))
                                .toList())
                .with("doubtfulKeyCount", report.doubts().keyCount())
                .with(
                        "doubtfulKeys",
                        report.doubts().keys().stream()
                                .map(key -> JsonObject.EMPTY
                                        .with("key", text(key.name()))
                                        .with("reason", name(key.reason())))
                                .toList())
                .with(
                        "corruptObjects",
                        report.kubernetes().corruptObjects().stream()
                                .map(RecoverOutput::text)
                                .toList())
                .with(
                        "volumesWithoutClaim",
                        report.kubernetes().volumesWithoutClaim().stream()
                                .map(volume -> JsonObject.EMPTY
                                        .with("name", volume.name())
                                        .with("claim", volume.claim())
                                        .with("reclaimPolicy", volume.reclaimPolicy()))
                                .toList())
                .with("uncheckedVolumes", report.kubernetes().uncheckedVolumes())
                .with("restoreCommand", RecoveryText.restoreCommand(report, file));
    }

    static JsonObject json(RecoveryListing listing) {
        return JsonObject.EMPTY
                .with("damage", json(listing.damage()))
                .with("partialUpTo", listing.lastSalvaged())
                .with(
                        "reach",
                        listing.reach().stream()
                                .map(range -> JsonObject.EMPTY
                                        .with("first", range.first())
                                        .with("last", range.last()))
                                .toList())
                .with(
                        "deletes",
                        listing.deletions().stream().map(RecoverOutput::json).toList());
    }

    private static JsonObject json(RecoveryListing.Deletion deletion) {
        return JsonObject.EMPTY
                .with("revision", deletion.revision())
                .with("lastRevision", deletion.lastRevision())
                .with("cause", name(deletion.cause()))
                .with("keys", deletion.count())
                .with("firstKey", text(deletion.firstKey()))
                .with("lastKey", text(deletion.lastKey()))
                .with("user", Optional.of(deletion.user()).filter(user -> !user.isEmpty()));
    }

    private static List<JsonObject> json(List<Damage> all) {
        return all.stream()
                .map(damage -> JsonObject.EMPTY.with("file", damage.file()).with("detail", damage.detail()))
                .toList();
    }

    private static String text(ByteString key) {
        return Bytes.of(key.toByteArray()).toString();
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
