package io.e3fx.app.keys.search;

import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.keys.search.SearchViewModel.Trigger;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.tree.TreePath;
import java.util.List;

/** The form and the list of a search, for the model test. */
public final class ModelSearch {
    /** What the status line says about the hits. */
    public enum Claim {
        NONE,
        RUNNING,
        ALL_MATCHES,
        FIRST_MATCHES,
        MAY_BE_OUTDATED
    }

    private static final int MAX_VISIBLE_ROWS = 60;

    private final TreePath top;
    private final SearchViewModel model;
    private String text = "";
    private boolean isInValues;

    public ModelSearch(SearchViewModel model, TreePath top) {
        this.model = model;
        this.top = top;
        model.values().setView(this::visible, this::redraw);
        model.resultsProperty().subscribe((_, _) -> redraw());
    }

    private List<Hit> visible() {
        return hits().stream().limit(MAX_VISIBLE_ROWS).toList();
    }

    private void redraw() {
        if (model.omitsValues()) {
            visible().forEach(model.values()::of);
        }
    }

    public void search(String typed, boolean inValues) {
        text = typed;
        isInValues = inValues;
        model.search(
                new SearchInput(
                        top,
                        text,
                        TimedPattern.Case.values()[0],
                        TimedPattern.Kind.WORDS,
                        isInValues ? Query.Place.VALUES : Query.Place.NAMES,
                        SearchInput.Choices.ANY),
                Trigger.REQUEST);
    }

    public String text() {
        return text;
    }

    public boolean isInValues() {
        return isInValues;
    }

    public List<Hit> hits() {
        return model.resultsProperty().get().hits();
    }

    /** The hits as the list passes them to the selection. */
    public List<TreeEntry> entries() {
        return hits().stream().map(Hit::entry).toList();
    }

    public Claim claim() {
        return switch (model.state()) {
            case State.Running _ -> Claim.RUNNING;
            case State.Ended(Search.End.Done _) ->
                model.resultsProperty().get().isOutdated() ? Claim.MAY_BE_OUTDATED : Claim.ALL_MATCHES;
            case State.Ended _ -> Claim.FIRST_MATCHES;
            default -> Claim.NONE;
        };
    }
}
