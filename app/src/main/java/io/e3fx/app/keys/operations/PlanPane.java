package io.e3fx.app.keys.operations;

import static io.e3fx.app.ui.RequestDialog.message;

import io.e3fx.app.keys.undo.ChangeTexts;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.PlanRows;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/** Previews a plan and asks how to handle keys that already exist. */
final class PlanPane extends VBox {

    private static final double ROW_HEIGHT = 28;

    private final Plan plan;
    private final Texts texts;
    private final ToggleGroup choices = new ToggleGroup();
    private final CheckBox includesLeased = new CheckBox();

    PlanPane(Plan plan, boolean isFiles, Texts texts) {
        this.plan = plan;
        this.texts = texts;
        getStyleClass().add("plan");
        List<PlanRows.Row> rows = PlanRows.of(plan);
        int directoryCount = rows.size() - plan.keyCount();
        getChildren().add(message(texts.get("plan.summary", plan.keyCount(), directoryCount, plan.valueBytes())));
        ListView<PlanRows.Row> items = new Controls(texts, "plan").list("items", this::draw);
        items.setItems(FXCollections.observableList(rows));
        items.setFixedCellSize(ROW_HEIGHT);
        items.setPrefHeight(Math.clamp(rows.size() * ROW_HEIGHT + 6, 62, 190));

        getChildren().add(items);
        int taken = plan.count(TargetState.TAKEN);
        if (taken > 0) {
            getChildren().add(message(texts.get("plan.taken", taken)));
            for (OnExisting choice : OnExisting.values()) {
                RadioButton button = new RadioButton(texts.get("plan." + choice));
                button.setId("plan-" + choice);
                button.setUserData(choice);
                button.setToggleGroup(choices);
                button.setSelected(choice == OnExisting.SKIP);
                getChildren().add(button);
            }
        }
        String warnings = PlanWarnings.of(plan, texts);
        if (!warnings.isEmpty()) {
            getChildren().add(message(warnings));
        }
        int leased = plan.leasesNeedingConsent().size();
        if (leased > 0) {
            includesLeased.setId("plan-leased");
            includesLeased.setText(texts.get("plan.includeLeased", leased));
            getChildren().add(includesLeased);
        }
        long blocked = plan.puts().stream()
                .filter(item -> item.targetState() == TargetState.BLOCKED)
                .count();
        if (blocked > 0) {
            getChildren().add(message(texts.get("plan.blocked", blocked)));
        }
        if (!plan.unreadable().files().isEmpty()) {
            int named = Math.min(plan.unreadable().files().size(), 3);
            getChildren()
                    .add(message(texts.get(
                            "plan.leftOut",
                            plan.unreadable().files().size(),
                            String.join(", ", plan.unreadable().files().subList(0, named)))));
        }
        if (directoryCount > 0 && !isFiles) {
            String omitted = plan.unreadable().hasHiddenKeys() ? "plan.hidden." : "plan.later.";
            getChildren().add(message(texts.get(omitted + (plan.kind() == Plan.Kind.MOVE ? "move" : "copy"))));
        }
    }

    /** Runs the action now, and whenever {@link #plan} changes. */
    void onChoice(Runnable action) {
        var _ = choices.selectedToggleProperty().subscribe(_ -> action.run());
        var _ = includesLeased.selectedProperty().subscribe(action);
    }

    /** Returns the plan with the selected policy for existing keys. */
    Plan plan() {
        return (includesLeased.isSelected() ? plan : plan.withoutKeysNeedingConsent()).with(onExisting());
    }

    /**
     * Returns the selected policy for existing keys. If the plan found no existing keys, returns {@code SKIP}, so that
     * keys created after planning are not overwritten.
     */
    private OnExisting onExisting() {
        return choices.getSelectedToggle() == null
                ? OnExisting.SKIP
                : (OnExisting) choices.getSelectedToggle().getUserData();
    }

    private void draw(Labeled cell, PlanRows.Row row) {
        PlanItem<?> item = row.item();
        String note = switch (item.targetState()) {
            case FREE -> "";
            case MERGED, SAME, TAKEN -> "   " + texts.get("plan.is." + item.targetState());
            case BLOCKED ->
                "   "
                        + ChangeTexts.blocked(
                                item.blocker().orElseThrow(), row.target().separator(), texts);
        };
        cell.setText(row.target()
                + note
                + plan.restoredLease(item)
                        .map(lease -> "   " + RestoredLeaseTexts.row(lease, texts))
                        .orElse(""));
        cell.setGraphic(new IconView(
                switch (item.targetState()) {
                    case FREE, SAME, MERGED -> item.source() instanceof DirectoryNode ? Icon.DIRECTORY : Icon.KEY;
                    case TAKEN -> Icon.WARNING;
                    case BLOCKED -> Icon.ERROR;
                }));
    }
}
