package io.e3fx.node.cluster;

import java.util.Optional;

/**
 * Identifies a member's data directory. It is generated randomly when the directory is created, and stored there. A
 * member that restarts with a different directory has lost its votes and must not participate under its old member ID.
 *
 * @param value an unsigned 64-bit number
 */
public record DataId(long value) {

    /**
     * Parses an ID.
     *
     * @param hex case-insensitive; leading zeros are allowed
     * @return the ID, or empty if the text is not an unsigned 64-bit hex number
     */
    public static Optional<DataId> parse(String hex) {
        return Identifiers.parse(hex).map(DataId::new);
    }

    /** {@return the ID as lower-case hex without leading zeros} */
    public String text() {
        return Identifiers.text(value);
    }

    @Override
    public String toString() {
        return text();
    }
}
