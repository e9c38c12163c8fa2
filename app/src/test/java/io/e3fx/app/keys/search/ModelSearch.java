package io.e3fx.app.keys.search;

import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.keys.search.SearchViewModel.Trigger;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.util.List;

/** The search of a tab without its controls, connected as {@link SearchTool} connects it. */
public final class ModelSearch {
    /** What the status line says about the hits. */
    public enum Claim {
        NONE,
        RUNNING,
        ALL_MATCHES,
        FIRST_MATCHES,
        MAY_BE_OUTDATED
    }

    private final ClusterViewModel cluster;
    private final SearchViewModel model;
    private String text = "";
    private boolean isInValues;

    public ModelSearch(ClusterViewModel cluster, Background background) {
        this.cluster = cluster;
        model = new SearchViewModel(
                cluster::source,
                cluster.keys()::upToDateTree,
                () -> EncryptionKeys.NONE,
                cluster.session().access().separator(),
                background);
        cluster.onWatchUpdates(model::accept);
        cluster.onRecovery(() -> {
            if (model.state() instanceof State.Failed) {
                start();
            }
        });
        cluster.sourceProperty().subscribe((_, _) -> {
            model.forgetNames();
            start();
        });
    }

    public void search(String typed, boolean inValues) {
        text = typed;
        isInValues = inValues;
        start();
    }

    private void start() {
        model.search(
                new SearchInput(
                        cluster.keys().top(),
                        text,
                        TimedPattern.Case.values()[0],
                        TimedPattern.Kind.WORDS,
                        isInValues ? Query.Place.VALUES : Query.Place.NAMES,
                        SearchInput.Choices.ANY),
                Trigger.REQUEST);
    }

    public void tick() {
        model.tick(List.of());
    }

    public void refresh() {
        model.forgetNames();
        model.repeat();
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
