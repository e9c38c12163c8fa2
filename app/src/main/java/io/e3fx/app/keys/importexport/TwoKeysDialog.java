package io.e3fx.app.keys.importexport;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;

/** Shows the diff of the stored values of two keys. It changes nothing; its action swaps the sides. */
final class TwoKeysDialog extends RequestDialog {

    /** A key's decrypted value, which is absent if the key no longer exists. */
    private record Operand(TreePath key, Optional<Bytes> value) {}

    private final Page page;
    private final Label names = Nodes.paragraph("", "dialog-path");
    private final ComparisonView comparison;
    private List<Operand> operands = List.of();

    /** Starts reading both keys, at the revision that the tab shows. */
    TwoKeysDialog(Page page, List<TreePath> keys) {
        super(
                page.host().window(),
                Icon.COPY,
                page.text("compare.selected.title"),
                page.text("compare.with.swap"),
                page.text("run.close"));
        this.page = page;
        comparison =
                new ComparisonView(page.context().background(), page.context().texts()).in(this);
        append(names, comparison);
        showNames(keys);
        action().setDisable(true);
        KeyAccess source = page.cluster().source().keys();
        EncryptionKeys encryption = page.context().choices().encryption();
        scope().add(page.context()
                .background()
                .request(() -> read(source, keys, encryption), this::compare, failure -> fail(page.describe(failure))));
    }

    private static List<Operand> read(KeyAccess source, List<TreePath> keys, EncryptionKeys encryption)
            throws EtcdException, InterruptedException {
        List<Operand> found = new ArrayList<>();
        for (TreePath key : keys) {
            Optional<Bytes> stored = source.getAt(key).flatMap(KeyNode::value);
            found.add(new Operand(key, stored.map(value -> encryption.reveal(key.key(), value))));
        }
        return found;
    }

    private void compare(List<Operand> both) {
        for (Operand operand : both) {
            if (operand.value().isEmpty()) {
                fail(page.text("problem.notFound", operand.key()));
                return;
            }
        }
        operands = both;
        showNames(both.stream().map(Operand::key).toList());
        comparison.show(
                page.text("compare.selected.values"),
                new ChangeSummaries.Values(
                        both.getFirst().key().key(),
                        both.getFirst().value().orElseThrow(),
                        both.getLast().value().orElseThrow()));
        action().setDisable(false);
        comparison.focus();
    }

    private void showNames(List<TreePath> keys) {
        names.setText("\u2212 " + keys.getFirst() + "\n+ " + keys.getLast());
    }

    private void fail(String message) {
        Nodes.show(comparison, false);
        showError(message);
        action().setDisable(true);
    }

    @Override
    protected Node firstFocus() {
        return cancelButton();
    }

    @Override
    protected void send() {
        compare(operands.reversed());
    }
}
