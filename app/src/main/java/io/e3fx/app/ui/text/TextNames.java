package io.e3fx.app.ui.text;

import java.util.function.UnaryOperator;

/**
 * The localized labels of a text view. Immutable.
 *
 * @param name the accessible name
 */
public record TextNames(
        String name, String cut, String copy, String paste, String selectAll, String undo, String redo) {

    /**
     * Looks up the labels in the app's bundle.
     *
     * @param name the accessible name
     * @param texts returns the text for a bundle key
     */
    public static TextNames of(String name, UnaryOperator<String> texts) {
        return new TextNames(
                name,
                texts.apply("text.cut"),
                texts.apply("text.copy"),
                texts.apply("text.paste"),
                texts.apply("text.selectAll"),
                texts.apply("text.undo"),
                texts.apply("text.redo"));
    }
}
