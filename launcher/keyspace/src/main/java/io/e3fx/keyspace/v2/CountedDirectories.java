package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.V2Names;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The v2 directories of a delete. They are deleted after their keys and without {@code recursive}, so that etcd rejects
 * the delete of one that still has anything. Immutable.
 */
public record CountedDirectories(List<TreePath> paths) {
    public static final CountedDirectories NONE = new CountedDirectories(List.of());

    public CountedDirectories {
        paths = List.copyOf(paths);
    }

    /** Returns the deletes of the directories that contain none of these keys. */
    public List<Write> deletesKeeping(Stream<Key> kept) {
        Set<TreePath> needed =
                kept.flatMap(key -> V2Names.path(key).ancestors().stream()).collect(Collectors.toSet());
        return paths.stream()
                .filter(path -> !needed.contains(path))
                .<Write>map(path -> new DirectoryWrite.Delete(path.key()))
                .toList();
    }

    public List<Write> deletesWithHiddenKeys() {
        return paths.stream()
                .<Write>map(path -> new DirectoryWrite.DeleteWithHidden(path.key()))
                .toList();
    }
}
