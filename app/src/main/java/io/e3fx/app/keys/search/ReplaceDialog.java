package io.e3fx.app.keys.search;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.search.ReplacedValues.Omission;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.value.Replacement;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;

/**
 * Replaces the found text in search results, as drafts, and opens Save all. If a value is left out, names it first. Never
 * writes.
 */
final class ReplaceDialog extends RequestDialog {

    private final Page page;
    private final CommandTable commands;
    private final EditorViewModel editor;
    private final Controls ui;
    private final SearchInput input;
    private final List<TreePath> selected;
    private final List<TreePath> all;
    private final Function<TreePath, Charset> charsets;
    private final TextField by = new TextField();
    private final CheckBox includesAll = new CheckBox();
    private final Label omitted;
    private final Table<Omission> omissions;
    private final Latest reading;

    /** The drafts that wait until the user has seen what is left out. */
    private List<Draft> pending = List.of();

    /** Creates the dialog. Without a selected key, it takes all results. */
    ReplaceDialog(
            Page page,
            CommandTable commands,
            SearchInput input,
            List<Hit> selectedHits,
            List<Hit> allHits,
            Function<TreePath, Charset> charsets) {
        super(page.host().window(), Icon.EDIT, page.context().texts(), "replaceFound");
        this.page = page;
        this.commands = commands;
        this.input = input;
        this.charsets = charsets;
        all = keys(allHits);
        selected = selectedHits.isEmpty() ? all : keys(selectedHits);
        editor = page.cluster().editor();
        ui = page.controls("replaceFound");
        reading = new Latest(page.context().background());
        includesAll.setText(ui.text("all", all.size(), selected.size()));
        Nodes.show(ui.id("all", includesAll), selected.size() < all.size());
        omitted = ui.label("omitted", "dialog-sentence");
        omissions = ui.<Omission>table("omissions", "omissions")
                .keyColumn("key", 220, omission -> omission.key().toString())
                .column("reason", 460, this::reason);
        append(
                message(ui.text("found." + input.caseRule(), input.text())),
                field(page.text("find.replacement"), ui.id("by", by)),
                includesAll,
                Nodes.paragraph(remark(), "remark"),
                omitted,
                omissions);
        addStyleClass("replace-dialog");
        widen();
        denyWhen(page.availability().denial(Need.DRAFT));
        scope().onChange(this::reset, by.textProperty(), includesAll.selectedProperty());
        onClosed(reading::cancel);
    }

    private static List<TreePath> keys(List<Hit> hits) {
        return hits.stream().filter(hit -> !hit.isDirectory()).map(Hit::key).toList();
    }

    private boolean hasSaveAll() {
        return commands.offeredProperty(AppCommand.SAVE_ALL).get();
    }

    private String remark() {
        int earlier = editor.draftKeys().size();
        return ui.texts()
                .join(
                        input.kind() == TimedPattern.Kind.EXPRESSION ? ui.text("groups") : "",
                        ui.text(hasSaveAll() ? "next" : "nextWithoutTransactions"),
                        hasSaveAll() && earlier > 0 ? ui.text("earlier", earlier) : "");
    }

    private List<TreePath> targets() {
        return includesAll.isSelected() ? all : selected;
    }

    private void reset() {
        reading.cancel();
        pending = List.of();
        omitted.setText("");
        Nodes.show(omissions, false);
        showError("");
        action().setText(ui.text("count", targets().size()));
    }

    @Override
    protected Node firstFocus() {
        return by;
    }

    @Override
    protected void send() {
        if (!pending.isEmpty()) {
            finish(pending);
            return;
        }
        List<Omission> excluded = new ArrayList<>();
        List<ReplacedValues.Source> sources = new ArrayList<>();
        for (TreePath key : targets()) {
            if (editor.isDrafted(key)) {
                excluded.add(new Omission.HasDraft(key));
            } else if (!page.availability().mayWrite(key)) {
                excluded.add(new Omission.NotWritable(key));
            } else {
                sources.add(new ReplacedValues.Source(key, charsets.apply(key)));
            }
        }
        if (sources.size() > DraftLimits.DEFAULTS.maxDrafts()) {
            showTooMany();
            return;
        }
        showError("");
        action().setDisable(true);
        KeyAccess keys = page.cluster().access();
        Replacement replacement = new Replacement(input.text(), input.caseRule(), input.kind(), by.getText());
        reading.request(
                () -> ReplacedValues.read(keys, sources, replacement),
                values -> show(values, excluded),
                failure -> showError(page.describe(failure)));
    }

    private void show(ReplacedValues values, List<Omission> excluded) {
        switch (values) {
            case ReplacedValues.Invalid(String message) -> showError(ui.text("invalid", message));
            case ReplacedValues.TooLarge _ -> showTooMany();
            case ReplacedValues.Drafted(var drafts, var others) -> {
                List<Omission> left = Stream.concat(excluded.stream(), others.stream())
                        .sorted(Comparator.comparing(Omission::key))
                        .toList();
                if (left.isEmpty()) {
                    finish(drafts);
                } else {
                    showOmissions(drafts, left);
                }
            }
        }
    }

    private void showOmissions(List<Draft> drafts, List<Omission> left) {
        pending = drafts;
        omitted.setText(ui.text("omitted", left.size()));
        omissions.setRows(left);
        Nodes.show(omissions, true);
        action().setText(ui.text("count", drafts.size()));
        action().setDisable(drafts.isEmpty());
    }

    private void showTooMany() {
        showError(ui.text("tooMany", DraftLimits.DEFAULTS.maxDrafts(), Sizes.text(DraftLimits.DEFAULTS.maxBytes())));
    }

    private void finish(List<Draft> drafts) {
        if (!editor.hasCapacityFor(drafts)) {
            showTooMany();
            return;
        }
        close();
        editor.addDrafts(drafts, charsets);
        if (!commands.run(AppCommand.SAVE_ALL)) {
            page.host().toast(ui.text("drafted", drafts.size()));
        }
    }

    private String reason(Omission omission) {
        return switch (omission) {
            case Omission.Unchanged(var _, var reason) -> ui.text("reason." + reason);
            case Omission.Partial(var _, int skippedCount) -> ui.text("partial", skippedCount);
            case Omission.Missing _ -> ui.text("missing");
            case Omission.HasDraft _ -> ui.text("hasDraft");
            case Omission.NotWritable _ -> ui.text("notWritable");
        };
    }
}
