package io.e3fx.app.keys.search;

import io.e3fx.app.ui.text.TimedPattern;
import java.util.BitSet;

/**
 * A pattern for key names, in which {@code *} matches any text within one segment, and {@code **} also matches
 * separators. Matching does not backtrack, so it needs no timeout. Immutable.
 *
 * @param text contains at least one star
 * @param isAnchored whether the pattern must match the whole name, and not only its last segments
 */
record Glob(String text, char separator, TimedPattern.Case caseRule, boolean isAnchored) {

    /** Returns the text that every match starts with. Its case always matters, because it selects a range of keys. */
    String prefix() {
        return isAnchored ? text.substring(0, text.indexOf('*')) : "";
    }

    /** Whether the name matches. A pattern that ends with the separator matches directories. */
    boolean matches(String name, boolean isDirectory) {
        // The text may also be the start of a path that has literal stars.
        return name.startsWith(text)
                || matches(isDirectory && isSeparatorAt(text.length() - 1) ? name + separator : name);
    }

    private boolean matches(String name) {
        int tail = text.lastIndexOf('*') + 1;
        int tailStart = name.length() - (text.length() - tail);
        if (!name.startsWith(prefix()) || !hasText(name, tailStart, tail, text.length())) {
            return false;
        }
        // The positions in the name at which the rest of the pattern may continue.
        BitSet reached = starts(name);
        int at = 0;
        while (at < tail) {
            int star = text.indexOf('*', at);
            reached = afterText(name, reached, at, star);
            at = skipStar(name, reached, star);
        }
        return reached.get(tailStart);
    }

    private BitSet starts(String name) {
        BitSet starts = new BitSet();
        starts.set(0);
        if (!isAnchored) {
            for (int at = name.indexOf(separator); at >= 0; at = name.indexOf(separator, at + 1)) {
                starts.set(isSeparatorAt(0) ? at : at + 1);
            }
        }
        return starts;
    }

    private BitSet afterText(String name, BitSet reached, int from, int to) {
        BitSet next = new BitSet();
        for (int at = reached.nextSetBit(0); at >= 0; at = reached.nextSetBit(at + 1)) {
            next.set(at + to - from, hasText(name, at, from, to));
        }
        return next;
    }

    /** Adds the positions that a single or double star reaches, and returns where the pattern continues. */
    private int skipStar(String name, BitSet reached, int star) {
        boolean isDouble = text.startsWith("**", star);
        int first = reached.nextSetBit(0);
        for (int at = first; at >= 0 && at < name.length(); at = reached.nextSetBit(at + 1)) {
            if (isDouble || name.charAt(at) != separator) {
                reached.set(at + 1);
            }
        }
        boolean isWholeSegment = isSeparatorAt(star - 1) && isSeparatorAt(star + 2);
        if (isDouble && isWholeSegment && first > 0) {
            // To match no segment at all, the separators on both sides match the same character.
            reached.set(first - 1);
        }
        return star + (isDouble ? 2 : 1);
    }

    private boolean hasText(String name, int at, int from, int to) {
        return name.regionMatches(caseRule == TimedPattern.Case.IGNORED, at, text, from, to - from);
    }

    private boolean isSeparatorAt(int index) {
        return index >= 0 && index < text.length() && text.charAt(index) == separator;
    }
}
