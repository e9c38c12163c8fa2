package io.e3fx.node;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.StateListener;
import java.util.List;

/** Notifies several listeners in order. */
record StateListeners(List<StateListener> all) implements StateListener {
    StateListeners(StateListener... all) {
        this(List.of(all));
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        all.forEach(listener -> listener.changed(applied, changes));
    }

    @Override
    public void replaced(Applied applied) {
        all.forEach(listener -> listener.replaced(applied));
    }
}
