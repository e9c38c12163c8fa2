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
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/** Previews a plan and asks how to handle keys that already exist. */
final class PlanPane extends VBox implements AutoCloseable {

    private final Plan planned;
    private final Texts texts;
    private final EncryptionKeys encryption;
    private final int directoryCount;
    private final BitSet modified;
    private final ToggleGroup choices = new ToggleGroup();
    private final ClearedRows cleared = new ClearedRows();
    private final EditedValues edits = new EditedValues();
    private final PreviewValue value;
    private final CheckBox includesLeased = new CheckBox();
    private final Subscriptions resources = new Subscriptions();
    private final Label summary = message("");
    private final Label taken = message("");
    private final VBox conflicts = Nodes.column("plan", taken);
    private final Label warnings = message("");
    private final Label atomicity = message("");

    /** The choice that an edit has replaced with Overwrite. It returns if the edit is discarded. */
    private Optional<Toggle> replacedChoice = Optional.empty();

    /** The plan with the user's edits. The list reads it in the background. */
    private volatile Edited edited;

    private record Edited(Plan plan, List<PlanItem<KeyEntry>> puts, Set<Integer> rows) {
        Edited(Plan plan, Set<Integer> rows) {
            this(plan, plan.puts(), rows);
        }
    }

    PlanPane(Plan plan, List<PlanRows.Row> rows, boolean isFiles, PageContext context) {
        planned = plan;
        edited = new Edited(plan, Set.of());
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
        value = new PreviewValue(edits, context);
        getChildren().addAll(summary, list, conflicts, warnings);
        for (OnExisting choice : OnExisting.values()) {
            RadioButton button = new RadioButton(texts.get("plan." + choice));
            button.setId("plan-" + choice);
            button.setUserData(choice);
            button.setToggleGroup(choices);
            button.setSelected(choice == OnExisting.SKIP);
            conflicts.getChildren().add(button);
        }
        addWarnings(isFiles);
        // On a short screen, whatever follows the value is out of view.
        getChildren().addAll(value, atomicity);
        showValues(list, rows, context.background());
        resources.add(edits.editsProperty().subscribe((_, now) -> {
            Plan before = edited.plan();
            edited = new Edited(planned.withEdits(now.values()), now.keySet());
            cleared.followEdit(before, edited.plan());
            overwriteEdited();
            lines.refresh();
        }));
        onChoice(this::showTotals);
    }

    /** Whoever edits the value of an existing key wants it written. That says nothing about other existing keys. */
    private void overwriteEdited() {
        BitSet existing = edited.plan().rows(TargetState.TAKEN);
        boolean areAllEdited = !existing.isEmpty() && existing.stream().allMatch(edited.rows()::contains);
        if (!areAllEdited) {
            replacedChoice.ifPresent(choices::selectToggle);
            replacedChoice = Optional.empty();
        } else if (onExisting() != OnExisting.OVERWRITE) {
            replacedChoice = Optional.of(choices.getSelectedToggle());
            choices.getToggles().stream()
                    .filter(choice -> choice.getUserData() == OnExisting.OVERWRITE)
                    .forEach(choices::selectToggle);
        }
    }

    /** Shows the value of the selected key. A move shows only what it would overwrite. */
    private void showValues(KeyCheckList list, List<PlanRows.Row> rows, Background background) {
        Latest reading = new Latest(background);
        boolean isMove = planned.kind() == Plan.Kind.MOVE;
        List<PlanItem<KeyEntry>> puts = planned.puts();
        list.getSelectionModel().selectedItemProperty().subscribe((_, index) -> {
            if (index == null) {
                return;
            }
            reading.run(() -> rows.get(index), row -> {
                boolean isShown = row.putIndex().isPresent()
                        && (!isMove || values(row.item()).isPresent());
                if (!isShown) {
                    value.clear();
                    return;
                }
                int number = row.putIndex().getAsInt();
                reading.run(() -> puts.get(number), put -> value.showPut(planned, number, put, row.target()));
            });
        });
        value.offerEditing(!isMove && planned.keyCount() > 0);
        if (!isMove && rows.size() == 1) {
            list.getSelectionModel().selectFirst();
        }
        resources.add(reading::cancel);
        resources.add(value::close);
    }

    /** Whether the user has edited a value, which planning again would lose. */
    ObservableValue<Boolean> hasEdits() {
        return edits.editsProperty().map(now -> !now.isEmpty());
    }

