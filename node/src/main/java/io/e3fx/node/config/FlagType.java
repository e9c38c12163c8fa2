package io.e3fx.node.config;

/**
 * Turns the text of a flag into a value. {@link FlagTypes} has all types.
 *
 * @param <T> the value's type
 */
interface FlagType<T> {

    /** How a value is written. */
    enum Form {
        /** As one text. */
        ONE,
        /** As texts separated by commas. */
        LIST,
        /** As a word for true or false; the flag alone means true. */
        SWITCH,
        /** As numbers with their units. */
        DURATION
    }

    /**
     * Reads a value.
     *
     * @throws InvalidValueException with the reason alone as message
     */
    T parse(String text) throws InvalidValueException;

    /** Whether an invalid value is ignored with a warning instead of preventing the start. */
    default boolean isLenient() {
        return false;
    }

    /** How a value is written. */
    default Form form() {
        return Form.ONE;
    }
}
