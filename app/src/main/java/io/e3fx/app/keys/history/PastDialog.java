package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ProgressBar;

/**
 * A dialog that searches the cluster's history. It starts with the newest revisions, and the user can extend the search
 * to older ones.
 *
 * @param <R> the result of a search
 */
abstract class PastDialog<R> extends RequestDialog {

    final Page page;
    final Controls ui;
    final ObjectProperty<List<TreePath>> keysToRestore = new SimpleObjectProperty<>(List.of());
    final FormerLeases leases;
    private final Latest latest;
    private final Label message;
    private final Button searchFurther;
    private final ProgressBar progress = new ProgressBar();
    private int searchCount;
    private long maxRevisions = KeyHistory.DEFAULT_REVISIONS;

    /**
     * Creates a dialog that is empty until {@link #read} is called. {@code name} is the prefix of its bundle keys and
     * node IDs.
     */
    PastDialog(Page page, String name) {
        super(
                page.host().window(),
                Icon.HISTORY,
                page.text(name + ".title"),
                page.text(name + ".action", 0),
                page.text("run.close"));
        this.page = page;
        ui = page.controls(name);
        Controls shared = new Controls(ui.texts(), "past");
        latest = new Latest(page.context().background());
        leases = new FormerLeases(page);
        message = shared.label("sentence", "dialog-sentence");
        searchFurther = shared.button("further", Icon.HISTORY, this::searchFurther);
        shared.named("progress", progress, Styles.SMALL).setMaxWidth(Double.MAX_VALUE);
        content().getStyleClass().add("past");
        content().getChildren().addAll(message, progress, searchFurther);
        action().setDisable(true);
        widen();
        scope().add(latest::cancel);
        scope().add(leases::cancel);
    }

    /** Declares that the dialog's action restores {@link #keysToRestore}. */
    final void restoresKeys() {
        denyWhen(keysToRestore.flatMap(keys -> page.availability().denial(Need.RESTORE, keys)));
        writesThrough(page.gate(), Impact.NONE);
    }

    /** Cancels any search in progress and starts a new one. */
    final void read() {
        message.setText(page.text("past.reading"));
        Nodes.show(progress, true);
        Nodes.show(searchFurther, false);
        int search = ++searchCount;
        FxMailbox mailbox = page.context().background().mailbox();
        LongConsumer showCount = count -> mailbox.post(() -> {
            if (search == searchCount) {
                message.setText(page.text("past.reading.count", count));
            }
        });
        PastKeys past = page.session().past().orElseThrow().withProgress(showCount);
        latest.request(search(past, maxRevisions), this::show, this::showProblem);
    }

    abstract Retries.Call<R> search(PastKeys past, long revisions);

    final BooleanExpression searching() {
        return progress.visibleProperty();
    }

    final void resetMaxRevisions() {
        maxRevisions = KeyHistory.DEFAULT_REVISIONS;
    }

    private void searchFurther() {
        maxRevisions = KeyHistory.nextMaxRevisions(maxRevisions);
        firstFocus().requestFocus();
        read();
    }

    /** Shows the result of a search. An implementation must call {@link #showCoverage}. */
    abstract void show(R result);

    /**
     * Shows which revisions were searched.
     *
     * @param about a sentence about the result, or empty
     * @param isTruncated whether the result is at its size limit, so that searching older revisions would add nothing
     */
    final void showCoverage(String about, KeyHistory.Coverage coverage, boolean isTruncated) {
        Texts texts = ui.texts();
        message.setText(texts.join(about, CoverageTexts.message(coverage, texts)));
        Nodes.show(progress, false);
        searchFurther.setText(CoverageTexts.action(coverage, texts));
        Nodes.show(searchFurther, !isTruncated && !coverage.isExhaustive());
    }

    final void showCoverage(PastKeys.Changes result) {
        String cut = result.isTruncated() ? page.text("past.cut") : "";
        showCoverage(result.changes().isEmpty() ? ui.text("none") : cut, result.coverage(), result.isTruncated());
    }

    private void showProblem(EtcdException failure) {
        message.setText("");
        Nodes.show(progress, false);
        showFailure(failure);
    }

    final void showFailure(EtcdException failure) {
        showError(page.describe(failure));
        action().setDisable(true);
    }

    /** The number of a revision, with the time at which this page has seen it. */
    final String revisionText(long revision) {
        String number = Texts.number(revision);
        return page.cluster()
                .writeTimes()
                .text(revision)
                .map(time -> page.text("history.seen", number, time))
                .orElse(number);
    }

    static Icon icon(Event change) {
        return change.isDelete() ? Icon.DELETE : change.isCreate() ? Icon.ADD_KEY : Icon.EDIT;
    }

    /** A list whose rows have a text and an icon. */
    final <T> ListView<T> list(String name, Function<T, String> line, Function<T, Icon> icon) {
        return ui.list(name, (cell, item) -> {
            cell.setText(line.apply(item));
            cell.setGraphic(icon.apply(item).view());
        });
    }
}
