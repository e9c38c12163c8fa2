package io.e3fx.app.ui;

import java.util.ArrayDeque;
import java.util.Deque;
import javafx.util.Subscription;

/** Collects subscriptions and cancels them in reverse order when closed. Confined to the FX thread. */
public final class Subscriptions implements AutoCloseable {

    private final Deque<Subscription> opened = new ArrayDeque<>();

    public void add(Subscription subscription) {
        opened.push(subscription);
    }

    @Override
    public void close() {
        while (!opened.isEmpty()) {
            opened.pop().unsubscribe();
        }
    }
}
