package io.e3fx.app.connect.snapshot;

import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.files.SaveTarget;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.recovery.RecoveryText;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * What the tab of a recovered data directory offers beyond that of a snapshot.
 *
 * @param open opens the same directory at a revision
 */
public record RecoveryActions(
        SnapshotSummary snapshot,
        RecoveryReport report,
        SnapshotFile file,
        PageHost host,
        Background background,
        Texts texts,
        LongConsumer open) {

    /** Creates the banner with the result and the actions. */
    public Banner banner() {
        Controls ui = new Controls(texts, "recovered");
        Banner banner = ui.id("banner", new Banner());
        new BackupTexts(texts)
                .show(
                        banner,
                        report,
                        ui.button("report", Icon.INFO, this::showReport),
                        ui.button("deletes", Icon.HISTORY, this::showDeletes),
                        ui.button("save", Icon.SAVE, this::save));
        return banner;
    }

    public List<PaletteAction> paletteActions() {
        String group = texts.get("recovered.palette");
        return List.of(
                new PaletteAction(group, texts.get("recovered.report"), this::showReport),
                new PaletteAction(group, texts.get("recovered.deletes"), this::showDeletes),
                new PaletteAction(group, texts.get("recovered.save"), this::save));
    }

    private void showReport() {
        RecoveryText recovery = new RecoveryText(texts);
        List<String> lines = new ArrayList<>(recovery.steps(report));
        lines.addAll(recovery.caveats(report));
        String verdict = new BackupTexts(texts).verdict(report);
        Form form = new Form(host.window(), Icon.INFO, texts, "recovered.report")
                .add(Nodes.paragraph(snapshot.path().toString(), "dialog-path"))
                .add(Nodes.paragraph(verdict, "banner-title"));
        lines.forEach(line -> form.add(Nodes.paragraph(line)));
        form.widen();
        form.confirm(() -> host.copy(
                String.join("\n", snapshot.path().toString(), verdict, String.join("\n", lines)),
                texts.get("recovered.report.title")));
    }

    private void showDeletes() {
        new DeletesDialog(host.window(), snapshot.path(), background, texts, open).open();
    }

    private void save() {
        new SaveRecoveredDialog(host.window(), snapshot, file, background, texts, this::showSaved).show();
    }

    private void showSaved(SaveTarget target, Path saved) {
        String command = Shell.detect(System.getenv()).line(RecoveryText.restoreCommand(report, saved));
        Banner result = new Banner();
        if (report.isPartial()) {
            new BackupTexts(texts).show(result, report);
        }
        Form form = new Form(host.window(), Icon.SAVE, texts, "recovered.saved", saved)
                .add(Nodes.paragraph(command, "dialog-path"))
                .paragraph(texts.get("recovered.saved.bump"))
                .paragraph(SavePrompt.renamed(target, saved, texts))
                .add(result);
        form.widen();
        form.confirm(() -> host.copy(command, texts.get("recovered.saved.command")));
    }
}