    /** Like {@link PreviewValue#mayWrite}, and false if an edited value would be skipped. */
    boolean mayWrite(Consumer<String> showError) {
        boolean hasEditedExisting = plan().rows(TargetState.TAKEN).stream().anyMatch(edited.rows()::contains);
        if (hasEditedExisting && onExisting() != OnExisting.OVERWRITE) {
            showError.accept(texts.get("plan.editSkipped"));
            return false;
        }
        return value.mayWrite(cleared.get(), showError);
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
        if (!modified.isEmpty()) {
            getChildren().add(message(texts.get("modified.deselected", modified.cardinality())));
        }
        includesLeased.setId("plan-leased");
        includesLeased.setOnAction(
                _ -> cleared.select(edited.plan().rowsNeedingConsent(), includesLeased.isSelected()));
        getChildren().add(includesLeased);
        int blocked = planned.rows(TargetState.BLOCKED).cardinality();
        if (blocked > 0) {
            getChildren().add(message(texts.get("plan.blocked", blocked)));
        }
        if (!planned.unreadable().files().isEmpty()) {
            int named = Math.min(planned.unreadable().files().size(), 3);
            getChildren()
                    .add(message(texts.get(
                            "plan.leftOut",
                            planned.unreadable().files().size(),
                            String.join(", ", planned.unreadable().files().subList(0, named)))));
        }
        if (planned.hasPrefixes() && !isFiles && planned.unreadable().hasHiddenKeys()) {
            getChildren()
                    .add(message(texts.get("plan.hidden." + (planned.kind() == Plan.Kind.MOVE ? "move" : "copy"))));
        }
    }

    private void showTotals() {
        Plan selected = plan();
        summary.setText(
                planned.sources().isEmpty()
                        ? texts.get("plan.summary.keys", selected.keyCount(), Sizes.text(selected.valueBytes()))
                        : texts.get("plan.summary", selected.keyCount(), directoryCount, selected.valueBytes()));
        taken.setText(texts.get("plan.taken", selected.count(TargetState.TAKEN)));
        Plan whole = edited.plan();
        Nodes.show(conflicts, whole.count(TargetState.TAKEN) > 0);
        warnings.setText(PlanWarnings.of(whole, texts));
        Nodes.show(warnings, !warnings.getText().isEmpty());
        BitSet leased = whole.rowsNeedingConsent();
        includesLeased.setText(texts.get(
                whole.kind().isRestore() ? "plan.includeLeased" : "plan.includeChangedLeases", leased.cardinality()));
        includesLeased.setSelected(!leased.intersects(cleared.get()));
        Nodes.show(includesLeased, !leased.isEmpty());
        atomicity.setText(PlanWarnings.atomicity(selected, texts));
        Nodes.show(atomicity, !atomicity.getText().isEmpty());
    }

    /** Whether there is nothing to run, for example because the user has cleared every key. */
    boolean isEmpty() {
        return planned.keyCount() > 0 ? plan().keyCount() == 0 : !planned.hasTargets();
    }

    /** Runs the action now, and whenever {@link #plan} changes. */
    void onChoice(Runnable action) {
        var _ = choices.selectedToggleProperty().subscribe(_ -> action.run());
        var _ = cleared.rowsProperty().subscribe((_, _) -> action.run());
        var _ = edits.editsProperty().subscribe((_, _) -> action.run());
    }

    /** Returns the plan with the selected keys, the edited values, and the selected policy for existing keys. */
    Plan plan() {
        return edited.plan().without(cleared.get()).with(onExisting());
    }

    /**
     * Returns the selected policy for existing keys. If the plan found no existing keys, returns {@code SKIP}, so that
     * keys created after planning are not overwritten.
     */
    private OnExisting onExisting() {
        return edited.plan().count(TargetState.TAKEN) == 0
                ? OnExisting.SKIP
                : (OnExisting) choices.getSelectedToggle().getUserData();
    }

    /** Called in the background. */
    private KeyCheckList.Line line(List<PlanRows.Row> rows, int index) {
        PlanRows.Row row = rows.get(index);
        Edited now = edited;
        Plan plan = now.plan();
        boolean isEdited = row.putIndex().stream().anyMatch(now.rows()::contains);
        PlanItem<?> item = isEdited ? now.puts().get(row.putIndex().getAsInt()) : row.item();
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
                + (isEdited ? "   " + texts.get("preview.mark") : "")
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
