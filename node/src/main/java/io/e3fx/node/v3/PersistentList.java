package io.e3fx.node.v3;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An immutable list, implemented as a B+ tree indexed by position; an update copies only one path. Access, update and
 * search take logarithmic time, and {@link #subList} returns a view. Equality depends only on the elements, not on the
 * tree's shape.
 *
 * <p>Underfull nodes are not merged, only removed once they are empty, because deletions are mostly contiguous.
 *
 * @param <E> the element type
 */
public final class PersistentList<E> extends AbstractList<E> implements RandomAccess {
    private static final int WIDTH = 64;
    private static final Leaf EMPTY = new Leaf(new Object[0]);

    private final Node root;

    private PersistentList(Node root) {
        this.root = root;
    }

    public static <E> PersistentList<E> of(Collection<? extends E> source) {
        Node[] nodes = nodes(source.toArray(), WIDTH, Leaf::new);
        while (nodes.length > 1) {
            nodes = nodes(nodes, WIDTH, Branch::new);
        }
        return new PersistentList<>(nodes.length == 0 ? EMPTY : nodes[0]);
    }

    @Override
    public int size() {
        return root.size();
    }

    @Override
    @SuppressWarnings("unchecked") // Only elements of type E are stored.
    public E get(int position) {
        Objects.checkIndex(position, size());
        Node node = root;
        int rest = position;
        while (node instanceof Branch branch) {
            int child = branch.childAt(rest);
            rest -= branch.start(child);
            node = branch.children[child];
        }
        return (E) ((Leaf) node).elements[rest];
    }

    /**
     * Returns the position of the first element that does not match {@code isBefore}, or the size if all match.
     * Matching elements must form a prefix of the list.
     */
    int partitionPoint(Predicate<? super E> isBefore) {
        Node node = root;
        int start = 0;
        while (node instanceof Branch branch) {
            int child = Math.max(partitionPoint(branch.children, isBefore) - 1, 0);
            start += branch.start(child);
            node = branch.children[child];
        }
        return start + partitionPoint(((Leaf) node).elements, isBefore);
    }

    /** Binary search among the elements of a leaf or the children of a branch. */
    @SuppressWarnings("unchecked") // Only elements of type E are stored.
    private int partitionPoint(Object[] parts, Predicate<? super E> isBefore) {
        int low = 0;
        int high = parts.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            Object element = parts instanceof Node[] children ? children[middle].first() : parts[middle];
            if (isBefore.test((E) element)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    PersistentList<E> inserted(int position, E element) {
        return edited(position, 0, element);
    }

    PersistentList<E> replaced(int position, E element) {
        return edited(position, 1, element);
    }

    PersistentList<E> removed(int position) {
        return edited(position, 1);
    }

    private PersistentList<E> edited(int position, int removed, Object... added) {
        Objects.checkFromIndexSize(position, removed, size());
        Node[] nodes = edit(root, position, removed, added);
        return switch (nodes.length) {
            case 0 -> new PersistentList<>(EMPTY);
            case 1 -> new PersistentList<>(nodes[0]);
            default -> new PersistentList<>(new Branch(nodes));
        };
    }

    /**
     * Returns the nodes that replace {@code node} after the edit: usually one, none if it became empty, or two if it
     * had to be split.
     */
    private static Node[] edit(Node node, int position, int removed, Object[] added) {
        return switch (node) {
            case Leaf leaf -> {
                Object[] next = splice(leaf.elements, position, removed, added);
                boolean isEnd = position == leaf.elements.length;
                yield nodes(next, widthAfter(next, isEnd), Leaf::new);
            }
            case Branch branch -> {
                int child = branch.childAt(position);
                int rest = position - branch.start(child);
                Node[] edited = edit(branch.children[child], rest, removed, added);
                if (edited.length == 1) {
                    yield new Node[] {branch.with(child, edited[0])};
                }
                Node[] next = splice(branch.children, child, 1, edited);
                boolean isLast = child == branch.children.length - 1;
                yield nodes(next, widthAfter(next, isLast), Branch::new);
            }
        };
    }

    /**
     * Returns the size of the left node after a split. A node is normally split in half. If it grew at its end, the
     * left node stays full, which saves space for logs and sorted inserts.
     */
    private static int widthAfter(Object[] parts, boolean grewAtEnd) {
        return parts.length <= WIDTH || grewAtEnd ? WIDTH : (parts.length + 1) / 2;
    }

    private static <T> Node[] nodes(T[] parts, int width, Function<T[], Node> node) {
        Node[] nodes = new Node[Math.ceilDiv(parts.length, width)];
        for (int i = 0; i < nodes.length; i++) {
            int end = Math.min(parts.length, (i + 1) * width);
            nodes[i] = node.apply(nodes.length == 1 ? parts : Arrays.copyOfRange(parts, i * width, end));
        }
        return nodes;
    }

    private static <T> T[] splice(T[] parts, int position, int removed, T[] added) {
        T[] next = Arrays.copyOf(parts, parts.length - removed + added.length);
        System.arraycopy(added, 0, next, position, added.length);
        int rest = position + removed;
        System.arraycopy(parts, rest, next, position + added.length, parts.length - rest);
        return next;
    }

    private sealed interface Node {
        int size();

        Object first();
    }

    private static final class Leaf implements Node {
        private final Object[] elements;

        Leaf(Object[] elements) {
            this.elements = elements;
        }

        @Override
        public int size() {
            return elements.length;
        }

        @Override
        public Object first() {
            return elements[0];
        }
    }

    private static final class Branch implements Node {
        private final Node[] children;

        /** The cumulative sizes of the children. */
        private final int[] ends;

        private final Object first;

        private Branch(Node[] children, int[] ends) {
            this.children = children;
            this.ends = ends;
            this.first = children[0].first();
        }

        Branch(Node[] children) {
            this(children, new int[children.length]);
            int end = 0;
            for (int i = 0; i < children.length; i++) {
                end += children[i].size();
                ends[i] = end;
            }
        }

        @Override
        public int size() {
            return ends[ends.length - 1];
        }

        @Override
        public Object first() {
            return first;
        }

        /**
         * Returns a copy with one child replaced. The cumulative sizes are adjusted rather than recomputed, because
         * reading each sibling's size may miss the CPU cache.
         */
        Branch with(int child, Node replacement) {
            Node[] next = children.clone();
            next[child] = replacement;
            int growth = replacement.size() - children[child].size();
            int[] nextEnds = growth == 0 ? ends : ends.clone();
            for (int i = child; growth != 0 && i < nextEnds.length; i++) {
                nextEnds[i] += growth;
            }
            return new Branch(next, nextEnds);
        }

        int start(int child) {
            return child == 0 ? 0 : ends[child - 1];
        }

        /** Returns the child that contains {@code position}, or the last child if the position is past the end. */
        int childAt(int position) {
            int found = Arrays.binarySearch(ends, position + 1);
            return Math.min(found < 0 ? -found - 1 : found, children.length - 1);
        }
    }
}
