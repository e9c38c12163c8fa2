package io.e3fx.keyspace.formats;

import io.e3fx.client.Key;
import java.util.Set;

/**
 * What reading a file has shown about the options that matter for it.
 *
 * @param hasLists whether a list became keys
 * @param lacksLeadingSeparators whether it gives keys, and none of them starts with the separator
 * @param unexpanded the keys whose values refer to a variable
 */
public record FileTraits(
        boolean hasLists, boolean lacksLeadingSeparators, SourceDirectory source, Set<Key> unexpanded) {
    public static final FileTraits NONE = new FileTraits(false, false, SourceDirectory.NONE, Set.of());
}
