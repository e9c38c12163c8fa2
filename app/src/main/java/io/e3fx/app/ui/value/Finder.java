package io.e3fx.app.ui.value;

import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TimedPattern;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;

/** Find and replace for one text, including the find bar. Confined to the FX thread. */
public final class Finder implements AutoCloseable {

    private final FindViewModel model;
    private final BorderPane holder = new BorderPane();
    private final Lazy<FindBar> bar;
    private final Subscriptions subscriptions = new Subscriptions();
    private Runnable requestEditing = () -> {};
    private Runnable releaseEditing = () -> {};
    private boolean isEditable;
    private boolean hasBegunEditing;

    /**
     * Creates a finder with its bar hidden.
     *
     * @param buffer the text, in which the current match is selected
     * @param mark receives the matches and the index of the current one, or -1 for none
     * @param back returns the focus to the text
     */
    public Finder(ValueContext context, TextBuffer buffer, ObjIntConsumer<Spans> mark, Runnable back) {
        model = new FindViewModel(context, buffer);
        bar = new Lazy<>(() -> {
            FindBar built = new FindBar(model, context.texts(), () -> {
                back.run();
                dismissed();
            });
            subscriptions.add(built::close);
            holder.setCenter(built);
            // The fields need their skins before they can take the focus and the first key.
            built.applyCss();
            return built;
        });
        subscriptions.add(model.findingsProperty().subscribe(now -> mark.accept(now.matches(), now.current())));
    }

    /** The bar to place above the text. It is empty until it is opened. */
    public Node bar() {
        return holder;
    }

    public void setEditable(boolean isEditable) {
        this.isEditable = isEditable;
        hasBegunEditing &= isEditable;
        bar.ifBuilt().ifPresent(built -> built.setEditable(isEditable));
    }

    /** Sets how Replace starts editing a text that is read-only so far. */
    void setEditRequest(Runnable request) {
        requestEditing = request;
    }

    /** Sets what runs when the bar closes, if it was Replace that started the editing. */
    public void setEditRelease(Runnable release) {
        releaseEditing = release;
    }

    private void dismissed() {
        if (hasBegunEditing) {
            hasBegunEditing = false;
            releaseEditing.run();
        }
    }

    public void find() {
        bar.get().prompt(false);
    }

    /**
     * Opens the find bar at the first match of this query, without moving the focus.
     *
     * @param others finds further matches in the background, until the user opens the bar or changes the query
     */
    public void reveal(
            String query, TimedPattern.Case caseRule, TimedPattern.Kind kind, Function<String, Spans> others) {
        bar.get().reveal(new TextSearch(query, caseRule, kind), others);
    }

    /** Closes the find bar, unless the user has opened it. */
    public void endReveal() {
        bar.ifBuilt().ifPresent(FindBar::endReveal);
    }

    /** Opens the find bar, with the replacement row if the text can be edited. */
    public void replace() {
        if (!isEditable) {
            requestEditing.run();
            hasBegunEditing = isEditable;
        }
        bar.get().prompt(isEditable);
    }

    /** Moves to the next match, or opens the find bar if the query is empty. */
    public void next() {
        if (model.queryProperty().get().isEmpty()) {
            find();
        } else {
            model.next();
        }
    }

    /** Moves to the previous match, or opens the find bar if the query is empty. */
    public void previous() {
        if (model.queryProperty().get().isEmpty()) {
            find();
        } else {
            model.previous();
        }
    }

    /** Lets Escape close the find bar while the text has the focus. */
    public void escape(KeyEvent press) {
        if (press.getCode() == KeyCode.ESCAPE
                && bar.ifBuilt().filter(Node::isVisible).isPresent()) {
            bar.get().dismiss();
            press.consume();
        }
    }

    @Override
    public void close() {
        subscriptions.close();
        model.close();
    }
}
