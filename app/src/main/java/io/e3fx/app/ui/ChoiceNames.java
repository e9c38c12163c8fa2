package io.e3fx.app.ui;

import javafx.util.StringConverter;

/** Converts enum constants to their names in the user's language. Immutable. */
public final class ChoiceNames<T extends Enum<T>> extends StringConverter<T> {

    private final Texts texts;
    private final String prefix;

    /** Creates a converter whose bundle keys are the prefix followed by the constant's name. */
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
