package io.e3fx.app.keys.operations;

import static io.e3fx.app.ui.RequestDialog.message;

import io.e3fx.app.keys.undo.ChangeTexts;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.text.Sizes;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/** Previews a plan and asks how to handle keys that already exist. */
final class PlanPane extends VBox implements AutoCloseable {

    private final Plan plan;
    private final Texts texts;
    private final EncryptionKeys encryption;
    private final int directoryCount;
    private final BitSet modified;
    private final ToggleGroup choices = new ToggleGroup();
    private final ClearedRows cleared = new ClearedRows();
    private final CheckBox includesLeased = new CheckBox();
    private final Subscriptions resources = new Subscriptions();
    private final Label summary = message("");
    private final Label taken = message("");
    private final Label atomicity = message("");

    PlanPane(Plan plan, List<PlanRows.Row> rows, boolean isFiles, PageContext context) {
        this.plan = plan;
        texts = context.texts();
        encryption = context.choices().encryption();
        directoryCount = rows.size() - plan.keyCount();
        getStyleClass().add("plan");
        summary.setId("plan-summary");
        atomicity.setId("plan-atomicity");
        cleared.set(plan.rowsNeedingConsent());
        modified = plan.modifiedRows();
        cleared.select(modified, false);
        PagedList<KeyCheckList.Line> lines = new PagedList<>(context.background(), rows.size(), i -> line(rows, i));
        KeyCheckList list = new KeyCheckList("plan", lines, cleared, texts);
        getChildren().addAll(summary, list);
        if (plan.count(TargetState.TAKEN) > 0) {
            addComparison(list, rows, context.background());
        }
        if (plan.count(TargetState.TAKEN) > 0) {
            getChildren().add(taken);
            for (OnExisting choice : OnExisting.values()) {
                RadioButton button = new RadioButton(texts.get("plan." + choice));
                button.setId("plan-" + choice);
                button.setUserData(choice);
                button.setToggleGroup(choices);
                button.setSelected(choice == OnExisting.SKIP);
                getChildren().add(button);
            }
        }
        addWarnings(isFiles);
        getChildren().add(atomicity);
        onChoice(this::showTotals);
    }

    /** Shows what overwriting the selected key would change. */
    private void addComparison(KeyCheckList list, List<PlanRows.Row> rows, Background background) {
        ComparisonView comparison = new ComparisonView(background, texts);
        Latest reading = new Latest(background);
        comparison.getStyleClass().add("in-plan");
        Nodes.show(comparison, false);
        getChildren().add(comparison);
        list.getSelectionModel().selectedItemProperty().subscribe((_, index) -> {
            if (index == null) {
                return;
            }
            reading.run(() -> rows.get(index), row -> {
                Nodes.show(comparison, values(row.item()).isPresent());
                values(row.item())
                        .ifPresent(both -> comparison.show(
                                texts.get("differences.compare", row.target()), both.before(), both.after()));
            });
        });
        resources.add(reading::cancel);
        resources.add(comparison::close);
    }

    private Optional<ChangeSummaries.Values> values(PlanItem<?> item) {
        return ChangeSummaries.Values.of(
                        item.existing()
                                .filter(_ -> item.targetState() == TargetState.TAKEN)
                                .flatMap(KeyEntry::value),
                        item.source().value())
                .map(both -> both.decrypted(item.target(), encryption));
    }

    @Override
    public void close() {
        resources.close();
    }

    private void addWarnings(boolean isFiles) {
        String warnings = PlanWarnings.of(plan, texts);
        if (!warnings.isEmpty()) {
            getChildren().add(message(warnings));
        }
        if (!modified.isEmpty()) {
            getChildren().add(message(texts.get("modified.deselected", modified.cardinality())));
        }
        BitSet leased = plan.rowsNeedingConsent();
        if (!leased.isEmpty()) {
            includesLeased.setId("plan-leased");
            includesLeased.setText(texts.get(
                    plan.kind().isRestore() ? "plan.includeLeased" : "plan.includeChangedLeases",
                    leased.cardinality()));
            includesLeased.setOnAction(_ -> cleared.select(leased, includesLeased.isSelected()));
            getChildren().add(includesLeased);
        }
        int blocked = plan.rows(TargetState.BLOCKED).cardinality();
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
        if (plan.hasPrefixes() && !isFiles && plan.unreadable().hasHiddenKeys()) {
            getChildren().add(message(texts.get("plan.hidden." + (plan.kind() == Plan.Kind.MOVE ? "move" : "copy"))));
        }
    }

    private void showTotals() {
        Plan selected = plan();
        summary.setText(
                plan.sources().isEmpty()
                        ? texts.get("plan.summary.keys", selected.keyCount(), Sizes.text(selected.valueBytes()))
                        : texts.get("plan.summary", selected.keyCount(), directoryCount, selected.valueBytes()));
        taken.setText(texts.get("plan.taken", selected.count(TargetState.TAKEN)));
        includesLeased.setSelected(!plan.rowsNeedingConsent().intersects(cleared.get()));
        atomicity.setText(PlanWarnings.atomicity(selected, texts));
        Nodes.show(atomicity, !atomicity.getText().isEmpty());
    }

    /** Whether there is nothing to run, for example because the user has cleared every key. */
    boolean isEmpty() {
        return plan.keyCount() > 0 ? plan().keyCount() == 0 : !plan.hasTargets();
    }

    /** Runs the action now, and whenever {@link #plan} changes. */
    void onChoice(Runnable action) {
        var _ = choices.selectedToggleProperty().subscribe(_ -> action.run());
        var _ = cleared.rowsProperty().subscribe((_, _) -> action.run());
    }

    /** Returns the plan with the selected keys, and the selected policy for existing keys. */
    Plan plan() {
        return plan.without(cleared.get()).with(onExisting());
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

    /** Called in the background. */
    private KeyCheckList.Line line(List<PlanRows.Row> rows, int index) {
        PlanRows.Row row = rows.get(index);
        PlanItem<?> item = row.item();
        String note = switch (item.targetState()) {
            case FREE -> "";
            case MERGED, SAME, TAKEN -> "   " + texts.get("plan.is." + item.targetState());
            case BLOCKED ->
                "   "
                        + ChangeTexts.blocked(
                                item.blocker().orElseThrow(), row.target().separator(), texts);
        };
        String change = values(item)
                .map(both -> "   " + ChangeText.between(both.before(), both.after(), texts))
                .orElse("");
        boolean isModified = row.putIndex().stream().anyMatch(modified::get);
        String text = (isModified ? KeyLines.modified(item.source(), texts) : "")
                + note
                + plan.restoredLease(item)
                        .map(lease -> "   " + RestoredLeaseTexts.row(lease, texts))
                        .orElse(plan.changesLease(item) ? "   " + texts.get("plan.changesLease") : "")
                + change;
        Icon icon = switch (item.targetState()) {
            case FREE, SAME, MERGED -> item.source() instanceof DirectoryNode ? Icon.DIRECTORY : Icon.KEY;
            case TAKEN -> Icon.WARNING;
            case BLOCKED -> Icon.ERROR;
        };
        return KeyCheckList.Line.of(
                index,
                rows.size(),
                i -> rows.get(i).target().toString(),
                text,
                icon,
                item.isWritable() ? row.putIndex() : OptionalInt.empty());
    }
}
