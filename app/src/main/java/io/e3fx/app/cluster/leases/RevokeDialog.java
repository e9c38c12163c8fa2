package io.e3fx.app.cluster.leases;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.Revocation.State;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import javafx.scene.control.ListView;

/** Asks once before leases are revoked, lists the keys that this deletes, and reports the result. */
record RevokeDialog(Page page, LeasesViewModel model) {

    /** Reads the keys of the leases, and then asks. */
    void start(List<Long> ids) {
        if (page.safeguard().mayWrite()) {
            model.readToRevoke(ids, read -> ask(ids.size(), read), page::warn);
        }
    }

    private void ask(int selectedCount, ClusterLeases.Listed read) {
        int denied = read.denied().size();
        int gone = selectedCount - read.leases().size() - denied;
        Texts texts = page.context().texts();
        String omitted =
                texts.join(texts.ifAny("revoke.omitted.gone", gone), texts.ifAny("revoke.omitted.denied", denied));
        if (read.leases().isEmpty()) {
            page.host().warn(omitted);
        } else {
            ask(read.leases(), omitted);
        }
    }

    private void ask(List<Lease> leases, String remark) {
        int keyCount = RevokeReport.keyCount(leases);
        List<TreePath> paths = leases.stream()
                .flatMap(lease -> lease.keys().stream())
                .map(page.session().access()::path)
                .sorted()
                .toList();
        Form form = page.form(
                Icon.DELETE, "revoke", leases.size(), leases.getFirst().hexId(), keyCount);
        form.destructive().paragraph(remark).paragraph(page.text("revoke.keys", keyCount));
        if (keyCount > 0) {
            ListView<String> keys = page.controls("leases").named("column.attached", new ListView<>(), "revoked-keys");
            keys.getItems().setAll(paths.stream().map(TreePath::toString).toList());
            if (keyCount > paths.size()) {
                keys.getItems().add(page.text("transfer.more", keyCount - paths.size()));
            }
            form.add(keys);
        }
        form.writing(page.gate(), keyCount > 1 || leases.size() > 1 ? Impact.BULK : Impact.ONE_KEY)
                .confirm(() -> page.safeguard()
                        .beforeChanging(
                                paths, () -> model.revoke(leases, page.context().texts(), this::report, page::warn)));
    }

    private void report(RevokeReport report) {
        if (report.failure().isPresent()) {
            String reason = page.describe(report.failure().get());
            page.host().warn(page.context().texts().join(report.message(), reason));
            return;
        }
        List<Lease> changed = report.leases(State.CHANGED);
        if (changed.size() < report.revocations().size()) {
            page.host().toast(report.message());
        }
        if (!changed.isEmpty()) {
            ask(changed, page.text("revoke.changed", changed.size()));
        }
    }
}
