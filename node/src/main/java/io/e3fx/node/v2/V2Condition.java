package io.e3fx.node.v2;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The condition of a compare-and-swap or compare-and-delete.
 *
 * @param prevValue the expected value, if checked
 * @param prevIndex the expected modifiedIndex (unsigned); 0 if not checked
 */
public record V2Condition(Optional<Bytes> prevValue, long prevIndex) {
    int valueBytes() {
        return prevValue.map(Bytes::length).orElse(0);
    }

    boolean holdsFor(TreeNode.File file) {
        return valueHolds(file) && indexHolds(file);
    }

    /**
     * Returns the {@code cause} field of the "Compare failed" error (101). It lists only the failed comparisons
     * (recorded case cas-both), with the values verbatim (recorded case cas-special-cause).
     */
    Bytes differenceFrom(TreeNode.File file) {
        List<Bytes> parts = new ArrayList<>();
        if (!valueHolds(file)) {
            parts.add(difference(prevValue.orElse(Bytes.EMPTY), file.value()));
        }
        if (!indexHolds(file)) {
            Bytes given = Bytes.of(Long.toUnsignedString(prevIndex));
            parts.add(difference(given, Bytes.of(Long.toUnsignedString(file.modifiedIndex()))));
        }
        return Bytes.join(" ", parts);
    }

    private static Bytes difference(Bytes given, Bytes actual) {
        return Bytes.join("", List.of(Bytes.of("["), given, Bytes.of(" != "), actual, Bytes.of("]")));
    }

    private boolean valueHolds(TreeNode.File file) {
        return prevValue.isEmpty() || prevValue.get().equals(file.value());
    }

    private boolean indexHolds(TreeNode.File file) {
        return prevIndex == 0 || prevIndex == file.modifiedIndex();
    }
}
