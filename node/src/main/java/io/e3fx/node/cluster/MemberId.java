package io.e3fx.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A member ID: an unsigned 64-bit number, formatted as lower-case hex without leading zeros. IDs compare as unsigned
 * numbers, which is the order of all member lists.
 */
public record MemberId(long value) implements Comparable<MemberId> {

    /**
     * Derives the ID of an initial member. The sorted peer URLs and the token are concatenated and hashed with SHA-1.
     * The ID is the first eight bytes of the hash.
     *
     * @param token the initial cluster token, which may be empty
     */
    public static MemberId initial(Collection<MemberUrl> peerUrls, String token) {
        return ofText(peerUrls, token);
    }

    /**
     * Derives the ID of a member that is added to a running cluster. The ID is a hash of the peer URLs and the time in
     * seconds. Members added with the same URLs in the same second therefore get the same ID.
     */
    public static MemberId added(Collection<MemberUrl> peerUrls, Instant at) {
        return ofText(peerUrls, Long.toString(at.getEpochSecond()));
    }

    private static MemberId ofText(Collection<MemberUrl> peerUrls, String more) {
        String urls = peerUrls.stream().sorted().map(MemberUrl::text).collect(Collectors.joining());
        return new MemberId(Identifiers.firstBytesOfSha1((urls + more).getBytes(UTF_8)));
    }

    /**
     * Parses an ID, for example from a request path.
     *
     * @param hex case-insensitive; leading zeros are allowed
     * @return the ID, or empty if the text is not an unsigned 64-bit hex number
     */
    public static Optional<MemberId> parse(String hex) {
        return Identifiers.parse(hex).map(MemberId::new);
    }

    /** {@return the ID as lower-case hex without leading zeros} */
    public String text() {
        return Identifiers.text(value);
    }

    @Override
    public int compareTo(MemberId other) {
        return Long.compareUnsigned(value, other.value);
    }

    @Override
    public String toString() {
        return text();
    }
}
