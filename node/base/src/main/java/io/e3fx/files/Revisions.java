package io.e3fx.files;

import java.nio.file.Path;
import java.util.Optional;

/** The positions in both keyspaces from which watches resume. A file starts with them as a {@code NumberPair}. */
public record Revisions(long v3Revision, long v2Index) {
    public static final Revisions NONE = new Revisions(0, 0);

    /** Returns the file in which a member records the highest positions that it has reached. */
    public static Path memberFile(Path dataDirectory) {
        return dataDirectory.resolve("member").resolve("revisions");
    }

    /** Returns empty if the file is missing, unreadable or corrupt. */
    public static Optional<Revisions> read(Path file) {
        return NumberPair.read(file, 0).map(pair -> new Revisions(pair.first(), pair.second()));
    }

    public byte[] encode() {
        return new NumberPair(v3Revision, v2Index).encode();
    }

    public Revisions max(Revisions other) {
        return new Revisions(Math.max(v3Revision, other.v3Revision), Math.max(v2Index, other.v2Index));
    }
}
