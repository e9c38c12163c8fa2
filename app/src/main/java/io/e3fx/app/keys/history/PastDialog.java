package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/**
 * A dialog that searches the cluster's newest revisions, and older ones on request.
 *
 * @param <R> the result of a search
 */
abstract class PastDialog<R> extends RequestDialog {

    /** Reads the history in the cluster's newest revisions. */
    interface Reading<R> {
        R read(long maxRevisions) throws EtcdException, InterruptedException;
    }

    private final Page page;
    private final Reading<R> reading;
    private final Latest latest;
    private final Label message = message("");
    private final Button further = Nodes.button(Icon.HISTORY, "", this::searchFurther, Styles.SMALL);
    private long maxRevisions = KeyHistory.DEFAULT_REVISIONS;

    /**
     * Shows nothing until {@link #read} is called.
     *
     * @param name the prefix of its texts
     * @param path the key or directory that is searched
     */
    PastDialog(Page page, String name, Key path, Reading<R> reading) {
        super(
                page.host().window(),
                Icon.HISTORY,
                page.text(name + ".title"),
                page.text(name + ".action", 0),
                page.text("run.close"));
        this.page = page;
        this.reading = reading;
        latest = new Latest(page.context().background());
        message.setId("past-sentence");
        further.setId("past-further");
        further.setTooltip(new Tooltip(text("past.further.cost")));
        Label title = Nodes.label(path.toString(), "dialog-path");
        title.setWrapText(true);
        content().getStyleClass().add("past");
        content().getChildren().addAll(title, message, further);
        action().setDisable(true);
        denyWhen(page.availability().denial(Need.RESTORE));
        widen();
        onClosed(this::end);
    }

    /** Starts a search, and cancels the one in progress. */
    final void read() {
        message.setText(text("past.reading"));
        Nodes.show(message, true);
        Nodes.show(further, false);
        long revisions = maxRevisions;
        latest.request(() -> reading.read(revisions), this::show, this::showProblem);
    }

    private void searchFurther() {
        maxRevisions = KeyHistory.further(maxRevisions);
        firstFocus().requestFocus();
        read();
    }

    /** Shows the result, and calls {@link #showCoverage}. */
    abstract void show(R result);

    /**
     * Shows which revisions were searched.
     *
     * @param about a sentence about the result, or empty
     * @param isCut whether the result has reached its limit, so that looking further back would add nothing
     */
    final void showCoverage(String about, KeyHistory.Coverage coverage, boolean isCut) {
        Texts texts = page.context().texts();
        message.setText(texts.join(about, CoverageTexts.message(coverage, texts)));
        Nodes.show(message, !message.getText().isEmpty());
        further.setText(CoverageTexts.action(coverage, texts));
        Nodes.show(further, !isCut && !coverage.isExhaustive());
    }

    private void showProblem(EtcdException failure) {
        Nodes.show(message, false);
        showError(page.context().failureMessages().apply(failure));
        action().setDisable(true);
    }

    final String text(String name, Object... arguments) {
        return page.text(name, arguments);
    }

    /** Cancels pending work when the dialog closes. */
    void end() {
        latest.cancel();
    }

    /** A list whose rows have a text and an icon. */
    final <T> ListView<T> list(String id, String accessibleText, Function<T, String> line, Function<T, Icon> icon) {
        ListView<T> list = new ListView<>();
        list.setId(id);
        list.setAccessibleText(text(accessibleText));
        list.setCellFactory(_ -> new ListCell<>() {
            @Override
            protected void updateItem(@Nullable T item, boolean isEmpty) {
                super.updateItem(item, isEmpty);
                setText(isEmpty || item == null ? null : line.apply(item));
                setGraphic(isEmpty || item == null ? null : new IconView(icon.apply(item)));
            }
        });
        return list;
    }
}
