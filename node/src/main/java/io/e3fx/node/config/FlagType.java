package io.e3fx.node.config;

/**
 * Turns the text of a flag into a value. {@link FlagTypes} has all types.
 *
 * @param <T> the value's type
 */
interface FlagType<T> {

    /** The syntax of a value. */
    enum Form {
        /** A single value. */
        ONE,
        /** Comma-separated values. */
        LIST,
        /** A boolean; the flag without a value means true. */
        SWITCH,
        /** Numbers with time units. */
        DURATION
    }

    /**
     * Parses a value.
     *
     * @throws InvalidValueException whose message is only the reason, without the flag name
     */
    T parse(String text) throws InvalidValueException;

    /** Whether an invalid value is ignored with a warning instead of preventing the start. */
    default boolean isLenient() {
        return false;
    }

    default Form form() {
        return Form.ONE;
    }
}
