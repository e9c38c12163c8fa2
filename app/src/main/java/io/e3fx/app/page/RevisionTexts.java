package io.e3fx.app.page;

import io.e3fx.app.session.history.RevisionChanges;
import io.e3fx.app.session.history.RevisionTally.Group;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.stream.Collectors;

/** The UI texts that say what one revision changed, or why that is not known. */
public final class RevisionTexts {

    private RevisionTexts() {}

    /** Describes the changes that were looked for at and below {@code top}. */
    public static String describe(long revision, TreePath top, RevisionChanges changes, Texts texts) {
        return switch (changes) {
            case RevisionChanges.Found found -> found(revision, top, found, texts);
            case RevisionChanges.Compacted _ -> texts.get("changedAt.compacted", revision);
            case RevisionChanges.Future(long newest) -> texts.get("travel.future", revision, newest);
            case RevisionChanges.Distant(long later) -> texts.get("changedAt.distant", revision, later);
            case RevisionChanges.Bulk(long added) ->
                texts.get(added > 0 ? "changedAt.moreKeys" : "changedAt.fewerKeys", revision, Math.abs(added));
            case RevisionChanges.NearBulk _ -> texts.get("changedAt.nearBulk", revision);
        };
    }

    private static String found(long revision, TreePath top, RevisionChanges.Found found, Texts texts) {
        List<Group> groups = found.groups();
        if (groups.isEmpty() && found.isConfirmed() && !top.isRoot()) {
            return texts.get("changedAt.noneIn", revision, top.toString());
        }
        if (groups.isEmpty()) {
            return texts.get(found.isConfirmed() ? "changedAt.none" : "changedAt.unconfirmed", revision);
        }
        String parts = groups.stream()
                .map(group -> texts.get("changedAt." + group.kind(), keys(group, texts)))
                .collect(Collectors.joining(texts.get("changedAt.between")));
        return texts.join(
                texts.get("changedAt", revision, parts), found.isConfirmed() ? "" : texts.get("past.unconfirmed"));
    }

    private static String keys(Group group, Texts texts) {
        if (group.count() > group.first().size()) {
            return texts.get("changedAt.keys", group.count(), group.common().toString());
        }
        return group.first().stream().map(TreePath::toString).collect(Collectors.joining(", "));
    }
}
