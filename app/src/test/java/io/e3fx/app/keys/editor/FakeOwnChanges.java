package io.e3fx.app.keys.editor;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;

/** Reports only the changes that the test has recorded. */
final class FakeOwnChanges implements OwnChanges {

    private final Map<Long, String> ways = new HashMap<>();
    private final SimpleIntegerProperty known = new SimpleIntegerProperty();

    /** Records the event as this app's own change, with a description of how it was made. */
    void recordOwnChange(Event event, String way) {
        ways.put(event.node().modRevision(), way);
        known.set(known.get() + 1);
    }

    @Override
    public Optional<String> changeSource(TreePath key, long modRevision) {
        return Optional.ofNullable(ways.get(modRevision));
    }

    @Override
    public boolean isMove(TreePath key, long modRevision) {
        return false;
    }

    @Override
    public boolean mayHaveMoved(TreePath key, long modRevision) {
        return false;
    }

    @Override
    public ObservableValue<?> recordedChanges() {
        return known;
    }
}
