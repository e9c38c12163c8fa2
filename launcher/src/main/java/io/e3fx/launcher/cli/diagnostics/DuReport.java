package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.usage.Space;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.launcher.usage.UsageNode;
import io.e3fx.text.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The output of {@code e3fx du}.
 *
 * @param depth how many levels of prefixes to show below the root
 * @param top how many keys to show in each ranking
 */
record DuReport(Usage usage, int depth, int top) {
    private record Line(UsageNode node, int level) {
        boolean isOther() {
            return node.kind() == UsageNode.Kind.OTHER;
        }
    }

    List<String> lines(AnsiColours colours) {
        List<String> lines = new ArrayList<>();
        lines.add("Revision " + usage.revision() + ". Sizes count the bytes of keys and values.");
        if (usage.isRestricted()) {
            lines.add("Only the keys that this user may read are counted.");
        }
        Table prefixes = table("Keys", "Prefix");
        prefixes(usage.root(), 0)
                .forEach(line -> row(prefixes, line.node(), line.node().keys(), name(line)));
        lines.add("");
        lines.addAll(prefixes.lines(colours));
        lines.addAll(keys("Largest keys", usage.largest(), colours));
        lines.addAll(keys("Most rewritten keys", usage.mostRewritten(), colours));
        lines.add("");
        lines.addAll(usage.space()
                .map(this::space)
                .orElse(List.of(
                        usage.isSnapshot()
                                ? "The size of the member's database is unknown."
                                : "The member does not report its database size to this user.")));
        return lines;
    }

    /** Lists a prefix and its descendants. Keys directly under a prefix are totalled in its "(other)" line. */
    private Stream<Line> prefixes(UsageNode prefix, int level) {
        List<UsageNode> listed = prefix.children().stream()
                .filter(child -> level < depth && child.kind() == UsageNode.Kind.PREFIX)
                .toList();
        return Stream.concat(
                Stream.of(new Line(prefix, level)),
                prefix.withChildren(listed).children().stream().flatMap(child -> prefixes(child, level + 1)));
    }

    private static String name(Line line) {
        String name =
                line.node().name().isEmpty() ? "(all keys)" : line.node().name().toString();
        return "  ".repeat(line.level()) + (line.isOther() ? "(other)" : name);
    }

    private List<String> keys(String title, List<UsageNode> keys, AnsiColours colours) {
        if (keys.isEmpty() || top == 0) {
            return List.of();
        }
        Table table = table("Writes", title);
        keys.stream()
                .limit(top)
                .forEach(key -> row(table, key, key.version(), key.name().toString()));
        return Stream.concat(Stream.of(""), table.lines(colours).stream()).toList();
    }

    private Table table(String count, String name) {
        return usage.isSnapshot() ? new Table("Size", "History", count, name) : new Table("Size", count, name);
    }

    private void row(Table table, UsageNode node, long count, String name) {
        List<String> cells =
                new ArrayList<>(List.of(Sizes.text(node.bytes()), String.format(Locale.ROOT, "%,d", count), name));
        if (usage.isSnapshot()) {
            cells.add(1, Sizes.text(node.historyBytes()));
        }
        table.row(cells.stream().map(Table.Cell::of).toList());
    }

    private List<String> space(Space space) {
        List<String> lines = new ArrayList<>();
        lines.add("Database" + usage.member().map(member -> " of " + member).orElse("") + ": "
                + Sizes.text(space.databaseBytes()) + ", " + quota(space));
        for (Space.Part part : space.parts()) {
            lines.add(String.format(
                    "  %-10s %s%s",
                    Sizes.text(part.bytes()), name(part.kind()), part.kind().isEstimate() ? " (estimate)" : ""));
        }
        return lines;
    }

    private String quota(Space space) {
        if (space.limitBytes().isEmpty()) {
            return "the quota is disabled";
        }
        long limit = space.limitBytes().getAsLong();
        String share = String.format(Locale.ROOT, "%.1f%% of ", 100.0 * space.databaseBytes() / limit);
        return space.quotaBytes().isPresent()
                ? share + "the quota of " + Sizes.text(limit)
                : share + "etcd's default quota of " + Sizes.text(limit)
                        + (usage.isSnapshot() ? " (a snapshot has no quota)" : " (the actual quota is unknown)");
    }

    private static String name(Space.Kind kind) {
        return switch (kind) {
            case LIVE -> "live data";
            case HISTORY -> "history";
            case HISTORY_AND_OVERHEAD -> "history and overhead";
            case UNSCANNED -> "keys that were not scanned, history and overhead";
            case FREE -> "free space, which defragmentation releases";
            case FREE_AND_OVERHEAD -> "free space and overhead";
        };
    }

    JsonObject json() {
        Optional<Space> space = usage.space();
        OptionalLong quota = space.map(Space::quotaBytes).orElse(OptionalLong.empty());
        return JsonObject.EMPTY
                .with("revision", usage.revision())
                .with("endpoint", usage.member().map(Endpoint::toString))
                .with("restricted", usage.isRestricted())
                .with("prefixes", prefixes(usage.root(), 0).map(this::json).toList())
                .with("largest", json(usage.largest()))
                .with("mostRewritten", json(usage.mostRewritten()))
                .with("databaseBytes", space.map(Space::databaseBytes))
                .with("quotaBytes", quota.orElse(0) == Long.MAX_VALUE ? OptionalLong.of(-1) : quota)
                .with(
                        "space",
                        space.map(Space::parts).orElse(List.of()).stream()
                                .map(part -> JsonObject.EMPTY
                                        .with("kind", part.kind())
                                        .with("bytes", part.bytes())
                                        .with("estimate", part.kind().isEstimate()))
                                .toList());
    }

    private JsonObject json(Line line) {
        return json(line.node())
                .with("keys", line.node().keys())
                .with("depth", line.level())
                .with("other", line.isOther());
    }

    private List<JsonObject> json(List<UsageNode> keys) {
        return keys.stream()
                .limit(top)
                .map(key -> json(key).with("version", key.version()))
                .toList();
    }

    private JsonObject json(UsageNode node) {
        return JsonObject.EMPTY
                .with("name", node.name().text())
                .with("nameBase64", node.name().base64())
                .with("bytes", node.bytes())
                .with("historyBytes", usage.isSnapshot() ? OptionalLong.of(node.historyBytes()) : OptionalLong.empty());
    }
}
