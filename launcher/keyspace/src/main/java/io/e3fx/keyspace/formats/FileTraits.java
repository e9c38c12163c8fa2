package io.e3fx.keyspace.formats;

/**
 * What reading a file has shown about the options that matter for it.
 *
 * @param hasLists whether a list became keys
 * @param lacksLeadingSeparators whether it gives keys, and none of them starts with the separator
 */
public record FileTraits(boolean hasLists, boolean lacksLeadingSeparators, SourceDirectory source) {
    public static final FileTraits NONE = new FileTraits(false, false, SourceDirectory.NONE);
}
