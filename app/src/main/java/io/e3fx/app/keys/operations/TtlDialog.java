package io.e3fx.app.keys.operations;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.TtlText;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.TtlRun.Change;
import io.e3fx.keyspace.plan.TtlRun.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Asks whether to set, extend or remove the TTL of the selected keys. */
final class TtlDialog extends RequestDialog {

    private final PageContext context;
    private final BiConsumer<Change, Notice> decided;
    private final RadioButton set;
    private final RadioButton extend;
    private final RadioButton remove;
    private final TextField time = new TextField();
    private final CheckBox quiet = new CheckBox();

    /**
     * Creates the dialog.
     *
     * @param paths the selected paths; never empty
     * @param canExtend whether any of them expires
     * @param hasSilentRefresh whether the user can choose not to notify watchers
     * @param decided receives the user's choice
     */
    TtlDialog(
            Window owner,
            List<Key> paths,
            boolean canExtend,
            boolean hasSilentRefresh,
            PageContext context,
            BiConsumer<Change, Notice> decided) {
        super(
                owner,
                Icon.CLOCK,
                context.texts().get("ttl.dialog.title"),
                context.texts().get("ttl.dialog.action", paths.size()),
                context.texts().get("cancel"));
        this.context = context;
        this.decided = decided;
        ToggleGroup group = new ToggleGroup();
        set = radio("ttl.dialog.set", "ttl-dialog-set", group);
        extend = radio("ttl.dialog.extend", "ttl-dialog-extend", group);
        remove = radio("ttl.dialog.remove", "ttl-dialog-remove", group);
        set.setSelected(true);
        extend.setDisable(!canExtend);
        time.setId("ttl-dialog-time");
        time.setPromptText(text("ttl.prompt"));
        time.disableProperty().bind(remove.selectedProperty());
        quiet.setId("ttl-dialog-quiet");
        quiet.setText(text("ttl.quiet"));
        quiet.setTooltip(new Tooltip(text("ttl.quiet.tooltip")));
        quiet.disableProperty().bind(remove.selectedProperty());
        quiet.setSelected(!hasSilentRefresh);
        Nodes.show(quiet, hasSilentRefresh);
        Label what = Nodes.paragraph(
                paths.size() == 1
                        ? paths.getFirst().toString()
                        : context.texts().get("ttl.dialog.many", paths.size()),
                "dialog-path");
        VBox choices = new VBox(set, extend, remove);
        choices.getStyleClass().add("dialog-choices");
        content().getChildren().addAll(what, choices, field(text("ttl.typed.accessible"), time), quiet);
    }

    @Override
    protected Node firstFocus() {
        return time;
    }

    @Override
    protected void send() {
        Optional<Change> change = remove.isSelected()
                ? Optional.of(new Change.Remove())
                : TtlText.parse(time.getText())
                        .map(typed -> extend.isSelected() ? new Change.Extend(typed) : new Change.To(typed));
        if (change.isEmpty()) {
            showError(text("ttl.wrong"));
            time.requestFocus();
            return;
        }
        close();
        decided.accept(change.get(), quiet.isSelected() ? Notice.QUIET : Notice.NOTIFY);
    }

    private RadioButton radio(String name, String id, ToggleGroup group) {
        RadioButton radio = new RadioButton(text(name));
        radio.setId(id);
        radio.setToggleGroup(group);
        return radio;
    }

    private String text(String name) {
        return context.texts().get(name);
    }
}
