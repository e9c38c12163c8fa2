package io.e3fx.node.v3;

import java.util.AbstractList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A list that stores no elements, for long results. Each iteration computes the elements from an immutable store.
 * Prefer iteration to {@link #get}, which takes linear time. Immutable.
 *
 * @param <E> the type of the elements
 */
public final class LazyList<E> extends AbstractList<E> {
    /** Results up to this size are copied into ordinary lists, so that they do not keep an old store in memory. */
    public static final int MAX_EAGER_SIZE = 512;

    private final int size;
    private final Supplier<Stream<E>> elements;

    private LazyList(int size, Supplier<Stream<E>> elements) {
        this.size = size;
        this.elements = elements;
    }

    /**
     * Returns a list that is lazy if it is longer than {@link #MAX_EAGER_SIZE}.
     *
     * @param elements supplies the same {@code size} elements on every call
     */
    public static <E> List<E> of(int size, Supplier<Stream<E>> elements) {
        return size <= MAX_EAGER_SIZE ? elements.get().toList() : lazy(size, elements);
    }

    /** Returns a list that is lazy even if it is short. Use it when each element is large. */
    public static <E> List<E> lazy(int size, Supplier<Stream<E>> elements) {
        return new LazyList<>(size, elements);
    }

    /** Returns the immutable {@code source} with {@code mapper} applied to each element, lazily if it is long. */
    public static <S, E> List<E> map(Collection<S> source, Function<S, E> mapper) {
        return of(source.size(), () -> source.stream().map(mapper));
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public E get(int index) {
        return stream().skip(Objects.checkIndex(index, size)).findFirst().orElseThrow();
    }

    @Override
    public Stream<E> stream() {
        return elements.get();
    }

    @Override
    public Iterator<E> iterator() {
        return stream().iterator();
    }
}
