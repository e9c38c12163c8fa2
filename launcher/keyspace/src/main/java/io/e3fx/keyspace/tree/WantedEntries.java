package io.e3fx.keyspace.tree;

import io.e3fx.client.tree.Subtree;
import java.util.List;

/**
 * The entries that a transfer copies or moves. Immutable.
 *
 * @param sources one subtree for each source path of the transfer
 * @param skippedFiles the names of the local files that cannot be imported
 */
public record WantedEntries(List<Subtree> sources, List<String> skippedFiles) {
    public WantedEntries {
        sources = List.copyOf(sources);
        skippedFiles = List.copyOf(skippedFiles);
    }
}
