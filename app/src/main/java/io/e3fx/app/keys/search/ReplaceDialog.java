package io.e3fx.app.keys.search;

import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.value.Replacement;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.tree.Transfer;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;

/** The form of Replace, which previews and writes the new values of search results. */
final class ReplaceDialog extends PreviewDialog {
    private final Page page;
    private final OperationCommands operations;
    private final Controls ui;
    private final SearchInput input;
    private final List<TreePath> selected;
    private final List<TreePath> all;
    private final Function<TreePath, Charset> charsets;
    private final TextField by = new TextField();
    private final CheckBox wholeWord;
    private final CheckBox includesAll = new CheckBox();
    private final CheckBox includesOtherCase = new CheckBox();
    private Optional<ReplacedValues> lastRead = Optional.empty();

    /** Creates the dialog. Without a selected key, it takes all results. */
    ReplaceDialog(
            Page page,
            OperationCommands operations,
            SearchInput input,
            List<Hit> selectedHits,
            List<Hit> allHits,
            Function<TreePath, Charset> charsets) {
        super(
                page.host().window(),
                Icon.EDIT,
                page.text("replaceFound.title", page.host().title(page.cluster())),
                Target.of(page),
                page.context().texts().variant("replace"),
                page.context());
        this.page = page;
        this.operations = operations;
        this.input = input;
        this.charsets = charsets;
        all = keys(allHits);
        selected = selectedHits.isEmpty() ? all : keys(selectedHits);
        ui = page.controls("replaceFound");
        wholeWord = ui.checkBox("wholeWord", false);
        includesAll.setText(ui.text("all", all.size(), selected.size()));
        Nodes.show(ui.id("all", includesAll), selected.size() < all.size());
        Nodes.show(ui.id("otherCase", includesOtherCase), false);
        String found = ui.texts()
                .join(
                        ui.text("found", input.text()),
                        input.kind() == TimedPattern.Kind.EXPRESSION ? ui.text("groups") : "");
        FlowPane options = new FlowPane(wholeWord, includesAll, includesOtherCase, Nodes.label(found, "remark"));
        options.getStyleClass().add("preview-groups");
        addToForm(field(page.text("find.replacement"), ui.id("by", by)), options);
        widenForTable();
        denyWhen(page.availability().denial(Need.PUT));
        by.textProperty().subscribe((_, _) -> outdate());
        Stream.of(wholeWord, includesAll, includesOtherCase).forEach(box -> box.setOnAction(_ -> preview()));
    }

    private static List<TreePath> keys(List<Hit> hits) {
        return hits.stream()
                .filter(hit -> !hit.isDirectory())
                .map(Hit::key)
                .sorted(Comparator.comparing(TreePath::key))
                .toList();
    }

    private List<TreePath> targets() {
        return includesAll.isSelected() ? all : selected;
    }

    @Override
    protected Node firstFocus() {
        return by;
    }

    @Override
    protected void preview() {
        List<ReplacedValues.Value> values = targets().stream()
                .map(key -> new ReplacedValues.Value(key.key(), charsets.apply(key), obstacle(key)))
                .toList();
        KeyAccess keys = page.cluster().access();
        TimedPattern.Case caseRule =
                includesOtherCase.isSelected() ? TimedPattern.Case.IGNORED : TimedPattern.Case.EXACT;
        ReplacedValues replaced = new ReplacedValues(
                new Replacement(input.text(), caseRule, input.kind(), by.getText(), wholeWord.isSelected()), ui);
        lastRead = Optional.of(replaced);
        Instant now = page.context().clock().instant();
        read(progress -> replaced.read(keys, values, now, progress));
    }

    @Override
    protected boolean onRead(Preview preview, RestoreHazards hazards) {
        int count = lastRead.orElseThrow().otherCaseCount();
        includesOtherCase.setText(ui.text("otherCase", count));
        Nodes.show(includesOtherCase, count > 0 || includesOtherCase.isSelected());
        return false;
    }

    private Optional<String> obstacle(TreePath key) {
        if (page.cluster().editor().isDrafted(key)) {
            return Optional.of(ui.text("hasDraft"));
        }
        return page.availability().mayWrite(key) ? Optional.empty() : Optional.of(ui.text("notWritable"));
    }

    @Override
    protected String actionText(KeyTally tally) {
        return ui.text("count", tally.count(KeyTally.Effect.UPDATE));
    }

    @Override
    protected void start(Plan plan) {
        // The title is logged, so it names no text of a value.
        List<TreePath> keys = targets();
        TreePath place = keys.size() == 1 ? keys.getFirst() : Transfer.commonAncestor(keys);
        operations.run(
                new TaskLabel(TaskLabel.Activity.REPLACE, place.toString()),
                plan,
                page.cluster().editor()::reload);
    }
}
