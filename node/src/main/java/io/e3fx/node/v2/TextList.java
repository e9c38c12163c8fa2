package io.e3fx.node.v2;

import java.util.List;

/**
 * A list of role names or key patterns, as the client sent it. An absent list differs from an empty one. Responses show
 * an absent list as {@code null}, until an update turns it into {@code []} (recorded cases auth-roles, auth-users).
 * Immutable.
 *
 * @param texts in request order; empty if the list is absent
 * @param origin whether a list was sent
 */
public record TextList(List<String> texts, Origin origin) {
    /** The request omitted the list, or set it to JSON null. */
    public static final TextList ABSENT = new TextList(List.of(), Origin.ABSENT);

    /** Whether a list was sent. */
    public enum Origin {
        ABSENT,
        GIVEN
    }

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if an absent list has elements
     */
    public TextList {
        texts = List.copyOf(texts);
        if (origin == Origin.ABSENT && !texts.isEmpty()) {
            throw new IllegalArgumentException("an absent list must be empty");
        }
    }

    /** Creates a list that was present in the request. It may be empty. */
    public static TextList of(List<String> texts) {
        return new TextList(texts, Origin.GIVEN);
    }

    /** Creates a list that was present in the request. */
    public static TextList of(String... texts) {
        return of(List.of(texts));
    }

    /** Returns the total number of characters. */
    int textLength() {
        return textLength(texts);
    }

    static int textLength(List<String> texts) {
        return texts.stream().mapToInt(String::length).sum();
    }

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    public boolean contains(String text) {
        return texts.contains(text);
    }
}
