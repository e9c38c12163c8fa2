package io.e3fx.launcher.recovery;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.task.Messages;
import io.e3fx.snapshot.Damage;
import io.e3fx.snapshot.recovery.Doubts;
import io.e3fx.snapshot.recovery.KubernetesFindings;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences about a recovery, which the command line shares with the app. Immutable. */
public record RecoveryText(Messages texts) {
    public static final String BUNDLE = "io.e3fx.launcher.recovery.recovery";

    public static final RecoveryText ENGLISH = new RecoveryText((name, arguments) -> new MessageFormat(
                    ResourceBundle.getBundle(BUNDLE, Locale.ROOT).getString(name), Locale.ROOT)
            .format(arguments));

    /**
     * Clients may have seen later revisions than the recovered one, and how much later is unknown. This is the bump that
     * etcd's documentation suggests, which covers a week of 1,500 writes a second.
     */
    public static final long REVISION_BUMP = 1_000_000_000;

    private static final int MAX_NAMED = 20;

    /** Says what was done, in order, except for the caveats. Advice to prefer the other members comes first. */
    public List<String> steps(RecoveryReport report) {
        List<String> lines = new ArrayList<>();
        if (report.member().voterCount() > 1) {
            lines.add(texts.get("recovery.peers", report.member().voterCount()));
        }
        lines.addAll(damage(report.damage()));
        RecoveryReport.Start start = report.start();
        lines.add(texts.get("recovery.start." + start.source(), plain(start.index()), plain(start.revision())));
        lines.addAll(outcome(report));
        if (start.source() != RecoveryReport.Source.EMPTY_STORE && start.source() != RecoveryReport.Source.BASE) {
            lines.add(texts.get("recovery.unchecked"));
        }
        return lines;
    }

    /** Says how much of the WAL was replayed, and with what result. */
    public List<String> outcome(RecoveryReport report) {
        return List.of(
                texts.get("recovery.replayed", report.replayedCount()),
                texts.get("recovery.result", report.keyCount(), plain(report.revision())));
    }

    /** Returns the caveats, and then the damage. */
    public List<String> warnings(RecoveryReport report) {
        return Stream.concat(caveats(report).stream(), damage(report.damage()).stream())
                .toList();
    }

    public List<String> damage(List<Damage> all) {
        return all.stream()
                .map(damage -> texts.get("recovery.damage", damage.file(), damage.detail()))
                .toList();
    }

    public List<String> caveats(RecoveryReport report) {
        List<String> lines = kubernetes(report.kubernetes());
        report.caveats().forEach(caveat -> lines.add(caveat(caveat, report)));
        lines.addAll(doubts(report.doubts()));
        return List.copyOf(lines);
    }

    /** These come first, because the app's banner shows only a few warnings, and they prevent further loss. */
    private List<String> kubernetes(KubernetesFindings findings) {
        List<String> lines = new ArrayList<>();
        addList(
                "recovery.kubernetes.lostClaims",
                findings.volumesWithoutClaim().stream()
                        .map(volume -> texts.get(
                                "recovery.kubernetes.volume",
                                name(volume.name()),
                                name(volume.claim()),
                                name(volume.reclaimPolicy())))
                        .toList(),
                lines);
        addList(
                "recovery.kubernetes.uncheckedVolumes",
                findings.uncheckedVolumes().stream().map(RecoveryText::name).toList(),
                lines);
        List<ByteString> corrupt = findings.corruptObjects();
        corrupt.stream()
                .limit(MAX_NAMED)
                .forEach(key -> lines.add(texts.get("recovery.kubernetes.corrupt", key(key), shellWord(key))));
        if (corrupt.size() > MAX_NAMED) {
            lines.add(texts.get("recovery.kubernetes.moreCorrupt", corrupt.size() - MAX_NAMED));
        }
        return lines;
    }

