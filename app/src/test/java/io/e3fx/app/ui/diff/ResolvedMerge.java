package io.e3fx.app.ui.diff;

import io.e3fx.app.ui.diff.Merge.Part;
import java.util.Collections;
import java.util.List;

/** A reference implementation for tests, which resolves a merge without using {@link MergeText}. */
record ResolvedMerge(List<Part> parts) {

    static ResolvedMerge of(String base, String mine, String theirs) {
        return new ResolvedMerge(Merge.of(base, mine, theirs).parts());
    }

    /** The side to use for a conflict. */
    enum Choice {
        MINE,
        THEIRS,
        /** Mine, then theirs. */
        BOTH
    }

    List<Part.Conflict> conflicts() {
        return parts.stream()
                .filter(Part.Conflict.class::isInstance)
                .map(Part.Conflict.class::cast)
                .toList();
    }

    /** The merged value with one choice for each conflict, in order. */
    String result(List<Choice> choices) {
        StringBuilder result = new StringBuilder();
        int next = 0;
        for (Part part : parts) {
            switch (part) {
                case Part.Settled settled -> append(result, settled.text());
                case Part.Conflict conflict -> {
                    switch (choices.get(next++)) {
                        case MINE -> append(result, conflict.mine());
                        case THEIRS -> append(result, conflict.theirs());
                        case BOTH -> {
                            append(result, conflict.mine());
                            append(result, conflict.theirs());
                        }
                    }
                }
            }
        }
        return result.toString();
    }

    /** Appends the text, first terminating the previous line if necessary. */
    private static void append(StringBuilder result, String text) {
        boolean isOpen = !result.isEmpty() && result.charAt(result.length() - 1) != '\n';
        if (isOpen && !text.isEmpty()) {
            result.append('\n');
        }
        result.append(text);
    }

    /** The merged value with the same choice for every conflict. */
    String result(Choice everywhere) {
        return result(Collections.nCopies(conflicts().size(), everywhere));
    }
}
