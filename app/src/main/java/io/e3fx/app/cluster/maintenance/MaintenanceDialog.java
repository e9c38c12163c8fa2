package io.e3fx.app.cluster.maintenance;

import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.members.ObservedMember;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import javafx.stage.Window;

/** Explains a maintenance operation before it runs, and collects its input. */
final class MaintenanceDialog extends RequestDialog {

    private final Window owner;
    private final Action kind;
    private final MaintenanceViewModel model;
    private final PageContext context;
    private final Consumer<Runnable> start;
    private final long revision;
    private final TextField typed = new TextField();
    private final ChoiceBox<String> next = new ChoiceBox<>();

    /**
     * Creates the dialog.
     *
     * @param start receives the operation once the user has confirmed it
     */
    MaintenanceDialog(
            Window owner, Action kind, MaintenanceViewModel model, PageContext context, Consumer<Runnable> start) {
        super(
                owner,
                kind.isRead() ? Icon.SAVE : Icon.WARNING,
                context.texts().get("maintenance." + kind + ".title"),
                context.texts().get("maintenance." + kind + ".action"),
                context.texts().get("cancel"));
        this.owner = owner;
        this.kind = kind;
        this.model = model;
        this.context = context;
        this.start = start;
        this.revision = model.newestIndex();
        Label message = Nodes.paragraph(text(".sentence"), "dialog-sentence");
        content().getChildren().add(message);
        typed.setId("maintenance-typed");
        switch (kind) {
            case RECLAIM -> {
                for (String step : List.of("compact", "defragment", "disarm")) {
                    content()
                            .getChildren()
                            .add(message(
                                    context.texts().get("maintenance.RECLAIM.step." + step, Texts.number(revision))));
                }
                markDestructive();
                action().setDisable(!model.hasAllVoters());
            }
            case COMPACT -> {
                String newest = Long.toString(model.newestIndex());
                typed.setText(newest);
                content().getChildren().add(field(context.texts().get("maintenance.COMPACT.field", newest), typed));
                markDestructive();
            }
            case SNAPSHOT -> content().getChildren().add(fileField());
            case MOVE_LEADER -> {
                next.getItems()
                        .setAll(model.leaderCandidates().stream()
                                .map(ObservedMember::name)
                                .toList());
                next.getSelectionModel().selectFirst();
                next.setId("maintenance-next");
                content().getChildren().add(field(text(".field"), next));
            }
            case DEFRAGMENT, DISARM -> {}
        }
        String caveat = model.caveat(kind);
        if (!caveat.isEmpty()) {
            content().getChildren().add(message(caveat));
        }
    }

    @Override
    protected Node firstFocus() {
        return switch (kind) {
            case COMPACT, SNAPSHOT -> typed;
            case MOVE_LEADER -> next;
            case RECLAIM, DEFRAGMENT, DISARM -> cancelButton();
        };
    }

    @Override
    protected void send() {
        switch (kind) {
            case RECLAIM -> start(() -> model.reclaim(revision));
            case COMPACT -> compact();
            case DEFRAGMENT -> start(model::defragment);
            case SNAPSHOT -> snapshot();
            case MOVE_LEADER ->
                model.leaderCandidates().stream()
                        .filter(member -> member.name().equals(next.getValue()))
                        .findFirst()
                        .ifPresentOrElse(
                                candidate -> start(() -> model.moveLeader(candidate)), () -> showError(text(".wrong")));
            case DISARM -> start(model::disarm);
        }
    }

    private void compact() {
        long newest = model.newestIndex();
        try {
            long index = Long.parseLong(typed.getText().strip());
            if (index > 0 && index <= newest) {
                start(() -> model.compact(index));
                return;
            }
        } catch (NumberFormatException _) {
            // The invalid input is reported below.
        }
        showError(context.texts().get("maintenance.COMPACT.wrong", Long.toString(newest)));
    }

    private void snapshot() {
        try {
            Path file = Path.of(typed.getText().strip());
            if (file.isAbsolute() && file.getFileName() != null) {
                start(() -> model.snapshot(file));
                return;
            }
        } catch (InvalidPathException _) {
            // The invalid input is reported below.
        }
        showError(text(".wrong"));
    }

    private void start(Runnable work) {
        close();
        start.accept(work);
    }

    private VBox fileField() {
        LocalDate today = LocalDate.ofInstant(context.clock().instant(), ZoneId.systemDefault());
        typed.setText(Path.of(System.getProperty("user.home"), "etcd-" + today + ".db")
                .toString());
        Button choose = Nodes.button(Icon.DIRECTORY_OPEN, context.texts().get("connect.choose"), this::choose);
        choose.setMinWidth(Button.USE_PREF_SIZE);
        HBox.setHgrow(typed, Priority.ALWAYS);
        HBox row = new HBox(typed, choose);
        row.getStyleClass().add("connect-row");
        VBox field = field(text(".field"), row);
        typed.setAccessibleText(text(".field"));
        return field;
    }

    private void choose() {
        Path typedBefore = Path.of(typed.getText());
        FileChooser chooser = new FileChooser();
        chooser.setTitle(text(".title"));
        chooser.setInitialFileName(String.valueOf(typedBefore.getFileName()));
        File selected = chooser.showSaveDialog(owner);
        if (selected != null) {
            typed.setText(selected.getPath());
        }
    }

    private String text(String name) {
        return context.texts().get("maintenance." + kind + name);
    }
}
