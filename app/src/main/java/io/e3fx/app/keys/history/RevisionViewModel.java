package io.e3fx.app.keys.history;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.history.PastRevisions.Availability;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyAccess;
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

        record Failed(long revision, EtcdException failure) implements State {}
    }

    /**
     * The debounce delay, so that stepping through many revisions does not reload the expanded directories at each
     * step.
     */
    private static final Duration STEP_QUIET = Duration.ofMillis(150);

    private final PastRevisions revisions;
    private final Key top;
    private final Background background;
    private final Function<EtcdException, String> failureMessages;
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
            PastRevisions revisions,
            Key top,
            Key start,
            Background background,
            Function<EtcdException, String> failureMessages) {
        this.revisions = revisions;
        this.top = top;
        this.background = background;
        this.failureMessages = failureMessages;
        checking = new Latest(background);
        reading = new Latest(background);
        selected = Optional.of(start);
        open.addAll(start.ancestors());
        open.add(start);
    }

    /** Parses a positive revision number. Accepts the digit grouping that the app displays. */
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
            check(revision, quiet);
        } else {
            checking.request(
                    revisions::current,
                    current -> show(current, current),
                    failure -> change(new State.Failed(0, failure)));
        }
    }

    private void check(long revision, Duration quiet) {
        checking.request(
                quiet,
                () -> revisions.availability(revision),
                availability -> checked(revision, availability),
                failure -> change(new State.Failed(revision, failure)));
    }

    private void checked(long revision, Availability availability) {
        switch (availability) {
            case Availability.Available(long current) -> {
                if (!(state.get() instanceof State.Shown)) {
                    show(revision, current);
                }
            }
            case Availability.Compacted compacted -> change(new State.Compacted(revision, compacted.oldestRevision()));
            case Availability.Future(long current) -> change(new State.Future(revision, current));
        }
    }

    private void show(long revision, long current) {
        KeyAccess keys = revisions.keysAt(revision);
        KeyTreeViewModel tree = new KeyTreeViewModel(top, false, keys, background, failureMessages);
        tree.onReadFailure(failure -> background.mailbox().post(() -> readFailed(revision, failure)));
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
            reading.request(PastValue.QUIET, () -> PastValue.read(keys, key.get()), value::set, failure -> {
                value.set(new PastValue.Failed(failure));
                readFailed(state.get().revision(), failure);
            });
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

    /** A rejected read may mean that the cluster was compacted, or restored from an older snapshot. */
    private void readFailed(long revision, EtcdException failure) {
        if (failure instanceof RejectedException
                && state.get() instanceof State.Shown shown
                && shown.revision() == revision) {
            check(revision, Duration.ZERO);
        }
    }
}
