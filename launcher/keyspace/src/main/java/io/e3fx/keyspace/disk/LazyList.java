package io.e3fx.keyspace.disk;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** An unmodifiable list that computes an element whenever it is read, typically from a {@link DiskList}. */
public final class LazyList<T> extends AbstractList<T> implements RandomAccess {
    private final int size;
    private final IntFunction<T> element;

    public LazyList(int size, IntFunction<T> element) {
        this.size = size;
        this.element = element;
    }

    /** Returns the elements with the given indexes. */
    public static <T> List<T> of(IntStream indexes, IntFunction<T> element) {
        int[] all = indexes.toArray();
        return new LazyList<>(all.length, i -> element.apply(all[i]));
    }

    @Override
    public T get(int index) {
        return element.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
        return size;
    }
}