    /** The names of roles may have any character. Bash and zsh read the quoted form, which has no control characters. */
    private static String shellWord(ByteString key) {
        StringBuilder word = new StringBuilder();
        for (byte next : key) {
            String character = Character.toString(next & 0xff);
            word.append(character.matches("[\\w/.:@-]") ? character : "\\x%02x".formatted(next));
        }
        return word.length() == key.size() ? word.toString() : "$'" + word + "'";
    }

    private static String name(String name) {
        return Bytes.of(name).toString();
    }

    private List<String> doubts(Doubts doubts) {
        List<String> lines = new ArrayList<>();
        for (boolean isInWal : List.of(false, true)) {
            List<String> ranges = doubts.holes().stream()
                    .filter(hole -> hole.isInWal() == isInWal)
                    .map(hole -> hole.first() == hole.last()
                            ? plain(hole.first())
                            : texts.get("recovery.range", plain(hole.first()), plain(hole.last())))
                    .toList();
            addList(isInWal ? "recovery.holes.inWal" : "recovery.holes.older", ranges, lines);
        }
        for (Doubts.Reason reason : Doubts.Reason.values()) {
            addList(
                    "recovery.doubtful." + reason,
                    doubts.keys().stream()
                            .filter(key -> key.reason() == reason)
                            .map(key -> key(key.name()))
                            .toList(),
                    lines);
        }
        if (doubts.keyCount() > doubts.keys().size()) {
            lines.add(texts.get(
                    "recovery.doubtful.unnamed",
                    doubts.keyCount() - doubts.keys().size()));
        }
        return lines;
    }

    private void addList(String name, List<String> items, List<String> lines) {
        String named = items.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        if (!items.isEmpty()) {
            lines.add(texts.get(
                    name,
                    items.size() > MAX_NAMED ? texts.get("recovery.more", named, items.size() - MAX_NAMED) : named));
        }
    }

    private String caveat(Caveat caveat, RecoveryReport report) {
        return texts.get(
                "recovery.caveat." + caveat,
                report.unknownCommitCount(),
                plain(report.certainRevision()),
                plain(report.start().revision()),
                report.member().voterCount());
    }

    public String reach(RecoveryListing listing) {
        return texts.get(
                listing.lastSalvaged() > 0 ? "recovery.reach.partial" : "recovery.reach",
                listing.reach().stream()
                        .map(range -> texts.get("recovery.range", plain(range.first()), plain(range.last())))
                        .collect(Collectors.joining(", ")),
                plain(listing.lastSalvaged()));
    }

    public String cause(RecoveryListing.Deletion deletion) {
        return texts.get("recovery.cause." + deletion.cause());
    }

    /** Returns the deleted key, or the first and the last. Unusual names are quoted. */
    public String keys(RecoveryListing.Deletion deletion) {
        return deletion.count() == 1
                ? key(deletion.firstKey())
                : texts.get("recovery.range", key(deletion.firstKey()), key(deletion.lastKey()));
    }

    /** Returns the words of the command that restores the snapshot as a cluster of one member. */
    public static List<String> restoreCommand(RecoveryReport report, Path file) {
        RecoveryReport.Member member = report.member();
        String name = member.name().isEmpty() ? "default" : member.name();
        List<String> urls = member.peerUrls().isEmpty() ? List.of("http://localhost:2380") : member.peerUrls();
        return Stream.of(
                        "etcdutl",
                        "snapshot",
                        "restore",
                        file.toString(),
                        "--data-dir=restored.etcd",
                        "--name=" + name,
                        urls.stream()
                                .map(url -> name + "=" + url)
                                .collect(Collectors.joining(",", "--initial-cluster=", "")),
                        "--initial-advertise-peer-urls=" + String.join(",", urls),
                        "--bump-revision=" + REVISION_BUMP,
                        "--mark-compacted")
                .toList();
    }

    private static String key(ByteString key) {
        return Bytes.of(key.toByteArray()).toString();
    }

    /** Revisions and indexes have no digit grouping, so that they can be pasted into a command. */
    private static String plain(long number) {
        return Long.toString(number);
    }
}
