package io.e3fx.app.fx;

import javafx.util.StringConverter;

/**
 * The names of choices in the user's language. Immutable.
 *
 * @param <T> what is chosen from
 */
public final class ChoiceNames<T extends Enum<T>> extends StringConverter<T> {

    private final Texts texts;
    private final String prefix;

    /** Names that the texts have under this prefix and the constant's name. */
    public ChoiceNames(Texts texts, String prefix) {
        this.texts = texts;
        this.prefix = prefix;
    }

    @Override
    public String toString(T choice) {
        return choice == null ? "" : texts.get(prefix + choice.name());
    }

    @Override
    public T fromString(String typed) {
        throw new UnsupportedOperationException("not editable");
    }
}
