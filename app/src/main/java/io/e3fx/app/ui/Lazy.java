package io.e3fx.app.ui;

import java.util.Optional;
import java.util.function.Supplier;

/** A part of a page that is built when it is first needed. Confined to the FX thread. */
public final class Lazy<T> {

    private final Supplier<T> factory;
    private Optional<T> built = Optional.empty();

    public Lazy(Supplier<T> factory) {
        this.factory = factory;
    }

    public T get() {
        if (built.isEmpty()) {
            built = Optional.of(factory.get());
        }
        return built.orElseThrow();
    }

    /** Returns the part without building it. */
    public Optional<T> ifBuilt() {
        return built;
    }
}
