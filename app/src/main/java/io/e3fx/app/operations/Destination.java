package io.e3fx.app.operations;

import io.e3fx.app.changes.TaskFailure.Blocked;
import io.e3fx.app.changes.TaskFailure.Blocked.Reason;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The current state of a plan's targets, and the API's restrictions on writing them. */
sealed interface Destination {
    /** Returns the existing key or directory at the target. */
    Optional<KeyNode> at(Key target);

    /** Why the source cannot be written to the target. */
    Optional<Blocked> obstacle(KeyNode source, Key target);

    /**
     * A v3 keyspace, which is flat: {@code /a} and {@code /a/b} are unrelated keys.
     *
     * @param keys the targets that exist
     * @param unreadable the ranges with targets that the user may not read
     */
    record V3(Map<Bytes, KeyNode> keys, List<KeyRange> unreadable) implements Destination {
        @Override
        public Optional<KeyNode> at(Key target) {
            return Optional.ofNullable(keys.get(target.bytes()));
        }

        @Override
        public Optional<Blocked> obstacle(KeyNode source, Key target) {
            return !source.isDirectory() && unreadable.stream().anyMatch(range -> range.contains(target))
                    ? Optional.of(new Blocked(target, Reason.UNREADABLE))
                    : Optional.empty();
        }
    }

    /**
     * A v2 keyspace, where a name is either a key or a directory.
     *
     * @param nodes the targets that exist, and keys above them
     */
    record V2(Map<Key, KeyNode> nodes) implements Destination {
        /** The v2 API normalizes paths, so any other name would reach a different key. */
        static boolean isValid(Key key) {
            String path = key.bytes().text() + "/";
            return key.bytes().isText()
                    && path.startsWith("/")
                    && !path.contains("//")
                    && !path.contains("/./")
                    && !path.contains("/../");
        }

        @Override
        public Optional<KeyNode> at(Key target) {
            return Optional.ofNullable(nodes.get(target));
        }

        @Override
        public Optional<Blocked> obstacle(KeyNode source, Key target) {
            if (!isValid(target)) {
                return Optional.of(new Blocked(target, Reason.NAME));
            }
            if (target.isOwn()) {
                return Optional.of(new Blocked(target, Reason.DIRECTORY));
            }
            if (source.value().filter(value -> !value.isText()).isPresent()) {
                return Optional.of(new Blocked(target, Reason.BINARY));
            }
            return target.ancestors().stream()
                    .flatMap(above -> at(above).stream())
                    .filter(above -> !above.isDirectory())
                    .findFirst()
                    .or(() -> at(target).filter(node -> node.isDirectory() != source.isDirectory()))
                    .map(node -> new Blocked(target, node.isDirectory() ? Reason.DIRECTORY : Reason.KEY, node.key()));
        }
    }
}
