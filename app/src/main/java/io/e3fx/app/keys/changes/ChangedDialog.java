package io.e3fx.app.keys.changes;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.Optional;

/** Shows an undo conflict: the value that undo would have written, next to the value that another client wrote. */
final class ChangedDialog {

    private ChangedDialog() {}

    static void show(Page page, WriteOutcome.Conflict conflict, Optional<Stored> wanted) {
        Texts texts = page.context().texts();
        TreePath path = page.cluster().rowOf(conflict.key());
        Optional<Stored> current =
                conflict.current().map(stored -> Markers.node(path, stored).stored());
        ComparisonView comparison = new ComparisonView(page.context().background(), texts);

        comparison.show(
                texts.get("changes.conflict.sides", side(wanted, texts), side(current, texts)),
                new ChangeSummaries.Values(conflict.key(), value(wanted), value(current)));
        Form form = page.form(Icon.WARNING, "changes.conflict");

        form.add(Nodes.label(page.cluster().access().display(conflict.key()), "dialog-path"));
        comparison.addTo(form).confirm(() -> ChangesTool.reveal(page, conflict.key()));
    }

    private static Bytes value(Optional<Stored> node) {
        return node.flatMap(Stored::value).orElse(Bytes.EMPTY);
    }

    private static String side(Optional<Stored> node, Texts texts) {
        return node.map(there -> texts.get(
                        there instanceof DirectoryNode ? "changes.conflict.directory" : "changes.conflict.value",
                        Texts.number(there.modRevision())))
                .orElseGet(() -> texts.get("changes.conflict.nothing"));
    }
}
