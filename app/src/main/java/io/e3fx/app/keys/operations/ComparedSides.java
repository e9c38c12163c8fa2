package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.Texts;

/**
 * Names the two sides of a comparison. Immutable.
 *
 * @param here the side that the selected rows would change
 * @param isTherePast whether the other side is a file or an older snapshot
 */
public record ComparedSides(Side here, Side there, boolean isTherePast) {
    private static final int MAX_LABEL_CHARS = 32;

    /**
     * One side.
     *
     * @param name tells it from the other side
     * @param place says exactly where its keys are, for a reader who does not see the dialog
     */
    public record Side(String name, String place) {}

    /** Returns the sides in the order in which a diff names them. */
    ComparedSides inOrder(boolean isReversed) {
        return isReversed ? new ComparedSides(there, here, false) : this;
    }

    /** Returns a text that has the two names as {@code {0}} and {@code {1}}, and the argument as {@code {2}}. */
    String text(String name, Object argument, Texts texts) {
        return texts.get(
                "differences.sides." + name,
                Texts.truncated(here.name(), MAX_LABEL_CHARS),
                Texts.truncated(there.name(), MAX_LABEL_CHARS),
                argument);
    }

    String text(String name, Texts texts) {
        return text(name, "", texts);
    }
}
