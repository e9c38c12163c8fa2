package io.e3fx.app.keys.search;

import io.e3fx.app.keys.search.Search.End;
import io.e3fx.app.keys.search.SearchViewModel.Results;
import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.keys.search.SearchViewModel.Trigger;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.client.tree.TreePath;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Shows how far a search got, and offers ways to continue it. It says that nothing matches only if the search was
 * complete.
 */
final class SearchStatus extends VBox {
    private final Page page;
    private final SearchViewModel model;
    private final SearchForm form;

    SearchStatus(
            Page page,
            SearchViewModel model,
            SearchForm form,
            Node bookmarkButton,
            Node replace,
            Consumer<Trigger> search) {
        this.page = page;
        this.model = model;
        this.form = form;
        getStyleClass().add("search-status");
        Label status = Nodes.paragraph("", "find-count");
        status.setId("search-status");

        model.resultsProperty().subscribe(now -> {
            long encrypted = model.encryptedValues();
            status.setText(text(now.state(), now)
                    + (encrypted > 0 ? " " + page.text("search.encrypted", encrypted) : "")
                    + (now.isOutdated() ? " " + page.text("search.outdated") : ""));

            Nodes.toggleStyleClass(
                    status,
                    "field-problem",
                    now.state() instanceof State.Failed || now.state() instanceof State.InvalidPattern);
        });

        FlowPane next = new FlowPane(
                link(
                        "start",
                        "Enter",
                        now -> now.state() instanceof State.Waiting,
                        () -> search.accept(Trigger.REQUEST)),
                link(
                        "again",
                        now -> now.isOutdated()
                                || model.encryptedValues() > 0
                                || now.state() instanceof State.Stopped
                                || now.state() instanceof State.Failed,
                        model::repeat),
                link(
                        "more",
                        now -> now.state() instanceof State.Ended(End.FirstPage _),
                        () -> search.accept(Trigger.MORE)),
                link(
                        "names",
                        now -> model.isAnchored() && now.state() instanceof State.Ended(End.Done _),
                        () -> search.accept(Trigger.ALL_NAMES)));
        // Keep these links in a fixed row: they are clicked during a search, so progress updates must not move them.
        HBox fixed = new HBox(
                link("values", this::offersValues, form::searchValues),
                Nodes.spacer(),
                link("stop", "Esc", now -> now.state() instanceof State.Running, model::stop));
        setMargin(bookmarkButton, new Insets(2, 0, 6, 0));
        getChildren().addAll(bookmarkButton, fixed, Nodes.row("search-count", Nodes.grow(status), replace), next);
    }

    void offerWithoutResults(Node button) {
        HBox.setMargin(button, new Insets(6, 0, 2, 0));
        ObservableValue<Boolean> foundNothing = model.resultsProperty()
                .map(now -> now.state() instanceof State.Ended && now.hits().isEmpty());
        getChildren().add(Nodes.shownWhen(new HBox(button), foundNothing));
    }

    private boolean offersValues(Results now) {
        return !(now.state() instanceof State.InvalidPattern)
                && form.input().place() == Query.Place.NAMES
                && !form.input().text().isEmpty();
    }

    private Node link(String name, String keys, Predicate<Results> isOffered, Runnable action) {
        Hyperlink link = link(name, isOffered, action);
        link.setText(Shortcuts.label(page.context().texts(), link.getText(), keys));
        return link;
    }

    private Hyperlink link(String name, Predicate<Results> isOffered, Runnable action) {
        Hyperlink link = new Hyperlink(page.text("search." + name));
        link.setId("search-" + name);
        link.setOnAction(_ -> {
            link.setVisited(false);
            form.field().requestFocus();
            form.field().end();
            action.run();
        });

        return Nodes.shownWhen(link, model.resultsProperty().map(isOffered::test));
    }

    /** A directory is a result, but no key, so it is counted apart. */
    private String counted(Results now) {
        int count = now.hits().size();
        long directoryCount = now.hits().stream().filter(Hit::isDirectory).count();
        if (now.isByPrefix()) {
            return page.text("search.prefixed", count, kinds(count - directoryCount, directoryCount));
        }
        String matches = page.text("search.matches", count);
        if (count == 0 && form.input().isOnlyByName()) {
            matches = page.text("search.noNames");
        } else if (directoryCount > 0) {
            matches = page.text("search.matchesOf", matches, kinds(count - directoryCount, directoryCount));
        }
        return page.text("search.counted", matches, now.scannedKeys());
    }

    private String kinds(long keyCount, long directoryCount) {
        String keys = page.text("search.keys", keyCount);
        if (directoryCount == 0) {
            return keys;
        }
        String directories = page.text("search.directories", directoryCount);
        return keyCount == 0 ? directories : page.text("search.both", keys, directories);
    }

    /** Says why the listed names may not be all that match; empty if they are, or are still being searched. */
    private String whyIncomplete(State names, Results now) {
        return switch (names) {
            case State.None _, State.Bookmarks _, State.Waiting _, State.InvalidPattern _, State.Running _ -> "";
            case State.Ended(End.Done(int denied)) when denied == 0 -> "";
            case State.Stopped _, State.Failed _, State.Ended _ -> text(names, now);
        };
    }

    private String text(State state, Results now) {
        int count = now.hits().size();
        String partial = count == 0 ? "" : " " + page.text("search.partial", count);
        return switch (state) {
            case State.None _ -> "";
            case State.Bookmarks _ -> page.text("search.bookmarked", count);
            case State.Waiting(State names) ->
                page.context()
                        .texts()
                        .join(
                                whyIncomplete(names, now),
                                page.text(count == 0 ? "search.waiting" : "search.waiting.names"));
            case State.InvalidPattern(String message) -> page.text("search.wrong", message);
            case State.Running _ -> page.text("search.running", now.scannedKeys()) + partial;
            case State.Stopped _ -> page.text("search.stopped") + partial;
            case State.Failed(var failure) ->
                page.text("search.failed", page.context().failureMessages().apply(failure)) + partial;
            case State.Ended(End.Done(int denied)) when denied > 0 -> page.text("search.denied", denied, count);
            case State.Ended(End.Done _) -> counted(now);
            case State.Ended(End.FirstPage _) -> page.text("search.firstPage", now.scannedKeys());
            case State.Ended(End.Full _) -> page.text("search.full", count);
            case State.Ended(End.TooSlow(TreePath key)) -> page.text("search.tooSlow", key.toString()) + partial;
        };
    }
}
