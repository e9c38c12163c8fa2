package io.e3fx.app.cluster.usage;

import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.launcher.usage.Space;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.launcher.usage.UsageNode;
import io.e3fx.text.Sizes;
import java.util.Locale;

/** The UI texts of the Storage page. */
record StorageTexts(Texts texts, FailureMessages failureMessages) {

    String get(String name, Object... arguments) {
        return texts.get("storage." + name, arguments);
    }

    /** The name of a node without the prefix of its parent. */
    String name(UsageNode node, Bytes parent) {
        Bytes name = node.name();
        if (node.kind() == UsageNode.Kind.OTHER) {
            return get("other");
        }
        if (name.isEmpty()) {
            return get("all");
        }
        return (name.size() > parent.size() ? name.slice(parent.size(), name.size()) : name).toString();
    }

    /** Returns the node's full name, with its usage figures on a second line. */
    String details(UsageNode node) {
        return name(node, Bytes.EMPTY) + "\n" + get("details", Sizes.text(node.bytes()), node.keys())
                + (node.historyBytes() > 0 ? "\n" + get("details.history", Sizes.text(node.historyBytes())) : "");
    }

    String summary(Usage usage) {
        UsageNode root = usage.root();
        return texts.join(
                get("summary", root.keys(), Sizes.text(root.bytes()), usage.revision()),
                root.name().isEmpty() ? "" : get("prefixOnly", root.name()),
                usage.isRestricted() ? get("restricted") : "",
                usage.space().isEmpty() ? get(usage.isSnapshot() ? "noSpace.recovered" : "noSpace") : "");
    }

    String database(Usage usage, Space space) {
        String size = Sizes.text(space.databaseBytes());
        String database = usage.member()
                .map(member -> get("database.member", size, member))
                .orElseGet(() -> get("database.file", size));
        if (space.limitBytes().isEmpty()) {
            return texts.join(database, get("quota.disabled"));
        }
        long limit = space.limitBytes().getAsLong();
        String quota = space.quotaBytes().isPresent() ? "quota" : usage.isSnapshot() ? "quota.file" : "quota.unknown";
        return texts.join(database, get(quota, (double) space.databaseBytes() / limit, Sizes.text(limit)));
    }

    String part(Space.Part part) {
        return get("part." + id(part.kind()), Sizes.text(part.bytes()));
    }

    static String id(Space.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String failure(EtcdException failure) {
        return failure.is(EtcdException.Reason.COMPACTED)
                ? get("compacted")
                : get("failed", failureMessages.apply(failure));
    }
}
