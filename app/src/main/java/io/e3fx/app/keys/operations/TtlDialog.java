package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.TtlText;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.tree.TtlRun.Change;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.stage.Window;

/** Asks whether to set, extend or remove the TTL of the selected keys. */
final class TtlDialog {

    private TtlDialog() {}

    /**
     * Shows the dialog.
     *
     * @param paths the selected paths; must not be empty
     * @param hasTtl whether any of the paths has a TTL
     */
    static void show(
            Window owner,
            List<TreePath> paths,
            boolean hasTtl,
            boolean hasSilentRefresh,
            WriteGate gate,
            Impact impact,
            Texts texts,
            BiConsumer<Change, Notice> decided) {
        Controls ui = new Controls(texts, "ttl.dialog");
        RadioButton set = ui.named("set", new RadioButton());
        RadioButton extend = ui.named("extend", new RadioButton());
        RadioButton remove = ui.named("remove", new RadioButton());
        new ToggleGroup().getToggles().addAll(set, extend, remove);
        set.setSelected(true);
        extend.setDisable(!hasTtl);
        remove.setDisable(!hasTtl);
        TextField time = ui.id("time", new TextField());
        time.setPromptText(texts.get("ttl.prompt"));
        time.disableProperty().bind(remove.selectedProperty());

        CheckBox quiet = ui.id("quiet", new Controls(texts, "ttl").checkBox("quiet", !hasSilentRefresh));
        quiet.disableProperty().bind(remove.selectedProperty());
        Nodes.show(quiet, hasSilentRefresh);
        Supplier<Optional<Change>> change = () -> remove.isSelected()
                ? Optional.of(new Change.Remove())
                : TtlText.parse(time.getText())
                        .map(typed -> extend.isSelected() ? new Change.Extend(typed) : new Change.To(typed));

        String leases = paths.size() > TtlRun.MAX_KEYS_PER_LEASE
                ? texts.get("ttl.dialog.severalLeases", TtlRun.MAX_KEYS_PER_LEASE)
                : texts.get("ttl.dialog.oneLease");
        Label oneLease = Nodes.paragraph(leases, "dialog-sentence");
        Nodes.show(oneLease, paths.size() > 1 && !hasSilentRefresh);
        oneLease.disableProperty().bind(set.selectedProperty().not());
        Label notAtomic = Nodes.paragraph(texts.get("plan.notAtomic"), "dialog-sentence");
        // Only v2 has silent refreshes, and it has no transactions.
        Nodes.show(notAtomic, paths.size() > (hasSilentRefresh ? 1 : Plan.MAX_TXN_OPS));
        new Form(owner, Icon.CLOCK, texts, "ttl.dialog", paths.size())
                .add(RequestDialog.paths(paths, texts))
                .add(Nodes.column("dialog-choices", set, extend, remove))
                .input(texts.get("ttl.typed"), time)
                .add(quiet)
                .labelledBy(remove.selectedProperty()
                        .map(removes -> ui.text(removes ? "removeAction" : "action", paths.size())))
                .add(oneLease)
                .add(notAtomic)
                .writing(gate, impact)
                .require(time, () -> change.get().isPresent(), texts.get("ttl.wrong"))
                .confirm(() ->
                        decided.accept(change.get().orElseThrow(), quiet.isSelected() ? Notice.QUIET : Notice.NOTIFY));
    }
}
