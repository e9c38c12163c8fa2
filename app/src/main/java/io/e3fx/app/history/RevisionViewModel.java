package io.e3fx.app.history;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Latest;
import io.e3fx.app.keys.KeyTreeViewModel;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.PastRevisions;
import io.e3fx.app.session.PastRevisions.Availability;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.Result;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * The key tree at one revision. Each revision gets a tree of its own, so that rows of two revisions are never mixed; the open
 * directories and the selection carry over. Confined to the FX thread.
 */
final class RevisionViewModel implements AutoCloseable {

    sealed interface State {
        /** The revision that the user asked for; 0 until the current one is known. */
        long revision();

        record Loading(long revision) implements State {}

        record Shown(long revision, long currentRevision, KeyTreeViewModel tree) implements State {}

        record Compacted(long revision, long oldestRevision) implements State {}

        record Future(long revision, long currentRevision) implements State {}

        record Failed(long revision, Problem problem) implements State {}
    }

    /** Stepping through many revisions must not list the open directories at each one. */
    private static final Duration STEP_QUIET = Duration.ofMillis(150);

    private final PastRevisions revisions;
    private final Key top;
    private final Background background;
    private final Function<Problem, String> sentences;
    private final Latest checking;
    private final Latest reading;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Loading(0));
    private final ReadOnlyObjectWrapper<PastValue> value = new ReadOnlyObjectWrapper<>(new PastValue.None());
    private final Set<Key> open = new HashSet<>();
    private Optional<Key> selected;
    private Subscription treeListeners = Subscription.EMPTY;

    /**
     * Shows nothing until a revision is opened.
     *
     * @param top the directory that the connection shows
     * @param start the key or directory to select and expand
     */
    RevisionViewModel(
            PastRevisions revisions, Key top, Key start, Background background, Function<Problem, String> sentences) {
        this.revisions = revisions;
        this.top = top;
        this.background = background;
        this.sentences = sentences;
        checking = new Latest(background);
        reading = new Latest(background);
        selected = Optional.of(start);
        open.addAll(start.ancestors());
        open.add(start);
    }

    /** A positive revision, which may have the digit grouping that the app displays. */
    static OptionalLong parse(String typed) {
        String digits = typed.strip().replaceAll("[,.'\u2019\\h](?=\\d{3}(?!\\d))", "");
        return digits.matches("[1-9]\\d{0,17}") ? OptionalLong.of(Long.parseLong(digits)) : OptionalLong.empty();
    }

    ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<PastValue> valueProperty() {
        return value.getReadOnlyProperty();
    }

    /** Opens a revision; 0 stands for the current one. */
    void open(long revision) {
        open(revision, Duration.ZERO);
    }

    /** Opens the previous or the next revision. */
    void step(int delta) {
        open(Math.max(1, state.get().revision() + delta), STEP_QUIET);
    }

    @Override
    public void close() {
        change(new State.Loading(state.get().revision()));
    }

    private void open(long revision, Duration quiet) {
        change(new State.Loading(revision));
        if (revision > 0) {
            checking.run(quiet, () -> revisions.availability(revision), result -> checked(revision, result));
            return;
        }
        checking.run(revisions::current, result -> {
            switch (result) {
                case Result.Done<Long>(Long current) -> show(current, current);
                case Result.Failed<Long>(Problem problem) -> change(new State.Failed(0, problem));
            }
        });
    }

    private void checked(long revision, Result<Availability> result) {
        switch (result) {
            case Result.Done<Availability>(Availability.Available(long current)) -> {
                if (!(state.get() instanceof State.Shown)) {
                    show(revision, current);
                }
            }
            case Result.Done<Availability>(Availability.Compacted compacted) ->
                change(new State.Compacted(revision, compacted.oldestRevision()));
            case Result.Done<Availability>(Availability.Future(long current)) ->
                change(new State.Future(revision, current));
            case Result.Failed<Availability>(Problem problem) -> change(new State.Failed(revision, problem));
        }
    }

    private void show(long revision, long current) {
        KeyAccess keys = new CheckedKeys(revisions.keysAt(revision), revision);
        KeyTreeViewModel tree = new KeyTreeViewModel(top, false, keys, background, sentences);
        tree.select(selected);
        change(new State.Shown(revision, current, tree));
        treeListeners = tree.selectedProperty()
                .subscribe(key -> select(tree, keys, key))
                .and(tree.subscribe((directories, _) -> directories.forEach(directory -> listed(tree, directory))));
        tree.open(top);
    }

    /** Reopens directories only when their parent's listing shows that they exist at this revision. */
    private void listed(KeyTreeViewModel tree, Key directory) {
        for (Key child : List.copyOf(open)) {
            if (child.parent().equals(directory) && tree.isDirectory(child) && open.remove(child)) {
                tree.open(child);
            }
        }
        if (selected.filter(tree::isDirectory).isPresent()) {
            reading.cancel();
            value.set(new PastValue.None());
        }
    }

    private void select(KeyTreeViewModel tree, KeyAccess keys, Optional<Key> key) {
        selected = key;
        reading.cancel();
        if (key.isEmpty() || tree.isDirectory(key.get())) {
            value.set(new PastValue.None());
        } else {
            value.set(new PastValue.Loading());
            reading.run(PastValue.QUIET, () -> PastValue.read(keys, key.get()), value::set);
        }
    }

    private void change(State next) {
        checking.cancel();
        reading.cancel();
        treeListeners.unsubscribe();
        treeListeners = Subscription.EMPTY;
        if (state.get() instanceof State.Shown shown) {
            open.addAll(shown.tree().openDirectories());
            shown.tree().cancelAll();
        }
        value.set(new PastValue.None());
        state.set(next);
    }

    /** The cluster may have been compacted, or restored from an older snapshot. */
    private void rejected(long revision) {
        if (state.get() instanceof State.Shown shown && shown.revision() == revision) {
            checking.run(() -> revisions.availability(revision), result -> checked(revision, result));
        }
    }

    /** Checks the revision again when the cluster rejects a read, whichever part of the tree sent it. Thread-safe. */
    private final class CheckedKeys implements KeyAccess {
        private final KeyAccess keys;
        private final long revision;

        CheckedKeys(KeyAccess keys, long revision) {
            this.keys = keys;
            this.revision = revision;
        }

        @Override
        public ReadResult list(Key directory, Listing listing) {
            ReadResult result = keys.list(directory, listing);
            if (result instanceof ReadResult.Failed(Problem problem)) {
                failed(problem);
            }
            return result;
        }

        @Override
        public Result<List<KeyNode>> readAll(List<Key> wanted) throws InterruptedException {
            Result<List<KeyNode>> result = keys.readAll(wanted);
            if (result instanceof Result.Failed<List<KeyNode>>(Problem problem)) {
                failed(problem);
            }
            return result;
        }

        @Override
        public WriteResult write(Write write) {
            return keys.write(write);
        }

        private void failed(Problem problem) {
            if (problem instanceof Problem.Refused) {
                background.mailbox().post(() -> rejected(revision));
            }
        }
    }
}
