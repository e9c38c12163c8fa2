package io.e3fx.app.ui.text;

import java.util.function.UnaryOperator;

/**
 * The localized labels of a text view. Immutable.
 *
 * @param name the accessible name
 * @param texts returns the text for a key of the app's bundle
 */
public record TextNames(String name, UnaryOperator<String> texts) {

    public static TextNames of(String name, UnaryOperator<String> texts) {
        return new TextNames(name, texts);
    }
}
