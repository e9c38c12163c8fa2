package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a JSON or YAML file is read. Immutable.
 *
 * @param documents the YAML documents to import, numbered from 1, each of which overrides those before it in this list;
 *     empty to import all, which must then agree
 * @param leased applies to the keys of a dump that have a lease, but no TTL
 * @param hasDirectories whether the destination stores directories, as v2 does, so that an empty mapping is no key
 * @param sourceHints present if the destination replaces the directory of full names, as it does in the app
 * @param stripped present if the user has stated what the destination replaces: a prefix, or an empty one for nothing
 */
public record ReadOptions(
        ListMode lists,
        List<Integer> documents,
        LeasedKeys leased,
        boolean hasDirectories,
        Optional<SourceDirectory.Hints> sourceHints,
        Optional<Bytes> stripped) {

    public static final ReadOptions DEFAULT = new ReadOptions(ListMode.KEYS, List.of());

    public ReadOptions {
        documents = List.copyOf(documents);
    }

    public ReadOptions(ListMode lists, List<Integer> documents) {
        this(lists, documents, LeasedKeys.SKIP, false, Optional.empty(), Optional.empty());
    }

    /** Parses the document numbers that the user typed, such as {@code 1, 3}. */
    public static ReadOptions parse(ListMode lists, String documents) throws InvalidFileException {
        try {
            return new ReadOptions(
                    lists,
                    Stream.of(documents.split("[,\\uFF0C\\s]"))
                            .filter(number -> !number.isEmpty())
                            .map(Integer::valueOf)
                            .toList());
        } catch (NumberFormatException _) {
            throw new InvalidFileException(InvalidFileException.Fault.DOCUMENT_NUMBERS, documents);
        }
    }

    public ReadOptions with(LeasedKeys other) {
        return new ReadOptions(lists, documents, other, hasDirectories, sourceHints, stripped);
    }

    public ReadOptions withDirectories() {
        return new ReadOptions(lists, documents, leased, true, sourceHints, stripped);
    }

    public ReadOptions replacingSource(SourceDirectory.Hints hints) {
        return new ReadOptions(lists, documents, leased, hasDirectories, Optional.of(hints), stripped);
    }

    public ReadOptions stripping(Bytes prefix) {
        return new ReadOptions(lists, documents, leased, hasDirectories, sourceHints, Optional.of(prefix));
    }

    /** Rejects the selection unless a file with this many documents has all of it. */
    void requireDocuments(int count) throws InvalidFileException {
        for (int number : documents) {
            if (number < 1 || number > count) {
                throw new InvalidFileException(InvalidFileException.Fault.NO_DOCUMENT, number, count);
            }
        }
    }
}
