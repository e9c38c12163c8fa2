package io.e3fx.node.v2;

/** The content that a write puts into its node. */
public sealed interface Content {
    default int valueBytes() {
        return this instanceof Value(Bytes bytes) ? bytes.length() : 0;
    }

    record Folder() implements Content {}

    /**
     * A directory that replaces an existing file without notifying watchers. This is how etcd treats a set with {@code
     * dir=true} and {@code refresh=true}.
     */
    record FolderInPlace() implements Content {}

    /** File content, the only kind that an update or compare-and-swap can write. */
    sealed interface FileContent extends Content {}

    /** A file with this value. */
    record Value(Bytes bytes) implements FileContent {}

    /** Keeps the current content ({@code refresh=true}): only the expiry changes, and watchers are not notified. */
    record Same() implements FileContent {}
}
