package io.e3fx.app.connect.snapshot;

import com.google.protobuf.ByteString;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.launcher.recovery.RecoveryText;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryListing.Deletion;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

/** Lists the largest deletes that a data directory records, and offers to open the state before one of them. */
final class DeletesDialog extends RequestDialog {

    private final Path directory;
    private final Controls ui;
    private final RecoveryText recovery;
    private final LongConsumer open;
    private final TextField prefix;
    private final Table<Deletion> table;
    private final Label reach;
    private final Label range;
    private final BackupTask listing;

    /**
     * Creates the dialog.
     *
     * @param open receives the revision to open
     */
    DeletesDialog(Window owner, Path directory, Background background, Texts texts, LongConsumer open) {
        super(owner, Icon.HISTORY, texts, "deletes");
        this.directory = directory;
        this.open = open;
        ui = new Controls(texts, "deletes");
        recovery = new RecoveryText(texts);
        listing = new BackupTask(background, texts, new BackupTexts(texts)::failure, this::showFailure);
        prefix = ui.named("prefix", new TextField());
        prefix.setOnAction(_ -> list());
        Button filter = ui.named("filter", Nodes.button(Icon.SEARCH, "", this::list));
        reach = ui.label("reach");
        range = ui.label("range", "dialog-path");
        table = ui.<Deletion>table("table", "title")
                .revisionColumn("revision", row -> String.valueOf(row.revision()))
                .sortedBy(Comparator.comparingLong(Deletion::revision))
                .column("keys", 90, row -> Texts.number(row.count()))
                .sortedBy(Comparator.comparingLong(Deletion::count))
                .column("cause", 190, recovery::cause)
                .column(
                        "user",
                        140,
                        row -> row.user().isEmpty() ? "" : Bytes.of(row.user()).toString())
                .column("range", 280, recovery::keys);
        // The range gets the remaining width.
        for (var column : table.getColumns().subList(0, table.getColumns().size() - 1)) {
            column.setMinWidth(column.getPrefWidth());
            column.setMaxWidth(column.getPrefWidth());
        }
        Nodes.onKey(table, KeyCode.ENTER, this::send);
        table.selectedProperty().subscribe(row -> {
            action().setDisable(row.isEmpty());
            range.setText(row.map(recovery::keys).orElse(""));
        });
        append(
                message(ui.text("sentence")),
                Nodes.row("connect-row", Nodes.grow(prefix), filter),
                table,
                range,
                reach,
                listing.bar());
        addStyleClass("deletes");
        onClosed(listing::cancel);
    }

    /** Shows the dialog, and starts to read the deletes. */
    void open() {
        show();
        list();
    }

    @Override
    protected Node firstFocus() {
        return prefix;
    }

    private void list() {
        showError("");
        action().setDisable(true);
        table.setRows(List.of());
        table.empty().setTexts(ui.text("reading"), "");
        ByteString wanted = ByteString.copyFrom(Bytes.parse(prefix.getText()).toArray());
        listing.start(progress -> Backup.list(directory, wanted, progress), this::show);
    }

    private void show(RecoveryListing found) {
        reach.setText(recovery.reach(found));
        table.empty().setTexts(ui.text("none"), "");
        table.setRows(found.deletions());
        table.getSelectionModel().selectFirst();
    }

    private void showFailure(String message) {
        showError(message);
        action().setDisable(true);
        table.empty().setTexts("", "");
    }

    @Override
    protected void send() {
        table.selected().ifPresent(deletion -> {
            close();
            open.accept(deletion.revision() - 1);
        });
    }
}
