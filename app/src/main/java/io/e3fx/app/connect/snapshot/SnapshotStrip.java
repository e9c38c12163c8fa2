package io.e3fx.app.connect.snapshot;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

/** The strip above every page of a snapshot's tab, with a summary and the snapshot's actions. */
public final class SnapshotStrip extends VBox {

    private static final double MIN_WORDS_WIDTH = 320;

    public SnapshotStrip(SnapshotSummary snapshot, CommandTable commands, Banners banners, Texts texts) {
        Label file = Nodes.label(
                texts.get(snapshot.report().isPresent() ? "recovered.file" : "snapshot.file", snapshot.path()),
                "banner-title");
        file.setId("snapshot-file");
        file.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        file.setTooltip(new Tooltip(snapshot.path().toString()));
        Label facts = Nodes.paragraph(
                texts.get(
                        snapshot.report().isPresent() ? "recovered.facts" : "snapshot.facts",
                        snapshot.revision(),
                        snapshot.compactedRevision(),
                        Sizes.text(snapshot.databaseBytes()),
                        snapshot.keyCount()),
                "remark");
        facts.setId("snapshot-facts");
        VBox words = Nodes.grow(new VBox(file, facts));
        words.setMinWidth(MIN_WORDS_WIDTH);
        Button restore = button(Icon.HISTORY, AppCommand.RESTORE_KEYS, commands, texts);
        Button export = button(Icon.SAVE, AppCommand.EXPORT, commands, texts);
        Nodes.show(export, snapshot.isKubernetes());
        // Raw keys can harm a Kubernetes cluster, so its objects should return through the API server.
        Button main = snapshot.isKubernetes() ? export : restore;
        main.getStyleClass().add(Styles.ACCENT);
        getChildren()
                .add(new WrappingRow(
                        "strip",
                        words,
                        Nodes.row(
                                "control-group",
                                export,
                                restore,
                                button(Icon.COPY, AppCommand.COMPARE_WITH, commands, texts),
                                button(Icon.START, AppCommand.LOCAL_COPY, commands, texts))));
        snapshot.refusal().ifPresent(refusal -> {
            Banner refused = new Banner();
            new BackupTexts(texts).show(refused, refusal);
            getChildren().add(refused);
        });
        Banner noDestination = new Banner();
        commands.denialProperty(AppCommand.RESTORE_KEYS)
                .subscribe(denial -> denial.ifPresentOrElse(
                        reason -> noDestination.display(Banner.Tone.INFO, reason, ""), noDestination::hide));
        if (!snapshot.isKubernetes()) {
            banners.add(Banners.Source.SNAPSHOT, noDestination);
        }
        Banner laterWrites = new Banner();
        laterWrites.setId("snapshot-later-writes");
        new BackupTexts(texts).show(laterWrites, snapshot.laterWrites());
        banners.add(Banners.Source.SNAPSHOT, laterWrites);
        if (!snapshot.hasHash()) {
            Banner warning = new Banner();
            warning.setId("snapshot-unverified");
            warning.display(
                    Banner.Tone.WARNING, texts.get("snapshot.noHash.title"), texts.get("snapshot.noHash.sentence"));
            banners.add(Banners.Source.SNAPSHOT, warning);
        }
    }

    /** Adds the result of a recovery below the summary, where no other banner can displace it. */
    public void addRecovery(RecoveryActions recovery, CommandTable commands) {
        getChildren().add(recovery.banner());
        commands.offer(recovery::paletteActions);
    }

    private static Button button(Icon icon, AppCommand command, CommandTable commands, Texts texts) {
        Button button = commands.button(command, icon, texts.get(command.textKey()), Styles.SMALL);
        button.setId("snapshot-" + command.name());
        return Nodes.unshrinkable(button);
    }
}
