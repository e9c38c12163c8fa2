package io.e3fx.app.ui;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/**
 * The lifecycle scope of a page or dialog: its listeners and resources, which are released in reverse order when it
 * closes. Confined to the FX thread.
 */
public final class Subscriptions implements AutoCloseable {

    private final Deque<Subscription> opened = new ArrayDeque<>();

    public void add(Subscription subscription) {
        opened.push(subscription);
    }

    /** Passes the value to the listener now and after each change. */
    public <T> void watch(ObservableValue<T> value, Consumer<? super T> listener) {
        add(value.subscribe(listener));
    }

    /** Runs the action now and after each change of any value. */
    public void onChange(Runnable action, Observable... values) {
        for (Observable value : values) {
            add(
                    value instanceof ObservableValue<?> single
                            ? single.subscribe((_, _) -> action.run())
                            : value.subscribe(action));
        }
        action.run();
    }

    /** Returns a value that is computed now, and again whenever an input changes, until this is closed. */
    public <T> ObservableValue<T> computed(Supplier<T> value, Observable... inputs) {
        ObjectProperty<T> result = new SimpleObjectProperty<>();
        onChange(() -> result.set(value.get()), inputs);
        return result;
    }

    @Override
    public void close() {
        while (!opened.isEmpty()) {
            opened.pop().unsubscribe();
        }
    }
}
